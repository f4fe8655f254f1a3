package search

import (
	"errors"

	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
)

// staleFor is how long a cache stays old: enough for a controller to start and to reconcile.
const staleFor = 2 * poll

// playStale starts the operator again on an old cache, which then catches up.
func (r *run) playStale(d Disturbance) error {
	r.mu.Lock()
	past, known := r.past[d.Age]
	r.mu.Unlock()
	if r.fire(d); !known {
		r.obstacles[d] = NotRepeated
		return nil
	}
	past.OnlyCustom = d.OnlyCustom
	before := r.view()
	r.cached = cachedIn(past.View, before)
	if err := errors.Join(r.restart(&past), r.Pass(staleFor)); err != nil {
		return err
	}
	r.tap.Old.Store(nil)
	r.read(map[move]int{}) // what it repeats while its cache is old ends with that
	if err := r.rest(); err != nil {
		return err
	}
	return r.judge(r.usual.steps[d.Step].state, func(found []Symptom) []Symptom {
		// What it makes and loses again meanwhile held no data.
		return append(r.deletions(func(uid types.UID, key store.Key) bool {
			had, existed := before.Object(key)
			return existed && had.GetUID() == uid
		}), found...)
	})
}

// cached is what an old cache shows of the operator's resources. An operator takes another path for each.
type cached int

const (
	olderState  cached = iota // of the present resources
	predecessor               // a resource that has been deleted since
	beingDeleted
)

func cachedIn(old, present *store.View) (shows cached) {
	for _, res := range resources(old) {
		if res.GetDeletionTimestamp() != nil {
			return beingDeleted
		}
		if now, exists := present.Object(store.KeyOf(res.Unstructured)); !exists || now.GetUID() != res.GetUID() {
			shows = predecessor
		}
	}
	return shows
}
