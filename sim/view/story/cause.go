package story

import (
	"slices"

	"statefulsim/sim/record"
)

// Event returns the event with a number, or nil.
func (s *Story) Event(seq int) *record.Event { return s.Rec.Event(seq) }

// Chain returns an event and everything that led to it, the first cause first.
func (s *Story) Chain(seq int) (chain []*record.Event) {
	for e := s.Event(seq); e != nil; e = s.Event(e.Cause) {
		chain = append(chain, e)
	}
	slices.Reverse(chain)
	return chain
}

// Effects returns the direct effects of an event, in order.
func (s *Story) Effects(seq int) (effects []*record.Event) {
	if s.Event(seq) == nil {
		return nil
	}
	for i := s.effects.first[s.Rec.Place(seq)]; i > 0; i = s.effects.next[i] {
		effects = append(effects, &s.Rec.Events[i])
	}
	return effects
}

// effects indexes events by their causes. For a million events the two lists take eight megabytes, and a millisecond or two to build.
type effects struct {
	first []int32 // by index of an event: the index of its first effect; 0 if there is none
	next  []int32 // by index of an event: the index of the next event with the same cause
}

func effectsOf(rec *record.Recording) effects {
	x := effects{make([]int32, len(rec.Events)), make([]int32, len(rec.Events))}
	for i := range slices.Backward(rec.Events) {
		if cause := rec.Events[i].Cause; rec.Event(cause) != nil {
			at := rec.Place(cause)
			x.next[i], x.first[at] = x.first[at], int32(i)
		}
	}
	return x
}
