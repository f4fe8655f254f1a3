package tui

import (
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/view/inspect"
)

// where returns the position of a text on the screen.
func (s *fakeTerminal) where(text string) (x, y int) {
	s.t.Helper()
	for y, line := range strings.Split(s.screen(), "\n") {
		if before, _, found := strings.Cut(line, text); found {
			return cells(before), y
		}
	}
	s.t.Fatalf("%q is not on the screen:\n%s", text, s.screen())
	return 0, 0
}

func (s *fakeTerminal) click(text string, button tea.MouseButton) {
	s.t.Helper()
	x, y := s.where(text)
	s.send(tea.MouseClickMsg{X: x, Y: y, Button: button})
}

func TestMouse(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	s.click("mysql-2 replica", tea.MouseLeft)
	require.Equal(t, inspect.Thing{Kind: "pod", Name: "mysql-2"}, s.view.selected)
	require.Nil(t, s.popup)
	s.click("mysql-2 replica", tea.MouseLeft)
	require.NotNil(t, s.popup, "the second click opens the menu")
	s.click("kill its process", tea.MouseLeft)
	require.Equal(t, "kill mysql-2", s.session.Commands()[0].Line)
	s.press("u")

	s.click("node-c", tea.MouseRight)
	require.Equal(t, inspect.Thing{Kind: "node", Name: "node-c"}, s.view.selected)
	require.NotNil(t, s.popup)
	s.press("esc")

	r := s.layout.scrubber
	s.send(tea.MouseClickMsg{X: r.x, Y: r.y, Button: tea.MouseLeft})
	require.Zero(t, s.view.at)
	s.send(tea.MouseMotionMsg{X: r.x + r.w - 1, Y: r.y, Button: tea.MouseLeft})
	require.Greater(t, s.view.at, s.story.end()*9/10, "dragging along the time line moves the instant")
	before := s.view.seq
	s.send(tea.MouseWheelMsg{X: r.x, Y: r.y, Button: tea.MouseWheelUp})
	require.Less(t, s.view.seq, before)
}

func TestCommandsAreRecalled(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	s.press(":")
	s.typed("kill mysql-1")
	s.press("enter", ":")
	s.typed("nonsense")
	s.press("enter")
	s.sees("no command is named")
	s.press("esc", ":", "up")
	require.Equal(t, "nonsense", s.prompt.input.Value())
	s.press("up")
	require.Equal(t, "kill mysql-1", s.prompt.input.Value())
	s.press("up")
	require.Equal(t, "kill mysql-1", s.prompt.input.Value(), "there is no earlier command")
	s.press("down", "down")
	require.Empty(t, s.prompt.input.Value())
}

func TestRefusedCommandSaysWhy(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	s.press("end", ":")
	s.typed("transfer mysql-2")
	s.press("enter")
	s.sees("refused: pod mysql-2 is already the primary; nothing has changed")
	require.Empty(t, s.session.Commands())
	require.True(t, s.story.Rec.Passed(), "a refused command does not fail the run")
}

func TestLaterCommandsStayInTheirBranch(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	s.press("end", ",", ",", ",", ",", ":")
	s.typed("kill mysql-1")
	s.press("enter", "home", ".", ":")
	s.typed("cut node-a for 1s")
	s.press("enter")
	s.sees("new branch 2, B returns to the old one")
	require.Len(t, s.session.Commands(), 1)
	s.press("u")
	require.Equal(t, "kill mysql-1", s.session.Commands()[0].Line)
}

// A command that is undone and given again gets the same instant.
func TestTakingBackGoesBack(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	var first time.Duration
	for i := range 4 {
		s.press(":")
		s.typed("kill mysql-1")
		s.press("enter")
		at := s.session.Commands()[0].At
		if i == 0 {
			first = at
		}
		require.Equal(t, first, at)
		s.press("u")
	}
}

func TestSavesToAnotherFileEachTime(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	s.press("w", "enter", "w", "enter")
	require.Contains(t, s.files, "primary-crash-session.yaml")
	require.Contains(t, s.files, "primary-crash-session-2.yaml")
}

// A scenario's title can be any text, and must stay within its area.
func TestHostileTitle(t *testing.T) {
	o := options("primary-crash")
	hostile := *o.Runs[0]
	hostile.Title = "日本語 \x1b[31m\x07\n🦀" + strings.Repeat("長", 200)
	o.Runs[0] = &hostile
	for _, size := range sizes {
		s := opened(t, o, size.width, size.height)
		s.whole()
		require.NotContains(t, s.screen(), "\x07")
		require.Equal(t, size.height-1, strings.Count(s.screen(), "\n"))
	}
}

// The first frame is drawn before the size of the terminal is known.
func TestFrameWithoutASize(t *testing.T) {
	for _, runs := range [][]*scenarios.Scenario{nil, {recorded("primary-crash").Scenario}} {
		m := newModel(t.Context(), Options{Runs: runs, Open: scenarios.Find})
		m.Init()
		require.NotPanics(t, func() { m.View() })
	}
}
