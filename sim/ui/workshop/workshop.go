// Package workshop plays lessons: it runs their worlds, compares predictions with what happened, and checks the learner's solutions.
package workshop

import (
	"context"
	"math"
	"strings"
	"time"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// Chapter is a part of a course that is written as pages.
type Chapter struct {
	Title   lang.Text // nil: it has none
	Lessons []Lesson
}

// Lesson is a lesson of such a part.
type Lesson struct {
	Name    string // of its files
	Command string // that opens it
	Run     *scenarios.Scenario
	Own     bool // it is a teacher's file, whatever its name
}

// ClassMinutes returns how long the lesson takes a class. Lessons say how long they take one person; people in a class also vote, give their reasons,
// wait for each other and discuss.
func (l *Lesson) ClassMinutes() int {
	const together, step = 6, 5
	return (l.Run.Lesson.Minutes + together + step - 1) / step * step
}

// Showing is the run of a lesson that the learner watches.
type Showing struct {
	Rec    *sim.Recording
	Lesson *lang.Lesson

	outages []narration.Outages // by client
}

// Show runs the world of a lesson.
func Show(ctx context.Context, lesson *scenarios.Scenario, seed uint64) (*Showing, error) {
	rec, err := alerts.Run(ctx, lesson, sim.Options{Seed: seed, Logs: true})
	if err != nil {
		return nil, err
	}
	return &Showing{rec, lesson.Lesson, narration.Of(story.Of(rec)).Outages}, nil
}

// Right returns which answers came true. In a correct lesson that is exactly one, unless the question asks for a number.
func (s *Showing) Right() (answers []int) {
	for i, a := range s.Lesson.Answers {
		if s.Rec.Notes[a.Note].Holds {
			answers = append(answers, i)
		}
	}
	return answers
}

// Number returns the number that the question asks for, and whether there is one.
func (s *Showing) Number() (n float64, known bool) {
	last := s.Rec.Notes[s.Lesson.Last].Shown
	if s.Lesson.Number == nil || len(last) == 0 {
		return 0, false
	}
	n, known = last[len(last)-1].(float64)
	return n, known
}

// Near reports whether a predicted number is near enough to the right one.
func (s *Showing) Near(predicted float64) bool {
	n, known := s.Number()
	return known && math.Abs(predicted-n) <= math.Abs(n)*s.Lesson.Number.Within/100
}

// Stop is an instant at which the run pauses, with its caption.
type Stop struct {
	At   time.Duration
	Says string
}

// Settles is how much later than a caption a picture of the cluster is taken. Services learn a little later than everybody else that a pod is ready:
// beside "Everything is green" the picture would say that there is no pod.
const Settles = 100 * time.Millisecond

// Stops returns the pauses that the run reached, in order of time, in a language.
func (s *Showing) Stops(language string) (stops []Stop) {
	for _, p := range s.Lesson.Pauses {
		if noted := &s.Rec.Notes[p.Note]; noted.Holds {
			stops = append(stops, Stop{min(noted.At+Settles, s.Rec.Virtual), narration.Fill(s.Rec, s.outages, p.Says.In(language), p.Note)})
		}
	}
	return stops
}

// Text returns a text of the lesson in a language, with the figures at the end of the run.
func (s *Showing) Text(t lang.Text, language string) string {
	return narration.Fill(s.Rec, s.outages, t.In(language), s.Lesson.Last)
}

// Aim returns the first sentence of the lesson's rule.
func (s *Showing) Aim(language string) string {
	aim, _, _ := strings.Cut(s.Text(s.Lesson.Rule, language), "\n")
	for _, end := range []string{". ", "。"} {
		if first, _, more := strings.Cut(aim, end); more {
			aim = first + strings.TrimSpace(end)
		}
	}
	return aim
}

// Damage is what a run cost the clients.
type Damage struct {
	Lost   int           // acknowledged writes that are missing at the end
	Outage time.Duration // the longest that a client had, as the story tells it
}

// Damage returns what the run cost the clients.
func (s *Showing) Damage() Damage {
	d := Damage{Lost: measure.LostWrites(s.Rec)}
	for _, outages := range s.outages {
		d.Outage = max(d.Outage, outages.Longest(s.Rec.Virtual))
	}
	return d
}
