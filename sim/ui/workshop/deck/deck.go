// Package deck writes slides as one HTML file that needs no network: pictures that play, speaker notes and tasks.
// The pictures are those of sim/view/report/html, and every figure comes from a run.
package deck

import (
	"context"
	"fmt"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/ui/workshop/plan"
	"statefulsim/sim/ui/workshop/site"
	"statefulsim/sim/view/story"
)

// seed is the seed that lessons use in the terminal, so the slides have the same figures.
const seed = 1

// Deck collects slides.
type Deck struct {
	Language string
	Start    int // in minutes since midnight; with 0 the times count from the start

	slides    []slide
	scenes    []*site.Scene
	takeaways []string // one for each lesson so far
}

// slide is what one screen shows. Empty fields are left out.
type slide struct {
	Part      string // of the agenda
	Title     string
	Cover     bool // it has little but its title
	Text      string
	Question  string
	Answers   []answer
	Points    []string
	Table     [][]string // its first row is the head
	Timetable []Entry
	Code      string
	Aside     string
	Clip      *clip
	Caption   string
	Notes     []note

	Timed         bool // the learners work, and the slide says for how long
	From, Minutes int  // in the plan
	Clock         string
	weight        int // its share of the time of its part
}

type answer struct {
	Says         string
	Right, Wrong bool // both are false before the run
}

// clip is a stretch of a run that a slide plays.
type clip struct {
	Scene       int
	From, Until time.Duration
	Subject     story.Subject // "" means the run's own subject
}

// note is a paragraph that only the speaker sees.
type note struct{ Label, Text, Code string }

// Len returns the number of slides.
func (d *Deck) Len() int { return len(d.slides) }

// AddWorkshop plays everything on an agenda, and adds its slides. progress is called before each part.
func (d *Deck) AddWorkshop(ctx context.Context, a *Agenda, progress func(part, of int)) error {
	for i, row := range a.rows {
		progress(i+1, len(a.rows))
		title := d.titleOf(a, row)
		slides, err := d.slidesOf(ctx, a, row)
		if err != nil {
			return fmt.Errorf("%s: %w", title, err)
		}
		d.schedule(slides, row)
		d.add(title, slides)
	}
	return ctx.Err()
}

func (d *Deck) slidesOf(ctx context.Context, a *Agenda, row plan.Row) ([]slide, error) {
	if row.Item < 0 {
		rest := slide{Title: d.titleOf(a, row), Cover: true, Timed: true, Notes: d.advice("break-note"), weight: 1}
		if d.Start > 0 {
			rest.Text = d.phrase("resume", plan.Clock(d.Start+row.From+row.Minutes))
		}
		return []slide{rest}, nil
	}
	switch it := a.items[row.Item]; it.kind {
	case welcome:
		return d.welcome(a), nil
	case introduction:
		return d.introduction(ctx)
	case onCall:
		return d.onCall(ctx, it.number)
	case closing:
		return d.closing(), nil
	default:
		showing, err := workshop.Show(ctx, it.lesson.Run, seed)
		if err != nil {
			return nil, err
		}
		return d.lesson(ctx, it, showing)
	}
}

// AddLesson adds the slides of a lesson that was played, without times.
func (d *Deck) AddLesson(ctx context.Context, l *workshop.Lesson, number int, showing *workshop.Showing) error {
	slides, err := d.lesson(ctx, item{handsOn, l, number}, showing)
	d.add(d.lessonTitle(l), slides)
	return err
}

func (d *Deck) add(part string, slides []slide) {
	for _, s := range slides {
		s.Part = words.Printable(part)
		d.slides = append(d.slides, s)
	}
}

// schedule divides the time of a row among its slides, in whole minutes.
func (d *Deck) schedule(slides []slide, row plan.Row) {
	total, before := 0, 0
	for _, s := range slides {
		total += s.weight
	}
	minuteAt := func(weight int) int { return row.From + (row.Minutes*weight+total/2)/total }
	for i := range slides {
		s := &slides[i]
		s.From = minuteAt(before)
		before += s.weight
		s.Minutes, s.Clock = minuteAt(before)-s.From, plan.Clock(d.Start+s.From)
	}
}

// film adds a run, and returns its number for clips.
func (d *Deck) film(rec *sim.Recording) int {
	d.scenes = append(d.scenes, site.SceneOf(rec))
	return len(d.scenes) - 1
}

// command returns a command for the learners, in the deck's language rather than that of their system.
func (d *Deck) command(line string) string {
	return line + " --lang " + d.Language
}
