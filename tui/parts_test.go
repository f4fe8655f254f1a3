package tui

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/inspect"
)

// The pane of a screen of 80×24 shows every member, the worst parts first, and what ails them, however many parts there are.
func TestGridOfParts(t *testing.T) {
	for parts, says := range map[int][]string{
		3:    {"3 partitions: 1 offline", "█ events-2 ▁ events-0 ▁ events-1", "✗ db-2 ✗ · · 1 copy away down"},
		1000: {"1,000 partitions: 333 offline", "health ███", "a column is the worst of", "and 332 more: offline"},
	} {
		s := database(t, fmt.Sprintf("{process: kafka, parts: %d, copies: 1}", parts), "{at: 70s, crashLoop: db-2}")
		v := seenAt(s, 99*time.Second, inspect.Thing{Kind: "pod", Name: "db-0"})
		pane := ansi.Strip(strings.Join(drawRaft(v, 78, 11).lines, "\n"))
		for _, text := range says {
			require.Contains(t, strings.Join(strings.Fields(pane), " "), text, pane)
		}
		require.NotContains(t, pane+shown(drawCluster, v), "★")
		share := v.scene.Holder("db-0").Share()
		for _, text := range []string{pane, shown(drawCluster, v), shown(drawInspector, v)} {
			require.Contains(t, text, share)
		}
		for _, line := range []string{"kill leader", "kill the primary of db"} {
			_, err := command.Parse(line, v.scene, s.Rec.Scenario)
			require.ErrorContains(t, err, "db runs Kafka, where each partition has a leader of its own")
		}
	}
}
