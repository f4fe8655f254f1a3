package galera

import (
	"cmp"
	"slices"

	"statefulsim/sim/internal/database/mysqld"
)

// exchange is what a member brings into a new view.
type exchange struct {
	node
	Round   stamp
	Number  uint64 // of its view
	Origin  stamp  // of its view if that is Primary, or else 0
	Forces  bool
	State   grastate
	Applied mysqld.Position
	Views   []view
	Left    []node
	Queue   queue
}

// decide returns the next view for members with these answers, or nil if they are Primary in different clusters.
func decide(v view, answers []*exchange, bug string) *install {
	var origin stamp
	forced := false
	for _, e := range answers {
		if e.Origin != 0 && origin != 0 && e.Origin != origin {
			return nil
		}
		origin, forced, v.Number = max(origin, e.Origin), forced || e.Forces, max(v.Number, e.Number+1)
		for _, old := range e.Views {
			v.Number = max(v.Number, old.Number+1)
		}
	}
	before := viewsThatCount(answers, origin)
	if len(before) > 0 && (hasQuorum(before, answers) || allAreBack(before, v) || bug == bugNoQuorum && origin != 0) {
		last := before[len(before)-1]
		next := &install{View: v, Primary: true, Before: before}
		next.View.Cluster, next.View.Origin = last.Cluster, last.Origin
		if next.takeOver(insiders(answers, before), last.Cluster, before[0].ID) {
			return next
		}
	}
	if forced {
		return force(v, answers)
	}
	return &install{View: v}
}

// viewsThatCount returns the last Primary view that has worked, and the later ones: any of those may have worked for members that are not here.
func viewsThatCount(answers []*exchange, origin stamp) (all []view) {
	for _, e := range answers {
		all = append(all, e.Views...)
	}
	if len(all) == 0 {
		return nil
	}
	slices.SortStableFunc(all, func(a, b view) int { return cmp.Compare(a.ID, b.ID) })
	origin = cmp.Or(origin, all[len(all)-1].Origin)
	all = slices.DeleteFunc(all, func(v view) bool { return v.Origin != origin })
	for i, v := range slices.Backward(all) {
		if v.Worked {
			all = all[i:]
			break
		}
	}
	return slices.CompactFunc(all, func(a, b view) bool { return a.ID == b.ID })
}

// hasQuorum counts the members that are still Primary, and half of each that left in order (gcomm/src/pc_proto.cpp, have_quorum). A member
// that has restarted does not count.
func hasQuorum(before []view, answers []*exchange) bool {
	for _, v := range before {
		halves := 0
		for _, m := range v.Members {
			switch {
			case slices.ContainsFunc(answers, func(e *exchange) bool { return e.node == m && e.Origin != 0 }):
				halves += 2
			case slices.ContainsFunc(answers, func(e *exchange) bool { return slices.Contains(e.Left, m) }):
				halves++
			}
		}
		if halves <= len(v.Members) {
			return false
		}
	}
	return true
}

// allAreBack is how a component becomes Primary again without a quorum: after a partition, and with pc.recovery after a crash
// (gcomm/src/pc_proto.cpp, is_prim and deliver_view).
func allAreBack(before []view, next view) bool {
	return !slices.ContainsFunc(before, func(v view) bool {
		return slices.ContainsFunc(v.Members, func(m node) bool { return !next.has(m) })
	})
}

// insiders returns the members that have installed one of the views. The others are joiners, whose state does not count.
func insiders(answers []*exchange, views []view) []*exchange {
	return slices.DeleteFunc(slices.Clone(answers), func(e *exchange) bool {
		return !slices.ContainsFunc(e.Views, func(own view) bool { return own.Origin == views[0].Origin && own.ID >= views[0].ID })
	})
}

// takeOver finds the most advanced member, and the writes after its position that anybody has received in the latest view. It reports
// whether the two fit: if they do not, no member has the complete state.
func (m *install) takeOver(answers []*exchange, cluster, since stamp) (complete bool) {
	var latest queue
	for _, e := range answers {
		if e.State.Cluster == cluster && e.Applied.Count >= m.Queue.After.Count {
			m.Source, m.Queue.After = e.Name, e.Applied
		}
		if q := e.Queue; q.View >= since && cmp.Or(cmp.Compare(q.View, latest.View), q.end().Count-latest.end().Count) > 0 {
			latest = q
		}
	}
	if m.Source == "" || latest.After.Count > m.Queue.After.Count {
		return false
	}
	m.Queue.Writes = latest.from(m.Queue.After.Count)
	return true
}

// force makes a component Primary with the state of its most advanced member. Without any state that begins a new cluster.
func force(v view, answers []*exchange) *install {
	best := slices.MaxFunc(answers, func(a, b *exchange) int {
		return cmp.Or(cmp.Compare(a.State.Origin, b.State.Origin), a.Applied.Count-b.Applied.Count)
	})
	v.Cluster, v.Origin = cmp.Or(best.State.Cluster, v.ID), v.ID
	next := &install{View: v, Primary: true}
	next.takeOver(answers, best.State.Cluster, best.State.Origin)
	return next
}
