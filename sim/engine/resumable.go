package engine

import (
	"context"
	"errors"
	"math/rand"
)

// Resumable is a bubble that can pause. While it pauses, the process has its usual settings and can run other bubbles.
type Resumable struct {
	seed uint64
	f    func()

	// These channels are made outside the bubble, so its time stands still while it waits for them.
	stopped chan error
	resumed chan struct{}

	chance *chance     // nil before the first run
	draws  int         // how many numbers the bubble has taken from the global source of math/rand
	twin   rand.Source // has the same seed, and is one number ahead
	next   int64       // that number
}

// NewResumable returns a bubble that will call f. It must be called outside any bubble.
func NewResumable(seed uint64, f func()) *Resumable {
	return &Resumable{seed: seed, f: f, stopped: make(chan error, 1), resumed: make(chan struct{})}
}

// Run runs the bubble until f pauses or returns. Its errors are those of Bubble. It may be called again only after a pause.
func (r *Resumable) Run(ctx context.Context) error {
	return exclusively(r.seed, r.draws, func() error {
		if r.chance == nil {
			go r.begin()
		} else {
			r.resumed <- struct{}{}
		}
		return watch(ctx, r.stopped)
	})
}

var errRace = errors.New("the race detector found a data race during the simulation")

func (r *Resumable) begin() {
	r.chance = newChance(r.seed)
	dealt = r.chance
	err := errRace // after a data race, package testing ends this goroutine before inside returns
	defer func() {
		r.chance.end()
		r.stopped <- err
	}()
	err = inside(r.f)
}

// Pause makes Run return, and waits until Run is called again. Only f may call it, after the bubble has settled.
// The bubble must not have called Reserve.
func (r *Resumable) Pause() {
	r.countDraws()
	r.chance.end()
	r.stopped <- nil
	<-r.resumed
	dealt = r.chance
	r.chance.resume()
}

// countDraws finds the position of the global source, which offers no way to save its state.
func (r *Resumable) countDraws() {
	if r.twin == nil {
		r.twin = rand.NewSource(int64(mix(r.seed)))
		r.next = r.twin.Int63()
	}
	for next := rand.Int63(); r.next != next; r.draws++ {
		r.next = r.twin.Int63()
	}
}
