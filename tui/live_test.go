package tui

import (
	"context"
	"io"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"statefulsim/sim"
	"statefulsim/sim/serve/launch"
)

// counting is a served world that counts its snapshots.
type counting struct {
	*launch.Server
	snapshots int
}

func (c *counting) Snapshot() (*sim.Recording, error) {
	c.snapshots++
	return c.Server.Snapshot()
}

// served starts a paused world in which mysql has a primary, and no fault has begun. end ends it.
func served(t *testing.T) (world *counting, end func() *sim.Recording) {
	s, err := launch.Source{Names: []string{"primary-crash"}}.Load()
	require.NoError(t, err)
	socket, err := launch.Listen("")
	require.NoError(t, err)
	server, err := launch.Start(context.Background(), s, socket, launch.Options{LiveOptions: sim.LiveOptions{Seed: 1, Paused: true, Past: 62 * second}})
	require.NoError(t, err)
	end = func() *sim.Recording {
		server.Stop()
		rec, err := server.Wait(func(string) {})
		require.NoError(t, err)
		return rec
	}
	t.Cleanup(func() { end() })
	return &counting{Server: server}, end
}

func attached(t *testing.T, world World) *fakeTerminal {
	s := &fakeTerminal{t: t, model: attachedModel(t.Context(), Attached{World: world, Connect: "export KUBECONFIG=here"})}
	s.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	s.do(s.Init())
	return s
}

// commandNow types a line, and then looks at the world.
func (s *fakeTerminal) commandNow(line string) {
	s.press(":")
	s.typed(line)
	s.press("enter")
	s.do(s.poll())
}

func TestLiveActsOnThePresent(t *testing.T) {
	world, end := served(t)
	s := attached(t, world)
	for _, text := range []string{"live, paused", "export KUBECONFIG=here", "★ mysql-0 primary", "space play"} {
		s.sees(text)
	}
	require.NotContains(t, s.screen(), "dead", "what runs at the end of a snapshot runs in the present")
	s.press("K")
	s.commandNow("step 1s")
	s.sees("crashes")
	require.NotContains(t, s.screen(), "outcome")
	s.whole()

	s.commandNow("kill nobody-0")
	require.Equal(t, wrong, s.note.tone)
	s.press("esc")
	s.commandNow("status")
	s.sees("export KUBECONFIG=here")
	s.press("esc", "+")
	s.sees("live, 2x")
	s.press("space")
	s.sees("live, paused")

	s.press("q")
	require.False(t, s.gone)
	s.press("q")
	require.True(t, s.gone)
	require.Len(t, end().Scenario.Steps, len(load(t, "primary-crash", "").Steps)+1)
}

func TestLivePastIsReadOnly(t *testing.T) {
	world, end := served(t)
	s := attached(t, world)
	s.do(s.poll())
	require.Equal(t, 1, world.snapshots, "a world that stands still costs nothing")

	s.press(",")
	at := s.view.at
	s.press("K")
	s.sees("cannot change")
	s.press("u")
	s.sees("cannot undo")
	s.press(">")
	s.do(s.poll())
	s.sees("looking back; G returns to 72.0 s")
	require.Equal(t, at, s.view.at)
	require.Equal(t, 1, world.snapshots, "nor does looking back")

	s.press("G")
	late := s.poll()
	s.press(",")
	s.do(late)
	require.Equal(t, at, s.view.at, "a snapshot under way does not pull the user back")
	s.press("G", "right")
	s.do(s.poll())
	require.InDelta(t, 72, s.view.at.Seconds(), 0.001)
	require.Len(t, end().Scenario.Steps, len(load(t, "primary-crash", "").Steps))
}

func TestLiveEndsWithItsWorld(t *testing.T) {
	world, end := served(t)
	end()
	keys, _ := io.Pipe()
	defer keys.Close()
	require.NoError(t, Attach(t.Context(), Attached{World: world}, keys, io.Discard))
}

func TestLiveRestsLongerAsTheRecordingGrows(t *testing.T) {
	require.Equal(t, time.Second, restAfter(&sim.Recording{Events: make([]sim.Event, 50_000), Steps: make([]sim.StepResult, 2_500)}))
}
