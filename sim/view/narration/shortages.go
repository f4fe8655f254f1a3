package narration

import (
	"maps"
	"slices"
	"time"

	"statefulsim/sim/record"
)

// shortage is a period in which some parts of a database were at least as badly off as health says.
type shortage struct {
	absence
	health record.Health
	levels []level // at least one
}

// level says how many parts are short from an instant on.
type level struct {
	at        time.Duration
	seq       int
	parts, of int
}

// at returns the level at an instant, which has no parts outside the shortage.
func (s *shortage) at(instant time.Duration) (found level) {
	for _, l := range s.levels {
		if l.at <= instant && instant <= s.until {
			found = l
		}
	}
	return found
}

func (s *shortage) worst() level {
	return slices.MaxFunc(s.levels, func(a, b level) int { return a.parts - b.parts })
}

func (s *shortage) tone() Tone {
	if s.health > record.Degraded && s.until-s.from >= tolerable {
		return Bad
	}
	return Warn
}

// settle keeps the level that the shortage has once the members have noticed its cause, and of the later ones those that last.
func (s *shortage) settle() {
	noticed := s.from + min(3*noticeable, (s.until-s.from)/2)
	kept := []level{s.at(noticed)}
	for i, l := range s.levels {
		until := s.until
		if i+1 < len(s.levels) {
			until = s.levels[i+1].at
		}
		if l.at > noticed && until-l.at >= tolerable && l.parts != kept[len(kept)-1].parts {
			kept = append(kept, l)
		}
	}
	s.levels = kept
}

// findShortages follows the parts of all databases from the time when they first all take writes. It leaves out brief shortages.
func (t *teller) findShortages() (all []*shortage) {
	type key struct {
		database string
		health   record.Health
	}
	open, up := map[key]*shortage{}, map[string]bool{}
	for f, surveys := range t.surveys {
		for _, database := range slices.Sorted(maps.Keys(surveys)) {
			counts := atLeast(surveys[database])
			whole, serves := counts[record.Intact] > 0 && counts[record.Degraded] == 0, counts[record.Intact] > counts[record.Unwritable]
			if up[database] = up[database] || whole || serves && t.begun(f.At); !up[database] {
				continue
			}
			for health := record.Degraded; health <= record.Offline; health++ {
				k, now := key{database, health}, level{f.At, f.Seq, counts[health], counts[record.Intact]}
				switch s := open[k]; {
				case s == nil && now.parts > 0:
					open[k] = &shortage{absence{database, f.At, t.Rec.Virtual, true}, health, []level{now}}
					all = append(all, open[k])
				case s != nil && now.parts == 0:
					s.until, s.open = f.At, false
					delete(open, k)
				case s != nil && now.parts != s.levels[len(s.levels)-1].parts:
					s.levels = append(s.levels, now)
				}
			}
		}
	}
	for _, s := range all {
		s.settle()
	}
	return slices.DeleteFunc(all, func(s *shortage) bool {
		allOffline := s.health == record.Offline && s.worst().parts == s.worst().of
		return s.brief() && !(allOffline && t.authorSpeaksDuring(s))
	})
}

// brief reports whether a shortage is too short to be told for its own sake.
func (s *shortage) brief() bool {
	if s.health == record.Degraded {
		return s.until-s.from < tolerable
	}
	return s.until-s.from < 2*noticeable
}

// authorSpeaksDuring reports whether a moment of the scenario's author falls into a shortage. A sentence stays below
// the picture until the next one, so the end of that shortage must be told, however brief it was.
func (t *teller) authorSpeaksDuring(s *shortage) bool {
	for _, own := range t.Rec.Scenario.Moments {
		if noted := &t.Rec.Notes[own.Note]; noted.Holds && s.from <= noted.At && noted.At < s.until {
			return true
		}
	}
	return false
}

// atLeast counts, for each health, the parts that are at least so badly off.
func atLeast(parts []record.PartHealth) (counts [record.Offline + 1]int) {
	for i := range parts {
		for health := record.Intact; health <= parts[i].Health; health++ {
			counts[health]++
		}
	}
	return counts
}

// surveys yields the parts of each database, for every frame in which they may have changed.
func (t *teller) surveys(yield func(*record.Frame, map[string][]record.PartHealth) bool) {
	last := map[string]record.MemberState{} // by pod
	var before []record.MemberState
	for i := range t.Rec.Frames {
		f := &t.Rec.Frames[i]
		if i > 0 && f.SamePeers(&t.Rec.Frames[i-1]) || slices.EqualFunc(before, f.Members, func(a, b record.MemberState) bool { return a.SameStanding(&b) }) {
			continue
		}
		before = f.Members
		running, ended := map[string][]record.MemberState{}, map[string][]record.MemberState{}
		for _, m := range f.Members {
			if t.runs(m.Set).Is().Divides {
				running[t.databaseOf(m.Set)] = append(running[t.databaseOf(m.Set)], m)
				if len(m.Parts) > 0 {
					last[m.Pod] = m
				}
			}
		}
		for _, pod := range slices.Sorted(maps.Keys(last)) {
			ended[t.databaseOf(last[pod].Set)] = append(ended[t.databaseOf(last[pod].Set)], last[pod])
		}
		surveys := map[string][]record.PartHealth{}
		for database := range ended {
			surveys[database] = record.Survey(running[database], ended[database])
		}
		if len(surveys) > 0 && !yield(f, surveys) {
			return
		}
	}
}
