package cure

import (
	"slices"
	"time"

	"statefulsim/sim"
	"statefulsim/sim/why"
	"statefulsim/sim/why/internal/stuck"
)

// repairedGoal is that a repair has brought the member in a pod up to date, and that clients read no old values from then on. That they read none
// for a while is not enough: they may have asked for other rows.
func (s *origin) repairedGoal(name string) goal {
	return goal{name: name, words: "is up to date", still: "still lacks data", member: true,
		holds: func(now *sim.Frame) bool {
			m := why.MemberIn(now, name)
			return now.At >= s.At+aftermath-steady && m != nil && m.Owes == ""
		},
		when: func(rec *sim.Recording) time.Duration {
			at := slices.IndexFunc(rec.Events, func(e sim.Event) bool { return e.At > s.At && e.Name == name && why.Repaired(&e) })
			if at < 0 || why.ReadsOld(rec, name, rec.Events[at].At) {
				return never
			}
			return rec.Events[at].At
		}}
}

// memberGoal adds to the goal of a pod that its member serves: the pod may be Ready without that.
func memberGoal(g goal) goal {
	ready := g.holds
	g.words, g.still, g.member, g.ready = "serves", "still does not serve", true, false
	g.holds = func(now *sim.Frame) bool {
		m := why.MemberIn(now, g.name)
		return g.gone(now) || ready(now) && m != nil && m.Trouble == nil
	}
	return g
}

// partsGoal is that all parts of a database take writes, or have all their copies.
func (s *origin) partsGoal(parts stuck.PartsGoal) goal {
	is, still := "takes writes on every "+parts.Word, "still has "+parts.Word+"s that take no writes"
	if parts.Intact {
		is, still = "has all its copies in sync", "still lacks copies"
	}
	last, reached := sim.Frame{}, false // it is asked after each step, and few steps change a member
	return goal{name: parts.Database, words: is, still: still, member: true, holds: func(now *sim.Frame) bool {
		if !now.SamePeers(&last) {
			last, reached = *now, parts.Reached(s.Rec.Scenario, now)
		}
		return reached
	}}
}
