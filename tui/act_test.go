package tui

import (
	"context"
	"errors"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
)

// command types a command and presses enter.
func (s *fakeTerminal) command(line string) {
	s.press(":")
	s.typed(line)
	s.press("enter")
}

func TestActsUndoesAndSaves(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	s.press("home", "e", ".", ".", ".", ".")
	at, before := s.view.at, s.story.Rec.Hash
	s.command("delete pod mysql-0")
	require.NotEqual(t, before, s.story.Rec.Hash)
	require.GreaterOrEqual(t, s.view.at, at, "the screen shows the instant of the command")
	s.sees("+1 command")
	s.sees("delete pod mysql-0")
	after := s.story.Rec.Hash

	s.press("u")
	require.Equal(t, before, s.story.Rec.Hash)
	s.press("ctrl+r")
	require.Equal(t, after, s.story.Rec.Hash)

	s.press("q")
	require.False(t, s.gone)
	s.sees("not saved")
	s.press("w", "enter")
	require.Len(t, s.files, 1)
	for file, text := range s.files {
		s.sees("sim run " + file)
		again, err := scenarios.Parse(file, []byte(text), nil)
		require.NoError(t, err)
		rec, err := sim.Run(t.Context(), again, sim.Options{Seed: 1})
		require.NoError(t, err)
		require.Equal(t, after, rec.Hash, "the saved scenario replays exactly")
	}
	s.press("w", "ctrl+u")
	s.typed("primary-crash-session.yaml")
	s.press("enter")
	s.sees("exists already")
	require.NotNil(t, s.prompt, "it asks for another name")
	s.press("esc", "q")
	require.True(t, s.gone)
}

func TestWrongCommandCanBePutRight(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	s.command("frobnicate everything")
	require.Nil(t, s.prompt, "the next keys are not taken for text")
	require.Equal(t, wrong, s.note.tone)
	s.press(":", "up")
	require.Equal(t, "frobnicate everything", s.prompt.input.Value())
	require.Empty(t, s.session.Commands())
}

func TestRunThatFailsTakesTheCommandBack(t *testing.T) {
	o := options("primary-crash")
	whole := o.Run
	o.Run = func(ctx context.Context, sc *scenarios.Scenario) (*sim.Recording, error) {
		if len(sc.Steps) > len(o.Runs[0].Steps) {
			return nil, errors.New("the world would not have it")
		}
		return whole(ctx, sc)
	}
	s := opened(t, o, 120, 40)
	s.command("delete pod mysql-0")
	s.sees("the world would not have it")
	require.Empty(t, s.session.Commands())
}

func TestSecondCommandWaitsForTheFirst(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	s.hold = true
	s.command("delete pod mysql-1")
	s.command("delete pod mysql-2")
	require.Len(t, s.session.Commands(), 1)
	s.sees("running")
	s.release()
	require.Len(t, s.session.Commands(), 2)
	require.Nil(t, s.running)
}

func TestEscapeTakesBackWhatRuns(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	before := s.story.Rec.Hash
	s.hold = true
	s.command("delete pod mysql-1")
	s.press("esc")
	s.release()
	require.Empty(t, s.session.Commands())
	require.Equal(t, before, s.story.Rec.Hash)
	s.sees("nothing has changed")
}

func TestRaftKeys(t *testing.T) {
	for key, line := range map[string]string{"T": "timers mysql together", "S": "timers mysql apart", "K": "kill the primary of mysql"} {
		s := opened(t, options("primary-crash"), 120, 40)
		s.press("home", "e", ".", ".", key)
		require.Len(t, s.session.Commands(), 1, key)
		require.Equal(t, line, s.session.Commands()[0].Line)
		require.NotEqual(t, wrong, s.note.tone, s.note.text)
	}
}

func TestMenuActs(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	s.press("home", "e", ".", ".", "enter", "enter")
	require.Len(t, s.session.Commands(), 1)
}

func TestCompletion(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	s.press(":")
	s.typed("del")
	s.press("tab")
	require.Contains(t, s.prompt.input.Value(), "delete")
	s.send(tea.PasteMsg{Content: "pod\x1b[31m\nmysql-0"})
	require.NotContains(t, s.prompt.input.Value(), "\x1b")
	s.whole()
}

// A narrow screen shows the whole error, because the remedy comes last.
func TestLongErrorIsShownWhole(t *testing.T) {
	s := opened(t, options("primary-crash"), 40, 12)
	s.command("restart kube-scheduler")
	s.whole()
	require.Contains(t, strings.Join(strings.Fields(s.screen()), " "), "to restart a component, stop it for a while: stop kube-scheduler for 1s")
}
