package standby

import (
	"cmp"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/database/replicated"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// side is one StatefulSet of a database that has several.
type side struct {
	lang.Side
	db    *database
	in    *Sets
	token *replicated.Position // where its log ended when it was demoted; nil unless it is
	ledger
}

func (s *side) key() store.Key {
	key, _ := s.in.cluster.SetOfMembers(s.Set)
	return key
}

func (s *side) name() string { return trace.Name(s.key().Namespace, s.key().Name) }

func (s *side) stance() replicated.Stance {
	return s.in.cluster.Replicated().Stance(s.in.cluster.Store.View(), s.key())
}

func (s *side) writers() []*cluster.Process { return s.in.writers.Of(workload.Part{Set: s.key()}) }

// replaced reports whether the set is one of several, and not the one in charge.
func (s *side) replaced() bool { return s != nil && s.db.inCharge != s }

// head returns the running instance that holds the set's Lease and knows of its stance, or nil.
func (s *side) head() *replicated.Instance {
	set, stance := s.key(), s.stance()
	holder := replicated.Holder(s.in.cluster.Store.View(), set)
	for _, p := range s.in.members.Running() {
		if i, is := p.Program.(*replicated.Instance); is && p.Sandbox.Set == set && p.Sandbox.Pod.Name == holder {
			if standing := i.Standing(); standing.Heads && standing.Stance == stance {
				return i
			}
		}
	}
	return nil
}

// best returns the instance whose log is the set's: the primary or the head, or else the most advanced one of those
// that count. It may be nil.
func (s *side) best(counts func(*cluster.Process) bool) (best *replicated.Instance) {
	head := s.head()
	for _, p := range s.in.cluster.Members {
		i, is := p.Program.(*replicated.Instance)
		if !is || s.in.sideOf(p.Sandbox.Set) != s || !counts(p) {
			continue
		}
		switch a := i.Standing(); {
		case !a.HasData:
		case i == head:
			return i
		case best == nil || isAhead(i, best):
			best = i
		}
	}
	return best
}

// isAhead reports whether the log of an instance is more advanced than that of another.
func isAhead(i, other *replicated.Instance) bool {
	a, b := i.Standing(), other.Standing()
	return cmp.Or(cmp.Compare(a.Timeline, b.Timeline), cmp.Compare(a.Entries, b.Entries)) > 0
}

// lacks returns the problem of a set that follows another, or "".
func (s *side) lacks() string {
	switch head := s.head(); {
	case s.db.inCharge == s:
		return "is demoted, and no other set was promoted"
	case head == nil || head.Standing().Link != trace.ReasonFollowing:
		return "does not get the writes of " + s.stance().Source.String()
	}
	return ""
}

// tell records what happens to the set. what is a whole clause.
func (s *side) tell(reason, what string) (seq int) {
	return s.in.cluster.Tell(trace.Event{
		Verb: trace.VerbBecome, Kind: trace.KindSide, Name: s.name(), Reason: reason, Detail: what,
		Level: trace.Headline,
	})
}
