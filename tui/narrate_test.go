package tui

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/ui/session"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/narration"
)

// reads checks that a text is on the screen, however its lines are broken.
func (s *fakeTerminal) reads(text string) {
	s.t.Helper()
	flat := func(text string) string {
		return strings.Join(strings.Fields(strings.ReplaceAll(text, "┃", "")), " ")
	}
	require.Contains(s.t, flat(s.screen()), flat(text))
}

// beginning returns as much of a sentence as always fits on one line.
func beginning(text string) string {
	all := strings.Fields(text)
	return strings.Join(all[:min(len(all), 4)], " ")
}

// m stops at every moment and then at the outcome. At each stop the sentence and what comes next are on the screen, whatever else is open.
func TestEveryMomentIsTold(t *testing.T) {
	for _, name := range []string{"primary-crash", "zone-outage"} {
		for _, size := range sizes {
			s := opened(t, options(name), size.width, size.height)
			told := s.story.told
			for next, ok := told.Next(s.view.at, false); ok && next.At < s.story.end(); next, ok = told.Next(s.view.at, false) {
				s.reads(beginning(next.Text))
				s.press("m")
				require.Equal(t, next.At, s.view.at)
				s.reads(next.Text)
				s.press("?")
				s.reads(next.Text)
				s.press("esc")
			}
			s.press("]")
			require.Equal(t, s.story.end(), s.view.at)
			s.reads(told.Outcome.Headline)
			for _, f := range told.Outcome.Figures {
				s.reads(f.Label + ": " + f.Value)
			}
			last, _ := told.Next(s.view.at, true)
			s.press("M")
			require.Equal(t, last.At, s.view.at)
		}
	}
}

// At automatic speed each sentence stays for long enough to read it, and quiet stretches pass quickly.
func TestPlaysAtThePaceOfTheStory(t *testing.T) {
	s := opened(t, options("zone-outage"), 80, 24)
	told, start := s.story.told, s.view.at
	s.press("space")
	const frame = second / framesPerSecond
	shown, now := map[time.Duration]time.Duration{}, time.Unix(0, 0)
	for s.player.on {
		now = now.Add(frame)
		s.tick(tickMsg{s.player.turn, now})
		if current := told.Current(s.view.at); current != nil {
			shown[current[0].At] += frame
		}
		require.Less(t, now.Unix(), int64(300), "it never ends")
	}
	for _, m := range told.Moments {
		if m.At > start && m.At < s.story.end() {
			require.GreaterOrEqual(t, shown[m.At]+frame, reading(told.Current(m.At)), m.Text)
			require.Less(t, shown[m.At], reading(told.Current(m.At))+10*second, m.Text)
		}
	}
}

// The outcome has the colour of what happened to the database, even if the scenario expects it.
func TestOutcomeHasItsOwnColour(t *testing.T) {
	s := opened(t, optionsOf(t, "async-failover-loses-acks", "bug"), 120, 40)
	require.True(t, s.story.Rec.Passed())
	require.Contains(t, s.titleLine(), s.theme.styles.bad.on+beginning(s.story.told.Outcome.Headline))
	s.sees("outcome ✗ ")
}

func TestFailedExpectationIsOneKeyAway(t *testing.T) {
	rec := *recorded("primary-crash")
	rec.Expectations = slices.Clone(rec.Expectations)
	rec.Expectations[1].Passed, rec.Expectations[1].Message = false, "recovery is 3 s"
	rec.Violations = []sim.Violation{{Invariant: "one primary", Message: "mysql-0 and mysql-1"}}
	s := opened(t, optionsFor(&rec), 80, 24)
	s.sees(narration.Fail)
	s.press("r")
	s.reads("expectation not met: " + rec.Expectations[1].Name + " recovery is 3 s")
	s.reads("invariant violated: one primary mysql-0 and mysql-1")
	s.press("r")
	require.Nil(t, s.reader)
}

func TestWhyHasAKey(t *testing.T) {
	s := stuck(t, new([]trouble))
	s.press("y")
	s.sees("why pod mysql-0")
	s.sees("tried: mysql-0 is Ready 7 min later")

	s.press("esc")
	s.choose(inspect.Thing{Kind: "pod", Name: "mysql-1"})
	s.press("y")
	s.sees("Node big: NotReady") // the selected pod is fine, so the question is about everything

	s = opened(t, options("primary-crash"), 120, 40)
	s.press("end", "M", "y")
	s.sees("Nothing is stuck.")
	s.sees("These events led to that:")
}

// At the instant at which a pod begins to wait, the answer is about that wait.
func TestWhyLooksAhead(t *testing.T) {
	s := opened(t, optionsOf(t, "backup-silently-dead", "bug"), 120, 40)
	s.goTo(3*time.Hour + second/2)
	require.Empty(t, s.view.stuck())
	s.press("y")
	s.sees("moved ahead by")
	s.sees("Pod backup-")
}

func TestBothTruths(t *testing.T) {
	for _, size := range sizes {
		s := opened(t, options("primary-crash"), size.width, size.height)
		s.press("f")
		truth := s.view.scene.Pod("mysql-0").Truth.String()
		require.NotEmpty(t, truth)
		s.sees("★ mysql-0: " + truth)
		s.goTo(80 * second)
		require.True(t, s.view.scene.Pod("mysql-0").OldLabel)
		require.NotRegexp(t, `★ mysql-0|mysql-0[^│┃]*★ primary`, s.screen())
	}
}

func TestUnusedServiceIsNoAlarm(t *testing.T) {
	s := opened(t, options("primary-crash"), 120, 40)
	alarm := s.theme.styles.bad.on + "→ no pod"
	s.goTo(second)
	s.sees("mysql-primary  → no pod yet")
	require.NotContains(t, s.View().Content, alarm)
	s.choose(inspect.Thing{Kind: "service", Name: "mysql-primary"})
	s.sees("· service mysql-primary")
	s.goTo(78 * second)
	require.Contains(t, s.View().Content, alarm)
}

// Whatever key is pressed, at any size and with any pane in front, the hint names no pane that is hidden.
func TestHintsNameOnlyVisiblePanes(t *testing.T) {
	names := regexp.MustCompile(`(?:the )?(\w+) pane|the (cluster|raft|members|clients|writers|readers|events|list|inspector)\b`)
	check := func(s *fakeTerminal, when string) {
		for _, found := range names.FindAllStringSubmatch(s.note.text, -1) {
			all := s.paneNames()
			p := slices.Index(all[:], found[1]+found[2])
			require.True(t, p >= 0 && s.layout.panes[p].w > 0, "%s: %s", when, s.note.text)
		}
	}
	for _, name := range []string{"primary-crash", "statefulset-basics"} {
		for _, size := range append([]struct{ width, height int }{{leastWidth, leastHeight}}, sizes...) {
			s := opened(t, options(name), size.width, size.height)
			check(s, "at first")
			for _, front := range [][]string{{"1"}, {"4"}, {"5", "v"}} {
				for _, g := range bindings[:len(bindings)-1] {
					for _, b := range g.bindings {
						again := *s.model
						again.session = session.New(s.session.Base)
						fresh := &fakeTerminal{model: &again, t: t, hold: true}
						fresh.press(append(front, b.keys[0])...)
						check(fresh, fmt.Sprint(name, size, front, b.keys))
					}
				}
			}
		}
	}
}

// In a run of hours, instants are not counted in seconds.
func TestTimesOfALongRun(t *testing.T) {
	at := 2*time.Hour + 29*time.Minute + 58*second + 7*time.Millisecond
	rec := &sim.Recording{Scenario: &scenarios.Scenario{Name: "long", For: 4 * time.Hour}, Virtual: 4 * time.Hour}
	s := opened(t, optionsFor(rec), 80, 24)
	s.goTo(at)
	s.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	s.sees("⏸ 2:29:58 ")
	s.sees("╵1:00:00")
	require.Equal(t, "2:29:58.007", s.view.stamp(at))
}

// The title has whole sentences or a figure, and the caption grows for the outcome.
func TestOutcomeIsNeverCut(t *testing.T) {
	s := opened(t, options("zone-outage"), 80, 24)
	o := &s.story.told.Outcome
	o.Sentences = slices.Repeat([]string{"A very long sentence says what has happened to a database with a long name."}, 5)
	o.Headline, s.story.longest.width = strings.Join(o.Sentences, " "), 0
	s.press("m")
	s.sees("outcome ✗ Downtime: " + o.Figures[0].Value)
	s.press("end")
	s.reads(o.Headline)
	s.reads("Intervention: none")
}
