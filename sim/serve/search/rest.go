package search

import (
	"maps"
	"slices"
	"time"

	"statefulsim/controller/store"
)

const (
	poll = 5 * time.Second // how often a run looks at its cluster. A killed operator is away for at most so long

	// An operator does not come to rest if one field has changed at so many looks in one wait, or if anything still changes after so many quiet times.
	mostMoves, mostQuiets = 40, 45
)

// move is a field of one object that has changed.
type move struct {
	object store.Key
	path   string
}

// rest lets time pass until nothing has changed for the quiet time. It starts a killed operator again.
func (r *run) rest() error {
	moves := map[move]int{}
	for quiet, waited := time.Duration(0), time.Duration(0); quiet < r.Quiet; waited += poll {
		if err := r.Pass(poll); err != nil {
			return err
		}
		quiet += poll
		moved := r.read(moves)
		if len(moved) > 0 {
			quiet = 0
		}
		if r.tap.Cut.Load() {
			quiet, waited = 0, 0
			clear(moves)
			if err := r.restart(nil); err != nil {
				return err
			}
		} else if len(moved) > 0 && (waited > mostQuiets*r.Quiet || slices.Max(slices.Collect(maps.Values(moves))) > mostMoves) {
			if err := r.neverRests(moved, moves, waited > mostQuiets*r.Quiet); err != nil {
				return err
			}
			clear(moves)
		}
	}
	return nil
}

// finish lets a step end. An operator in back-off is quiet for minutes and then goes on, and what it shows before that is not its end.
func (r *run) finish() error {
	if err := r.rest(); err != nil || !r.probes && !r.slow[r.step] {
		return err
	}
	early := r.state()
	for waited := time.Duration(0); waited < r.Patience; waited += r.Quiet {
		if err := r.rest(); err != nil {
			return err
		}
	}
	r.slow[r.step] = !r.probes || len(r.differences(early, r.state())) > 0
	return nil
}

// neverRests ends a disturbed run. An undisturbed one goes on without the fields that keep changing, so that one flaw does not hide the others.
func (r *run) neverRests(moved []move, moves map[move]int, late bool) error {
	var found []Symptom
	for _, m := range moved {
		symptom := Symptom{What: Restless, Step: r.step, Object: m.object, Path: m.path}
		if (late || moves[m] > mostMoves/4) && !slices.Contains(found, symptom) {
			found = append(found, symptom)
		}
	}
	if r.usual != nil || r.fresh != nil {
		r.symptoms = found
		return errOver
	}
	for _, symptom := range found {
		r.noise[field{symptom.Object.Kind, symptom.Path}] = true
	}
	r.restless = append(r.restless, found...)
	return nil
}

// precious are the kinds whose loss cannot be made good by creating them again.
var precious = []store.Kind{store.PersistentVolumeClaim, store.StatefulSet, store.Secret}

// read takes in the cluster's changes, counts them in moves, and returns those that matter.
func (r *run) read(moves map[move]int) (moved []move) {
	r.mu.Lock()
	for _, kind := range r.written {
		if !slices.Contains(r.kinds, kind) {
			r.kinds = append(r.kinds, kind)
		}
	}
	r.mu.Unlock()
	changes, kept := r.Live.Changes("", r.revision)
	if !kept {
		changes, _ = r.Live.Changes("", r.Live.Served("").Oldest)
	}
	for _, c := range changes {
		if r.revision = c.Revision; !slices.Contains(r.kinds, c.Kind) {
			continue
		}
		key := keyOf(c.Object())
		if c.Old != nil && c.Old.GetDeletionTimestamp() == nil && (c.New == nil || c.New.GetDeletionTimestamp() != nil) {
			r.gone[c.Old.GetUID()] = key
		}
		for _, d := range r.differ(key, r.shapes.of(c.Old), r.shapes.of(c.New)) {
			if m := (move{key, d.Path}); !slices.Contains(moved, m) { // a burst that ends is one move
				moved = append(moved, m)
				moves[m]++
			}
		}
		delete(r.shapes, c.Old)
	}
	return moved
}
