package tui

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim"
	slowtests "statefulsim/sim/simtest/heavy"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/ui/workshop/oncall"
)

// learner plays the on-call exercise on a screen of 80×24.
type learner struct {
	*duty
	t *testing.T
}

func paged(t *testing.T, number int, language string) learner {
	in, err := oncall.Pick(number)
	require.NoError(t, err)
	runner := &sim.Runner{Seed: oncall.Seed}
	t.Cleanup(func() { assert.NoError(t, runner.Close()) })
	shift, err := in.Begin(t.Context(), runner.Run)
	require.NoError(t, err)
	l := learner{newDuty(t.Context(), OnCall{Shift: shift, Language: language, Wrap: workshop.Wrap}), t}
	l.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	return l
}

// send handles a message and lets the simulator finish. It starts no timer and no editor.
func (l learner) send(msg tea.Msg) {
	l.take(msg)
	for job := l.work(); job != nil; job = l.work() {
		l.take(job())
	}
	l.refresh()
}

// keys presses keys, and returns the screen. \r is Enter, and \x1b is Esc.
func (l learner) keys(keys string) string {
	for _, r := range keys {
		key := tea.KeyPressMsg{Code: r}
		if r >= ' ' {
			key.Text = string(r)
		}
		l.send(key)
	}
	lines := l.frame()
	require.Len(l.t, lines, l.height)
	for _, line := range lines {
		require.LessOrEqual(l.t, ansi.StringWidth(line), l.width)
	}
	return ansi.Strip(strings.Join(lines, "\n"))
}

func TestOnCallFromThePageToTheDebrief(t *testing.T) {
	l := paged(t, 1, "en")
	assert.Contains(t, l.keys(""), "Checkout cannot save orders")
	assert.Contains(t, l.keys("\r"), "Writes fail: connection refused")
	assert.Contains(t, l.keys("dG"), "FailedScheduling")
	assert.NotContains(t, l.keys("5/Disabled\r"), "zone-a")
	assert.Contains(t, l.keys(":why\r"), "only kubectl")
	assert.Contains(t, l.keys("\x1b>>:kubectl uncordon node-b\r"), "node/node-b uncordoned")
	assert.Contains(t, l.keys(">"), "Repaired if this lasts")
	assert.Contains(t, l.keys(">>"), "You repaired the incident")
	assert.Equal(t, l.debrief.Best.Downtime.Round(second), l.debrief.Your.Downtime.Round(second))
	assert.Contains(t, l.keys("G"), "You are paged")
	l.keys("\rdlyes")
	assert.False(t, l.explore, "those keys were meant for the table")
	l.keys("x")
	assert.True(t, l.explore)
	summary := l.o.Summary(OnCallResult{Shift: l.shift, Debrief: l.debrief})
	assert.Regexp(t, `(?s)Where you could find.*An admin drains.*You run “kubectl uncordon node-b”`, summary)
}

func TestOnCallHelpReturnsToWhereItWasOpened(t *testing.T) {
	l := paged(t, 1, "en")
	assert.Equal(t, l.keys(""), l.keys("?\x1b\x1b"))
	assert.Contains(t, l.keys("\r"), "get pods")
	assert.Equal(t, l.keys(""), l.keys("?\x1b"))
}

func TestOnCallShowsRolesAtAnyWidth(t *testing.T) {
	l := paged(t, 7, "en")
	assert.Contains(t, l.keys("\r"), "ROLE")
	l.send(tea.WindowSizeMsg{Width: 130, Height: 24})
	assert.Regexp(t, "NODE.*ROLE", l.keys(""))
}

func TestOnCallConfirmsEveryDeletion(t *testing.T) {
	screen := paged(t, 3, "en").keys("\r:delete pod --all\r")
	assert.Regexp(t, `(?s)"mysql-0" deleted.*"mysql-1" deleted.*"mysql-2" deleted.*waits for the deletion`, screen)
}

func TestOnCallPromptWorksAsInTheTerminal(t *testing.T) {
	l, dir := paged(t, 1, "en"), filepath.ToSlash(t.TempDir())
	assert.Contains(t, l.keys("\r:why\r5"), "get nodes", "a refused line closes the prompt")
	l.keys(":")
	l.send(tea.KeyPressMsg{Code: tea.KeyUp})
	assert.Equal(t, "why", l.prompt.input.Value())
	require.NoError(t, os.WriteFile(dir+"/fixed.yaml", nil, 0o600))
	l.keys("\x1b:apply -f " + dir + "/f\t")
	assert.Contains(t, l.prompt.input.Value(), "/fixed.yaml")
}

func TestOnCallGivingUp(t *testing.T) {
	l := paged(t, 2, "zh")
	cause := l.shift.Incident.Title.In("zh")
	assert.NotContains(t, l.keys("\rqn"), cause)
	assert.NotContains(t, l.o.Summary(OnCallResult{Shift: l.shift}), cause)
	assert.Contains(t, l.keys("qy"), "故障没有修复")
	assert.Contains(t, l.o.Summary(OnCallResult{Shift: l.shift, Debrief: l.debrief}), cause)
}

func TestOnCallClockRunsOnlyAtWork(t *testing.T) {
	l := paged(t, 1, "en")
	for _, step := range []struct {
		keys string
		runs bool
	}{{"", false}, {"\r", true}, {" ", false}, {" ", true}, {"?", false}, {":get", true}} {
		before := l.shift.Elapsed()
		l.keys(step.keys)
		l.send(dutyTickMsg{})
		assert.Equal(t, step.runs, l.shift.Elapsed() > before, "after %q", step.keys)
	}
}

func TestOnCallNoKeyGivesTheCauseAway(t *testing.T) {
	for i, in := range oncall.All() {
		if !slowtests.Sample(i) {
			continue
		}
		t.Run(strconv.Itoa(in.Number), func(t *testing.T) {
			l := paged(t, in.Number, "en")
			seen := l.keys("") + l.keys("\r") + l.View().WindowTitle
			for key := '!'; key <= '~'; key++ {
				if key != 'e' { // it opens an editor
					seen += l.keys(string(key))
					l.keys("\x1b1")
				}
			}
			assert.Empty(t, l.transcript)
			l.keys("qy")
			secrets := []string{in.Scenario, in.ID, in.Title.In("en"), "heal "}
			for _, moment := range l.debrief.Timeline {
				secrets = append(secrets, ansi.Truncate(moment.Text, 40, ""))
			}
			for _, secret := range secrets {
				assert.False(t, strings.Contains(seen, secret), secret)
			}
		})
	}
}

func TestOnCallSurvivesAnySize(t *testing.T) {
	l := paged(t, 15, "en")
	for _, size := range [][2]int{{0, 0}, {3, 2}, {dutyLeastWidth, dutyLeastHeight}, {200, 60}} {
		l.send(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
		for _, key := range "?G?6G1djq." {
			l.send(tea.KeyPressMsg{Code: key, Text: string(key)})
			assert.LessOrEqual(t, len(l.frame()), max(size[1], 1))
		}
	}
}
