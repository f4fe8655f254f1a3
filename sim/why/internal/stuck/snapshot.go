// Package stuck is what the rules of all subjects share. A rule reads a Snapshot, and perhaps the Earlier findings. It
// returns each Finding with the Cure values that may end it, and the Goal by which those are judged.
package stuck

import (
	"time"

	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
)

// Snapshot is one instant of a run. It answers the questions that rules of all subjects ask: who owns a pod, whether a
// node reports, which step began a fault. Rules only read it. It caches answers, so it is for one goroutine.
type Snapshot struct {
	*snapshot.Snapshot

	search Search
	cache  map[any]any // see Cached
}

// Search is how the rules are applied to a snapshot.
type Search struct {
	Patience time.Duration                 // how long something may be on its way before it counts as stuck
	FindAt   func(time.Duration) []Finding // applies all rules to another instant; may be nil
}

// At returns the snapshot of an instant, or nil if the recording shows nothing yet.
func (search Search) At(rec *record.Recording, at time.Duration) *Snapshot {
	now := snapshot.At(rec, at)
	if now == nil {
		return nil
	}
	return &Snapshot{Snapshot: now, search: search, cache: map[any]any{}}
}

// At is Search.At for a single question: the snapshot has no patience, and knows no findings of other instants.
func At(rec *record.Recording, at time.Duration) *Snapshot { return Search{}.At(rec, at) }

// Patience is how long something may be on its way before it counts as stuck.
func (s *Snapshot) Patience() time.Duration { return s.search.Patience }

// Impatient reports whether something that began at an instant has lasted long enough to count as stuck.
func (s *Snapshot) Impatient(since time.Duration) bool { return s.At-since >= s.search.Patience }

// FindAt returns what was stuck at another instant of the run.
func (s *Snapshot) FindAt(at time.Duration) []Finding {
	if s.search.FindAt == nil {
		return nil
	}
	return s.search.FindAt(at)
}

// Cached computes a value once for each snapshot and key. As with a context.Context, each caller declares its own type
// of key, so that no rule can read what another one has stored.
func Cached[V any](s *Snapshot, key any, compute func() V) V {
	value, known := s.cache[key].(V)
	if !known {
		value = compute()
		s.cache[key] = value
	}
	return value
}
