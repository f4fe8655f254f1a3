package velero

import (
	"slices"
	"time"

	"statefulsim/controller/store"
)

// task is a long operation, which Velero carries out in a goroutine. Here it is a queue of steps.
type task struct {
	steps []step
	added []step    // by the present step
	until time.Time // when the next step is due
}

// step does one thing. It returns how long the task then sleeps.
type step func(api *store.Client) (sleeps time.Duration)

// then adds steps that follow the present one, before all that are already in the queue.
func (t *task) then(steps ...step) { t.added = append(t.added, steps...) }

// do is then for a function that takes no time.
func (t *task) do(f func(api *store.Client)) {
	t.then(func(api *store.Client) time.Duration { f(api); return 0 })
}

// proceed runs all steps that are due. It returns how long the task sleeps, or 0 when it is over.
func (t *task) proceed(api *store.Client) time.Duration {
	for {
		if left := t.until.Sub(api.Now); left > 0 {
			return left
		}
		t.steps, t.added = slices.Concat(t.added, t.steps), nil
		if len(t.steps) == 0 {
			return 0
		}
		next := t.steps[0]
		t.steps = t.steps[1:]
		t.until = api.Now.Add(next(api))
	}
}

// poll checks something now and then periodically until it is done. After the limit it calls late instead.
func (t *task) poll(every, limit time.Duration, check func(api *store.Client) (done bool), late func(api *store.Client)) {
	var end time.Time
	var again step
	again = func(api *store.Client) time.Duration {
		if end.IsZero() {
			end = api.Now.Add(limit)
		}
		switch {
		case check(api):
			return 0
		case !api.Now.Before(end):
			late(api)
			return 0
		}
		t.then(again)
		return min(every, end.Sub(api.Now))
	}
	t.then(again)
}
