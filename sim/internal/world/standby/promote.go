package standby

import (
	"fmt"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/database/replicated"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// other returns the set that a step names by its name, its cluster or both. Without a name it is the one in charge, or
// else the only other one.
func (s *side) other(name, key string) (*side, error) {
	others := record.Only(s.db.sides, func(other *side) bool { return other != s })
	found := record.Only(others, func(other *side) bool {
		return name == "" && (!s.replaced() || !other.replaced()) ||
			name != "" && slices.Contains([]string{other.Set, other.key().Name, other.name(), other.Cluster,
				other.String()}, name)
	})
	if len(found) == 1 {
		return found[0], nil
	}
	var names []string
	for _, other := range others {
		names = append(names, other.String())
	}
	return nil, fmt.Errorf("it is not clear which set %s is to follow: set %s to %s", s, key, words.OneOf(names))
}

// meant ends the error of a step that may lack its key in: it names a set in another cluster that follows, or that does
// not.
func (s *side) meant(follows bool) string {
	for _, other := range s.db.sides {
		if other.Cluster != s.Cluster && other.stance().Follows() == follows {
			return fmt.Sprintf(". If you mean %s, give the step in: %s", other, other.Cluster)
		}
	}
	return ""
}

// demote follows CloudNativePG's distributed topology (docs/src/replica_cluster.md): the old primary stops its writes,
// and shows a token.
func (s *side) demote(a scenarios.Demote) ([]task, error) {
	successor, err := s.other(a.Successor, "successor")
	switch {
	case err != nil:
		return nil, err
	case s.stance().Follows():
		return nil, fmt.Errorf("%s takes no writes: it follows %s already%s", s, s.stance().Source, s.meant(false))
	case s.replaced() || !successor.stance().Follows():
		return nil, fmt.Errorf("%s and %s both take writes, so neither can catch up: make one of them "+
			"follow, with clone: true", s, successor)
	case a.NoWait:
		return s.stopWrites(successor), nil
	}
	return append(s.stopWrites(successor), successor.catchUp(s)), nil
}

func (s *side) stopWrites(successor *side) []task {
	return []task{
		s.turn(func() replicated.Stance { return replicated.Stance{Source: successor.Side} }, func() {
			seq := s.tell(trace.ReasonDemoted, "is told to stop taking writes, and to follow "+successor.String())
			s.db.begin(s, successor, seq)
		}),
		s.withHead(func(head *replicated.Instance) error {
			s.token = new(head.Standing().Position)
			return nil
		}),
	}
}

// turn gives the set another stance, and calls then.
func (s *side) turn(to func() replicated.Stance, then func()) task {
	return func() error {
		var after uint64
		if head := s.head(); head != nil {
			after = head.Standing().Timeline
		}
		if err := s.in.cluster.Replicated().Turn(s.key(), to(), after); err != nil {
			return notYet(s.String() + " cannot be told: " + err.Error())
		}
		then()
		return nil
	}
}

// withHead waits until the set has a primary or a head that knows its stance.
func (s *side) withHead(do func(head *replicated.Instance) error) task {
	return func() error {
		if head := s.head(); head != nil {
			return do(head)
		}
		return notYet("no instance of " + s.String() + " has taken up its role")
	}
}

// catchUp waits until the set has replayed the log of a demoted one.
func (s *side) catchUp(demoted *side) task {
	return s.withHead(func(head *replicated.Instance) error {
		switch standing := head.Standing(); {
		case demoted.token == nil:
			return notYet(demoted.String() + " has shown no token")
		case head.Has(*demoted.token):
			return nil
		case standing.Link == trace.ReasonDiverged:
			return notYet(s.String() + " cannot follow " + demoted.String() + ", since their logs have diverged")
		}
		return notYet(s.String() + " still lacks " + words.Count(len(s.lag()), "acknowledged write") + " of " +
			demoted.String())
	})
}

func (s *side) promote(a scenarios.Promote) ([]task, error) {
	old := s.db.inCharge
	switch {
	case !s.stance().Follows():
		return nil, fmt.Errorf("%s follows no set, so there is nothing to promote%s", s, s.meant(true))
	case old == s:
		return s.takeWrites(record.Undone), nil
	case !old.stance().Follows() && !a.Force:
		return nil, fmt.Errorf("%s was not demoted, and may still take writes: demote it first, or add force: true",
			old)
	case !old.stance().Follows():
		return s.takeWrites(record.ByForce), nil
	case a.Force || !a.Token:
		return s.takeWrites(record.WithoutToken), nil
	}
	return append([]task{s.catchUp(old)}, s.takeWrites(record.WithToken)...), nil
}

// promotions words how a set is put in charge.
var promotions = map[string]string{
	record.WithToken: "is promoted with the token", record.WithoutToken: "is promoted without the token",
	record.ByForce: "is promoted by force", record.Undone: "is told to take writes again",
}

func (s *side) takeWrites(how string) []task {
	return []task{
		s.withHead(func(head *replicated.Instance) error {
			if !head.Standing().HasData {
				return notYet(s.String() + " has no full copy yet")
			}
			return nil
		}),
		s.turn(func() replicated.Stance { return replicated.Stance{} },
			func() { s.db.putInCharge(s, how, s.tell(trace.ReasonInCharge, promotions[how])) }),
		s.withHead(func(*replicated.Instance) error { return nil }),
	}
}

func (s *side) follow(a scenarios.Follow) ([]task, error) {
	source, err := s.other(a.Source, "source")
	switch {
	case err != nil:
		return nil, err
	case !s.replaced() && source.stance().Follows():
		return nil, fmt.Errorf("%s is in charge, and %s takes no writes: use demote and promote to move them",
			s, source)
	}
	stance := func() replicated.Stance {
		if a.Clone {
			return replicated.Stance{Source: source.Side, Clones: s.in.cluster.Now()}
		}
		return replicated.Stance{Source: source.Side}
	}
	return []task{s.turn(stance, func() {
		if !s.replaced() {
			s.db.putInCharge(source, record.ByChoice, s.in.cluster.Cause)
		}
	}), s.withHead(s.follows)}, nil
}

// follows reports whether the head gets the writes of its source.
func (s *side) follows(head *replicated.Instance) error {
	switch standing := head.Standing(); standing.Link {
	case trace.ReasonFollowing:
		return nil
	case trace.ReasonDiverged:
		return fmt.Errorf("%s has writes that %s lacks, so it has to be cloned anew: add clone: true",
			s, standing.Source)
	default:
		return notYet(s.String() + " does not get the writes of " + standing.Source.String())
	}
}
