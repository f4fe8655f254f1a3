package search

import (
	"slices"

	"statefulsim/controller/store"
)

// Kind is a kind of disturbance.
type Kind string

// The kinds of disturbances.
const (
	Undisturbed Kind = "rest"   // none: the operator never comes to rest anyway
	Crash       Kind = "crash"  // it is killed after a write
	Error       Kind = "error"  // a write takes effect, and returns an error
	Stale       Kind = "stale"  // it starts again on an old cache
	Unseen      Kind = "unseen" // it is away until the next step has been made
	Change      Kind = "change" // a field of its resource is changed, and changed back
)

// Kinds are those that a search tries, in order.
var Kinds = []Kind{Crash, Error, Stale, Unseen, Change}

// Write names one of the operator's writes in a step, in all runs alike.
type Write struct {
	Verb, Subresource string
	Object            store.Key
	Nth               int // among those that are the same otherwise, from 1
}

// Moment is just before a write. With no write it is the end of the step.
type Moment struct {
	Step  int
	Write Write
}

// Disturbance is one thing that is done to the operator.
type Disturbance struct {
	Kind       Kind
	Step       int    // during which, or for Stale and Change after which
	Write      Write  // after which; Unseen may have none, and then begins before the step
	Age        Moment // of a Stale cache
	OnlyCustom bool   // only the cache of custom resources is Stale
	Drawn      *Drawn // the Change
}

// mostRepeats is how many writes of one verb to one object are disturbed in a step. Later ones mostly report progress in a status.
const mostRepeats = 4

// candidates returns the disturbances of a kind for an undisturbed run, in the order of the steps.
func (s *searcher) candidates(kind Kind, usual *trace) (all []Disturbance) {
	if kind == Change {
		return s.changes(usual)
	}
	for step, e := range usual.steps {
		switch kind {
		case Crash, Error:
			for _, w := range e.writes {
				all = append(all, Disturbance{Kind: kind, Step: step, Write: w})
			}
		case Stale:
			all = append(all, ages(usual, step)...)
		case Unseen:
			if step == 0 || step == len(usual.steps)-1 {
				continue
			}
			all = append(all, Disturbance{Kind: kind, Step: step})
			for _, w := range e.writes { // it begins to act, and misses what the pods do then
				if w.Object.Kind == store.StatefulSet && w.Verb != "create" && !s.causes[culprit(step, w)] {
					all = append(all, Disturbance{Kind: kind, Step: step, Write: w})
				}
			}
		}
	}
	return all
}

// batches divides old caches by their step, the last first: it has the most past, and so most of the deletions. Other kinds stay together.
func batches(all []Disturbance) (parts [][]Disturbance) {
	for len(all) > 0 && all[0].Kind == Stale {
		first := slices.IndexFunc(all, func(d Disturbance) bool { return d.Step == all[len(all)-1].Step })
		parts, all = append(parts, all[first:]), all[:first]
	}
	return append(parts, all)
}

// ages returns the old caches to try after a step: before each write of that step and the one before, and at the beginning and the end of earlier ones.
func ages(usual *trace, step int) (all []Disturbance) {
	add := func(age Moment, alsoAlone bool) {
		if all = append(all, Disturbance{Kind: Stale, Step: step, Age: age}); alsoAlone {
			all = append(all, Disturbance{Kind: Stale, Step: step, Age: age, OnlyCustom: true})
		}
	}
	for then, e := range usual.steps[:step+1] {
		for i, w := range e.writes {
			if i == 0 || then >= step-1 {
				add(Moment{then, w}, i == 0 && then < step)
			}
		}
		if then < step && len(e.writes) > 0 {
			add(Moment{Step: then}, true)
		}
	}
	return all
}
