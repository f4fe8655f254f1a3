package tui

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// Panes that are empty throughout the story give their room to the others, and no key moves the focus to them.
func TestEmptyPanes(t *testing.T) {
	s := opened(t, options("statefulset-basics"), 120, 40)
	require.Zero(t, s.layout.panes[raftPane].w)
	require.Zero(t, s.layout.panes[clientsPane].w)
	require.Equal(t, s.layout.area.h, s.layout.panes[inspectorPane].h)
	s.press("1", "3")
	s.sees("this scenario has no clients")
	require.Equal(t, clusterPane, s.focus)
	s.press("tab")
	require.Equal(t, eventsPane, s.focus)
	s.press("shift+tab")
	require.Equal(t, clusterPane, s.focus)
}

// The list begins with the scenario that shows the most, followed by the topics.
func TestLibraryBeginsWithTheBestOne(t *testing.T) {
	c := chooserOfLibrary(scenarios.ByTopic())
	require.Equal(t, firstOfAll, c.entries[0].name)
	require.Len(t, c.entries, len(slices.DeleteFunc(scenarios.All(), scenarios.Summary.ForSearch)))
}

// A pod that has been waiting for minutes stands out from a normal start, and says for how long it has waited.
func TestLongStartsStandOut(t *testing.T) {
	s := story.Of(simulate(t, load(t, "multi-attach-six-minutes", "bug")))
	for _, c := range []struct {
		at   time.Duration
		says string
	}{{155 * time.Second, ""}, {300 * time.Second, "for 2 min 30 s"}} {
		v := seenAt(s, c.at, inspect.Thing{})
		pod := v.scene.Pod("mysql-0")
		require.NotNil(t, pod)
		require.Equal(t, c.says, v.slowness(pod))
	}
}
