package search

import (
	"net/http"
	"slices"
	"time"

	"statefulsim/controller/store"
	"statefulsim/sim/serve"
)

// restart kills the operator if it runs, and starts it. With a past, its caches begin there.
func (r *run) restart(past *serve.Past) error {
	if r.tap != nil {
		r.tap.Cut.Store(true)
		r.Kill()
	}
	tap := &serve.Tap{}
	tap.Wrote = func(w serve.Write) serve.Fate { return r.wrote(tap, w) }
	tap.Old.Store(past)
	r.mu.Lock()
	leases := r.leases
	r.tap, r.leases = tap, nil
	r.mu.Unlock()
	for _, key := range leases { // they would expire, and waiting for that costs real time under sim serve
		_ = r.send(http.MethodDelete, key.Kind.GroupVersionKind(), key.Namespace, key.Name, "", nil) // one that is gone is not in the way
	}
	if r.fresh != nil && !r.fresh.shown {
		tap.Old.Store(&serve.Past{View: store.New().View(), Revision: r.Live.Served("").StoredRevision, Uncached: true})
	}
	return r.Start(tap)
}

// fire notes a disturbance as done, and reports whether it was planned and not done before.
func (r *run) fire(d Disturbance) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.fireLocked(d)
}

func (r *run) fireLocked(d Disturbance) bool {
	due := slices.Contains(r.plan, d) && !slices.Contains(r.fired, d)
	if due {
		r.fired = append(r.fired, d)
	}
	return due
}

// mostQuickWrites is how many writes to one object take no time in a step. An operator that wakes itself with each would keep time from passing.
const mostQuickWrites = 50

// wrote is called on the goroutine of the operator's request.
func (r *run) wrote(tap *serve.Tap, w serve.Write) (fate serve.Fate) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.noteObjection(w)
	switch kind := w.Key.Kind.String(); {
	case kind == "Event":
		return fate
	case kind == "Lease":
		if w.Changed && !slices.Contains(r.leases, w.Key) {
			r.leases = append(r.leases, w.Key)
		}
		return fate
	case !w.Changed:
		return fate
	}
	if !slices.Contains(r.written, w.Key.Kind) {
		r.written = append(r.written, w.Key.Kind)
	}
	name := Write{Verb: w.Verb, Subresource: w.Subresource, Object: w.Key}
	if w.New != nil {
		name.Object = keyOf(w.New)
	} else if w.Old != nil {
		name.Object = keyOf(w.Old)
	}
	if (w.Verb == "delete" || w.Verb == "deletecollection") && !slices.Contains(r.deletes, name.Object) {
		r.deletes = append(r.deletes, name.Object)
	}
	r.counts[name]++
	if name.Nth = r.counts[name]; name.Nth > mostQuickWrites {
		fate.Delay = 100 * time.Millisecond
	} else if name.Nth <= mostRepeats {
		r.writes = append(r.writes, name)
		if _, ended := r.past[Moment{Step: r.step}]; !ended {
			r.past[Moment{r.step, name}] = w.Before
		}
	}
	fate.Fails = r.fireLocked(Disturbance{Kind: Error, Step: r.step, Write: name})
	if r.fireLocked(Disturbance{Kind: Crash, Step: r.step, Write: name}) {
		tap.Cut.Store(true)
	} else if r.fireLocked(Disturbance{Kind: Unseen, Step: r.step, Write: name}) {
		tap.Blind.Store(true)
	}
	return fate
}
