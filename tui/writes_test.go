package tui

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
)

func TestTheTerminalShowsLagAndLosses(t *testing.T) {
	runs, err := scenarios.Find("async-failover-loses-acks")
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), runs[0], sim.Options{Seed: 1, Logs: true})
	require.NoError(t, err)
	s := indexStory(rec)
	v := &view{story: s.Story, ledgers: s.ledgers, theme: &theme{}, at: 65 * second}
	text := func(r row) (all string) {
		for _, p := range r {
			all += p.text
		}
		return all
	}
	require.Equal(t, "■■■■■", text(v.log("mysql-0", 5)))
	require.Equal(t, "·····", text(v.log("mysql-1", 5)))
	require.Empty(t, v.losses())
	v.at = 116 * second
	require.Equal(t, "✗✗✗✗✗", text(v.log("mysql-0", 5)))
	require.Equal(t, fmt.Sprintf("✗ %d confirmed writes lost", len(rec.Lost)), text(v.losses()[0]))
}
