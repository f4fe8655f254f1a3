package tui

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
)

// A served cluster records no writes.
func TestRaftLogsAreBarsWithoutWrites(t *testing.T) {
	rec := *recorded("primary-crash")
	rec.Logs = nil
	s := indexStory(&rec)
	v := &view{story: s.Story, ledgers: s.ledgers, scene: s.At(s.end()), theme: &theme{}, at: s.end()}
	peers := v.peers(&v.scene.Groups[0], 100)
	require.Len(t, peers, 3)
	for _, peer := range peers {
		require.Contains(t, textOf(peer), times(applied, 30))
	}
	require.Contains(t, textOf(v.logLegend()), applied+" applied")
}

func TestLossesOfDataInPartsAreCounted(t *testing.T) {
	rec := firstRun(t, "kafka-unclean-election")
	s := indexStory(rec)
	v := &view{story: s.Story, ledgers: s.ledgers, theme: &theme{}, at: s.told.Start()}
	require.Empty(t, v.losses())
	v.at = s.end()
	require.Equal(t, fmt.Sprintf("✗ %d confirmed writes lost", len(rec.Lost)), textOf(v.losses()[0]))
}

func firstRun(t *testing.T, name string) *sim.Recording {
	runs, err := scenarios.Find(name)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), runs[0], sim.Options{Seed: 1, Logs: true})
	require.NoError(t, err)
	return rec
}

func textOf(r row) (all string) {
	for _, p := range r {
		all += p.text
	}
	return all
}

func TestTheTerminalShowsLagAndLosses(t *testing.T) {
	rec := firstRun(t, "async-failover-loses-acks")
	s := indexStory(rec)
	v := &view{story: s.Story, ledgers: s.ledgers, theme: &theme{}, at: 65 * second}
	require.Equal(t, "■■■■■", textOf(v.log("mysql-0", 5)))
	require.Equal(t, "·····", textOf(v.log("mysql-1", 5)))
	require.Empty(t, v.losses())
	v.at = 116 * second
	require.Equal(t, "✗✗✗✗✗", textOf(v.log("mysql-0", 5)))
	require.Equal(t, fmt.Sprintf("✗ %d confirmed writes lost", len(rec.Lost)), textOf(v.losses()[0]))
}
