package tui

import (
	"context"
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/sim/record"
	"statefulsim/sim/ui/session"
	"statefulsim/tui/internal/film"
)

// Film films a run from just before its first fault to its outcome, and stays on each moment for long enough to read it. It needs no terminal, and
// does not wait in real time.
func Film(rec *record.Recording) *film.Film {
	const width, height = 110, 34
	r := &recorder{newModel(context.Background(), Options{}), &film.Film{Width: width, Height: height, Title: rec.Scenario.Title}}
	r.session = session.New(rec.Scenario)
	r.view.memo = &memo{}
	r.begin(indexStory(rec))
	r.note, r.player.on = note{}, true
	r.Update(tea.WindowSizeMsg{Width: width, Height: height})
	r.show(2 * second)
	for next, ok := r.nextMoment(false); ok && next.At < r.story.end(); next, ok = r.nextMoment(false) {
		if e := r.story.world.Rec.Event(next.Seq); e != nil {
			r.showCluster(e.Cluster)
		}
		r.playTo(next.At, reading(r.story.told.Current(next.At)))
	}
	r.playTo(r.story.end(), 5*second)
	return r.film
}

// recorder runs the program without a terminal.
type recorder struct {
	*model
	film *film.Film
}

// playTo moves to an instant in a few frames, and stays there.
func (r *recorder) playTo(at, stay time.Duration) {
	const frames, frameTime = 4, 150 * time.Millisecond
	from := r.view.at
	for i := time.Duration(1); i < frames; i++ {
		r.goTo(from + (at-from)*i/frames)
		r.show(frameTime)
	}
	r.goTo(at)
	r.show(stay)
}

// show adds a frame. If the screen has not changed, it extends the last frame instead.
func (r *recorder) show(length time.Duration) {
	screen, frames := r.View().Content, r.film.Frames
	if n := len(frames); n > 0 && frames[n-1].Screen == screen {
		frames[n-1].For += length
		return
	}
	r.film.Frames = append(frames, film.Frame{Screen: screen, For: length})
}
