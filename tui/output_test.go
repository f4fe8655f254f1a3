package tui

import (
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/narration"
)

func TestLookingInThePastKeepsLaterCommands(t *testing.T) {
	s := opened(t, options("primary-crash"), 80, 24)
	s.command("scale sts mysql --replicas=2")
	s.goTo(70 * second)
	key, runs := s.session.Key(), s.runs
	for _, line := range []string{"rollout status mysql", "wait mysql-0 --for=delete", "delete mysql-0 --dry-run", "k get po"} {
		s.command(line)
		require.NotEqual(t, wrong, s.note.tone, s.note.text)
		s.whole()
	}
	s.sees("mysql-2   1/1     Running")
	require.Equal(t, key, s.session.Key())
	require.Equal(t, runs, s.runs)
}

func TestOutputFollowsTheTimelineAndTheStory(t *testing.T) {
	s := opened(t, options("primary-crash"), 80, 24)
	s.command("get pods -l role=primary -o name")
	s.sees("pod/mysql-0")
	s.press("m", "m", "m", "m", "m")
	s.sees("pod/mysql-2")
	s.command("sts")
	s.press("s", "5", "enter")
	require.Regexp(t, `▸mysql +\d/5`, s.screen())
	s.press("u")
	require.Regexp(t, `▸mysql +\d/3`, s.screen())
	s.press("esc")
	require.Nil(t, s.output())
}

func TestKeysOfATable(t *testing.T) {
	s := opened(t, options("primary-crash"), 80, 24)
	s.command("pods -o wide")
	s.press("down")
	for key, want := range map[string]string{
		"d": "describe pod mysql-1", "y": "kind: Pod", "l": "record of mysql-1", "enter": "kill its process",
		"V": "▸data-mysql-1", "O": "▸node-c", "J": "▸mysql ",
	} {
		s.press(key)
		s.sees(want)
		s.whole()
		s.press("esc")
		s.sees("▸mysql-1")
	}
	s.press("right", "right")
	s.sees("READINESS GATES")
	s.press("left", "left", "/", "(")
	s.sees("No line matches")
	s.press("esc", "/", "E", "-", "A", "enter")
	s.sees("▸mysql-2")
	require.Len(t, s.output().rows, 1)
	s.press("esc")
	require.Len(t, s.output().rows, 3)

	ctrlD := tea.KeyPressMsg{Code: 'd', Mod: tea.ModCtrl}
	s.send(ctrlD)
	s.press("enter")
	require.Empty(t, s.session.Commands())
	s.send(ctrlD)
	s.press("down", "enter")
	s.sees("Terminating")
	s.command("q")
	s.sees("not saved")
	s.command("q")
	require.True(t, s.gone)
}

func TestRecipesFitASmallScreenAndWork(t *testing.T) {
	s := opened(t, options("primary-crash"), 80, 24)
	recipes := command.Recipes(s.view.selected, s.view.scene, s.scenario())
	s.press("?")
	s.sees("find a pod's PVC")
	s.sees(":w ")
	help := s.screen()
	for _, recipe := range recipes {
		for _, line := range recipe.Lines {
			require.Contains(t, help, ":"+line)
			s.command(line)
			require.NotEqual(t, wrong, s.note.tone, "%s: %s", line, s.note.text)
			s.press(".")
		}
	}
	require.Len(t, s.session.Commands(), 10)
}

func TestKeysOfAnOutputKeepTheInstant(t *testing.T) {
	s := atPresent(t)
	s.command("sts")
	s.press("left", "/", "z", "z", "enter", "e", "s", "l", "y")
	require.True(t, s.atPresent())
	s.sees("needs a row")

	s.press(",")
	s.command("describe pod mysql-0")
	s.press("G")
	require.False(t, s.atPresent(), "the first G only scrolls")
	s.press("G")
	require.True(t, s.atPresent())
}

func TestQuestionInAComparisonIsAboutItsInstant(t *testing.T) {
	s := atPresent(t)
	s.command("kill mysql-1")
	s.press(">", "b")
	at := s.view.at
	require.False(t, s.atPresent())
	s.command("get pods")
	require.Equal(t, at, s.view.at)
	s.press("esc")
	require.True(t, s.atPresent())
}

func TestFigureOfOnlyOneRunIsADifference(t *testing.T) {
	was := narration.Outcome{Figures: []narration.Figure{{Label: "a", Value: "1"}, {Label: "b", Value: "2"}}}
	is := narration.Outcome{Figures: []narration.Figure{{Label: "b", Value: "2"}, {Label: "c", Value: "3"}}}
	require.Equal(t, "c: – → 3; a: 1 → –", changedFigures(&was, &is))
}

func TestRefusalsAtThePrompt(t *testing.T) {
	s := atPresent(t)
	for line, want := range map[string]string{"step 0s": "positive duration", "get pods | grep a": "press / to filter"} {
		s.command(line)
		require.Contains(t, s.note.text, want)
	}
	for _, line := range []string{"logs -p mysql-1", "logs -p -l role=primary"} {
		s.command(line)
		require.True(t, s.output().lines[0].failed, line)
	}
}

func TestKeysOfK9s(t *testing.T) {
	s := atPresent(t)
	s.command("no")
	s.press("c")
	s.sees("SchedulingDisabled")
	s.press("u", "F", "X", "K")
	require.NotContains(t, s.screen(), "SchedulingDisabled")
	require.Len(t, s.session.Commands(), 2)
	require.True(t, s.atPresent())
	s.command("logs mysql-0")
	s.press("p")
	s.sees("--previous")
	require.NotContains(t, s.screen(), "restart 1")
	for i, c := range [][2]string{{"no", "drain node-"}, {"sts", "rollout restart"}} {
		s.command(c[0])
		s.press("r", "down", "enter")
		require.Contains(t, s.session.Commands()[2+i].Line, c[1])
	}
}

func TestEscStopsFastForwardBeforeItClosesATable(t *testing.T) {
	s := atPresent(t)
	s.command("pods")
	s.hold = true
	s.press(">", "esc")
	require.Zero(t, s.clock.target)
	require.NotNil(t, s.output())
	s.release()
}

func TestEscAndAQuickKeyAreTwoKeys(t *testing.T) {
	s := atPresent(t)
	s.command("pods")
	s.send(tea.KeyPressMsg{Code: ':', Mod: tea.ModAlt})
	require.Nil(t, s.output())
	s.send(tea.KeyPressMsg{Code: 'b', Mod: tea.ModAlt})
	require.NotNil(t, s.prompt, "alt-b moves by a word")
}
