package tui

import (
	"flag"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why"
)

// update reports whether to write the golden files again. The flag comes with teatest.
func update() bool { return flag.Lookup("update").Value.String() == "true" }

type painter func(v *view, width, height int) drawing

var panesByName = []struct {
	name string
	draw painter
}{
	{"cluster", drawCluster}, {"raft", drawRaft}, {"clients", drawClients}, {"inspector", drawInspector},
	{"order", drawSubject},
}

// seenAt returns a view of a story at an instant.
func seenAt(s *story.Story, at time.Duration, selected inspect.Thing) *view {
	scene := s.At(at)
	return &view{story: s, scene: scene, at: at, seq: scene.Seq, selected: selected, theme: newTheme(true, true), memo: &memo{}}
}

// TestDrawings compares the panes at typical instants, in three sizes, as text without colours.
func TestDrawings(t *testing.T) {
	for _, c := range []struct {
		scenario, variant string
		at                []shot
	}{
		{"primary-crash", "", []shot{{61, inspect.Thing{Kind: "pod", Name: "mysql-0"}}, {62.5, inspect.Thing{}}, {120, inspect.Thing{Kind: "statefulset", Name: "mysql"}}}},
		{"partial-partition", "held", []shot{{71.6, inspect.Thing{Kind: "fault", Name: "pause"}}, {85, inspect.Thing{Kind: "service", Name: "mysql-primary"}}}},
		{"rolling-update-partition", "", []shot{{90, inspect.Thing{Kind: "pod", Name: "mysql-1"}}, {160, inspect.Thing{Kind: "client", Name: "writer"}}}},
		{"async-failover-loses-acks", "bug", []shot{{67, inspect.Thing{Kind: "pod", Name: "mysql-0"}}, {130, inspect.Thing{Kind: "client", Name: "writer"}}}},
		{"isolated-primary-keeps-writing", "bug", []shot{{150, inspect.Thing{Kind: "pod", Name: "mysql-0"}}}},
		{"force-delete-split-brain", "bug", []shot{{300, inspect.Thing{Kind: "node", Name: "big"}}, {560, inspect.Thing{Kind: "pod", Name: "mysql-0"}}}},
		{"split-vote", "together", []shot{{82.3, inspect.Thing{Kind: "pod", Name: "mysql-1"}}}},
		{"broken-rollout-wont-rollback", "bug", []shot{{300, inspect.Thing{Kind: "pod", Name: "mysql-2"}}}},
		{"control-plane-away", "controllers", []shot{{70, inspect.Thing{Kind: "component", Name: "kube-controller-manager"}}, {71, inspect.Thing{Kind: "service", Name: "mysql"}}}},
		{"multi-attach-six-minutes", "bug", []shot{{100, inspect.Thing{Kind: "pod", Name: "mysql-0"}}, {200, inspect.Thing{Kind: "node", Name: "big"}}, {200, inspect.Thing{Kind: "volume", Name: "data-mysql-0"}}, {300, inspect.Thing{Kind: "pod", Name: "mysql-0"}}}},
	} {
		t.Run(c.scenario, func(t *testing.T) {
			s := story.Of(simulate(t, load(t, c.scenario, c.variant)))
			var b strings.Builder
			for _, m := range c.at {
				for _, size := range [][2]int{{40, 12}, {78, 24}, {120, 40}} {
					v := seenAt(s, time.Duration(m.at*float64(time.Second)), m.about)
					for _, p := range panesByName {
						d := p.draw(v, size[0], size[1])
						fmt.Fprintf(&b, "== %s at %g s, %d×%d", p.name, m.at, size[0], size[1])
						if p.name == "inspector" {
							fmt.Fprintf(&b, ", %s %s", m.about.Kind, m.about.Name)
						}
						b.WriteString("\n")
						for _, line := range d.lines {
							b.WriteString(strings.TrimRight(ansi.Strip(line), " ") + "\n")
						}
					}
				}
			}
			golden(t, filepath.Join("testdata", "panes", c.scenario+".txt"), b.String())
		})
	}
}

// What is stuck is computed for the instant shown. Only during playback may it be up to a second old.
func TestStuckIsOfNow(t *testing.T) {
	s := story.Of(simulate(t, load(t, "multi-attach-six-minutes", "bug")))
	remembered := &memo{}
	for _, at := range []time.Duration{144900, 145100, 150010, 150900, 150020, 510900} {
		v := seenAt(s, at*time.Millisecond, inspect.Thing{})
		v.memo = remembered
		require.Equal(t, why.At(s.Rec.Clocked(), v.at), v.stuck(), "at %s", v.at)
	}
	v := seenAt(s, 510*time.Second, inspect.Thing{})
	v.memo, v.playing = remembered, true
	require.Equal(t, why.At(s.Rec.Clocked(), 510900*time.Millisecond), v.stuck())
}

// shot is an instant, in seconds, with what is selected then.
type shot struct {
	at    float64
	about inspect.Thing
}
