package tui

import (
	"context"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/view/inspect"
	"statefulsim/sim/why"
)

// stuck shows a pod that will be Terminating forever. It records the tries in tries.
func stuck(t *testing.T, tries *[]trouble) *fakeTerminal {
	t.Helper()
	o := optionsOf(t, "dead-node-terminating-forever", "bug")
	o.Try = func(ctx context.Context, of trouble, found []why.Finding) []why.Finding {
		if ctx.Err() == nil {
			*tries = append(*tries, of)
		}
		cured := append([]why.Finding(nil), found...)
		for i := range cured {
			for _, c := range cured[i].Cure {
				if c.String() == "kubectl delete node big" {
					c.Note, c.Tried = "tried: mysql-0 is Ready 7 min later", true
					cured[i].Cure = []why.Cure{c}
				}
			}
		}
		return cured
	}
	s := opened(t, o, 120, 40)
	s.goTo(500 * time.Second)
	s.choose(inspect.Thing{Kind: "pod", Name: "mysql-0"})
	return s
}

// The inspector begins with what is wrong and its cause. The cure is tried in the background, once.
func TestCuresAreTriedInTheBackground(t *testing.T) {
	var tries []trouble
	s := stuck(t, &tries)
	s.hold = true
	s.press("tab", "tab")
	s.sees("stuck    will not recover on its own")
	s.sees("cause    power-lost at 0:01:30")
	s.sees("trying this fix")
	s.release()
	s.sees("tried: mysql-0 is Ready 7 min later")
	require.Len(t, tries, 1)
	s.press("tab", "shift+tab")
	require.Len(t, tries, 1, "known results are not tried again")
	s.press("space")
	require.Len(t, tries, 1, "nothing is tried during playback")
}

// Selecting something else cancels the try. Selecting the first thing again starts it again.
func TestCuresOfWhatIsLeftAreNotTried(t *testing.T) {
	var tries []trouble
	s := stuck(t, &tries)
	s.hold = true
	s.press("tab", "tab")
	s.choose(inspect.Thing{Kind: "pod", Name: "mysql-1"})
	s.press("tab")
	s.release()
	require.Empty(t, tries)
	s.choose(inspect.Thing{Kind: "pod", Name: "mysql-0"})
	s.press("1")
	require.Len(t, tries, 1)
}

func TestQuestions(t *testing.T) {
	var tries []trouble
	s := stuck(t, &tries)
	for _, c := range [][2]string{
		{"why", "Pod mysql-0: Terminating since 0:07:20"},
		{"why all", "Node big: NotReady"},
		{"why pod/mysql-1", "pod mysql-1 is not stuck"},
		{"describe", "Controlled By:"},
		{"kubectl describe node big", "Unschedulable:"},
		{"kubectl logs mysql-1 -f", "not a log: no real container runs"},
		{"events sts mysql", "SuccessfulCreate"},
	} {
		s.command(c[0])
		require.True(t, s.reader != nil || s.output() != nil, c[0])
		s.sees(c[1])
		s.whole()
		for _, width := range []int{1, 7, 12, 120} {
			s.send(tea.WindowSizeMsg{Width: width, Height: 40})
			s.press("end", "up", "pgup", "home")
			s.whole()
		}
		s.press("esc")
		require.Nil(t, s.reader)
		require.Nil(t, s.output())
	}
	require.Empty(t, s.session.Commands(), "questions change nothing")
	s.command("logs big")
	s.sees("only pods have logs")
	s.press("esc")
	s.command("describe nobody")
	s.sees("nothing is named")
	s.press("esc", ":")
	s.typed("descr")
	s.press("tab")
	require.Equal(t, "describe", s.prompt.input.Value())
}

// A finished run can continue, with all its commands.
func TestRunsCanGoOn(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	s.command("kill mysql-1")
	end := s.story.end()
	s.press("end", ">")
	require.Greater(t, s.story.end(), end)
	require.Equal(t, end, s.view.at, "the screen shows the instant at which the run continued")
	require.Len(t, s.session.Commands(), 1)
	s.command("for 5m")
	require.Equal(t, 8*time.Minute, s.story.Rec.Virtual)
	s.press("u", "u")
	require.Equal(t, end, s.story.end())
	require.Len(t, s.session.Commands(), 1)
}

func TestWhyBeginsWithTheBestFix(t *testing.T) {
	var tries []trouble
	s := stuck(t, &tries)
	s.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	s.command("why")
	s.sees("Best fix for Pod mysql-0")
}
