package search

import (
	"fmt"
	"maps"
	"slices"
)

// Replays says how reliably a finding comes again.
type Replays struct{ Shown, Tried int }

// String returns words that follow the name of a finding.
func (r Replays) String() string {
	return fmt.Sprintf("came again in %d of %d replays", r.Shown, r.Tried)
}

// A replay plays the run of a finding again, and reports whether that went wrong in the same way.
type replay func() (shown bool, err error)

// count replays a finding so many times. With an error, the result has the replays before it.
func (again replay) count(times int) (Replays, error) {
	var r Replays
	for ; r.Tried < times; r.Tried++ {
		shown, err := again()
		if err != nil {
			return r, err
		}
		if shown {
			r.Shown++
		}
	}
	return r, nil
}

// untilShown replays a finding until the latest stage shows it, but at most so many times.
func (again replay) untilShown(times int) error {
	for range times {
		if shown, err := again(); shown || err != nil {
			return err
		}
	}
	return nil
}

// replayOf returns the replay of a disturbed run that has symptoms.
func (s *searcher) replayOf(found *run) replay {
	cause := func(r *run) string { return r.cause(r.fired[len(r.fired)-1], r.symptoms[0]) }
	return func() (bool, error) {
		r, err := s.try(found.steps, found.fired)
		if err != nil {
			return false, err
		}
		wentWrong := len(r.fired) > 0 && len(r.symptoms) > 0
		return wentWrong && cause(r) == cause(found), nil
	}
}

// replayRestless is the replay of a field that never stops changing. The search has learnt to ignore that field, so
// the run belongs to a copy of the searcher that has not.
func (s *searcher) replayRestless() (bool, error) {
	lead := s.restless[0]
	unaware := *s
	unaware.noise, unaware.restless, unaware.slow = map[field]bool{}, nil, maps.Clone(s.slow)
	err := (&run{searcher: &unaware, steps: s.Steps[:lead.Step+1], probes: true}).play()
	s.Runs = unaware.Runs
	return slices.ContainsFunc(unaware.restless, func(other Symptom) bool {
		return other.Object.Kind == lead.Object.Kind && other.Path == lead.Path
	}), err
}
