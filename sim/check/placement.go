package check

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
)

// placementIsOpen reports whether a run is the one of its drill with which other placements are tried.
func (b *Suite) placementIsOpen(r *run) bool {
	ofZone := r.is("zone-outage", "zone-cut") && !b.base.OneZone
	hasChoice := ofZone || r.is("node-lost") && !b.base.OneNode
	if !hasChoice || mostCrowded(r.drill.runs(b)).what != r.what {
		return false
	}
	return slices.ContainsFunc(eachSet(b), func(t target) bool {
		outlastsFault := ofZone && !rules.ProcessOf(t.set.Runs).MayLose() // the zone comes back
		return b.isReplicated(t.set) && !outlastsFault && b.isPlacedByChance(t.set, r.domain())
	})
}

// isPlacedByChance reports whether the scheduler draws which members of a database share a place. It spreads the pods of
// one StatefulSet by default, unless they have constraints of their own (systemDefaultConstraints in
// pkg/scheduler/framework/plugins/podtopologyspread/plugin.go).
func (b *Suite) isPlacedByChance(s *rules.Set, d domain) bool {
	own := s.Spec.Template.Spec.TopologySpreadConstraints
	isSpread := len(own) == 0 || slices.ContainsFunc(own, func(c corev1.TopologySpreadConstraint) bool {
		return c.TopologyKey == d.label || c.TopologyKey == zones.label
	})
	shardsShare := slices.ContainsFunc(b.layouts, func(l layout) bool { return len(l.places(d)) < len(l.holders) })
	return s.TiedTo() == "" && (!isSpread || shardsShare || len(b.base.Ensemble(s)) > 1)
}

// domain returns the kind of place that a run hits, if it hits a place.
func (r *run) domain() domain {
	if r.is("zone-outage", "zone-cut") {
		return zones
	}
	return nodes
}

// crowding is what a place has that should not fail together.
type crowding struct {
	stranded int // sharded databases that have too few replicas of some shard without it
	outvoted int // sharded databases that have no majority without it
	members  int // of one database
}

func mostCrowded(runs []run) run {
	return slices.MaxFunc(runs, func(one, other run) int {
		a, b := one.crowding(), other.crowding()
		return cmp.Or(a.stranded-b.stranded, a.outvoted-b.outvoted, a.members-b.members)
	})
}

// crowding describes the place that a run hits.
func (r *run) crowding() (c crowding) {
	if len(r.in.layouts) == 0 {
		for _, t := range eachSet(r.in) {
			database := r.in.base.Ensemble(t.set)
			isStranger := func(pod string) bool { return !slices.Contains(database, r.in.base.setOf("Pod "+pod)) }
			c.members = max(c.members, len(slices.DeleteFunc(slices.Clone(r.pods), isStranger)))
		}
	}
	for i := range r.in.layouts {
		l := &r.in.layouts[i]
		here := l.in(r.domain(), r.what)
		c.members = max(c.members, len(here))
		if l.outvoted(here) {
			c.outvoted++
		}
		if l.stranded(here) > 0 {
			c.stranded++
		}
	}
	return c
}

// heedLuck notes what a run of a sharded database shows of luck, even where every repetition has the same verdict. A
// real cluster has full and missing nodes, so it can place pods in ways that the simulated scheduler never does.
func (b *Suite) heedLuck(r *run, result *Result, rec *sim.Recording) {
	for i := range b.layouts {
		l := &b.layouts[i]
		switch r.drill.ID {
		case "node-lost", "zone-outage":
			result.note(b.placement(l, r.domain())...)
		case "node-upgrade":
			result.note(detained(rec, r.at)...)
		}
		l.explainOutage(r, result)
		if shards, lag := b.exposed(r, l); len(shards) > 0 && result.Survived() {
			result.Exposed = lag.Says
		}
	}
}

// explainOutage gives the reason of an outage that lasted as long as the fault of a zone, if that zone has pods that must not fail together.
func (l *layout) explainOutage(r *run, result *Result) {
	seconds, _ := result.down()
	unexplained := result.Verdict == Yes && result.Reason == "" && seconds >= r.length.Seconds()-chance
	ofZone := r.drill.ID == "zone-outage" || r.drill.ID == "zone-cut"
	here := l.in(zones, r.what)
	together := l.stopped(here) > 0 && !slices.ContainsFunc(here, func(pod string) bool { return l.stopped([]string{pod}) > 0 })
	if unexplained && ofZone && together {
		result.Pods, result.Reason = here, l.shared(here, r.what)
	}
}

// shared says what it means that some pods run in one place.
func (l *layout) shared(pods []string, at string) string {
	return fmt.Sprintf("%s share %s here, and its loss %s", words.And(pods), at, l.effect(pods))
}

// placement says that the scheduler decides what the loss of a node or zone costs; nil if it does not.
func (b *Suite) placement(l *layout, d domain) (says []Clause) {
	if !l.choice[d.label] || slices.ContainsFunc(l.pods(), func(pod string) bool { return l.stopped([]string{pod}) > 0 }) {
		return nil
	}
	aware := d.word == zones.word && b.base.KnowsZones(l.head) // that spreads the copies, but not those that elect
	strands := func(gone []string) bool { return !aware && l.stranded(gone) > 0 }
	outvotes := func(gone []string) bool { return len(l.electors) > 2 && l.outvoted(gone) } // fewer can spare none, wherever they run
	worst, _ := l.worst(d)
	for _, at := range append([]string{worst}, l.places(d)...) {
		if here := l.in(d, at); strands(here) || outvotes(here) {
			return []Clause{{placementDecides, l.shared(here, at)}}
		}
	}
	for _, harms := range []func([]string) bool{strands, outvotes} { // copies of the same data are the first thing to keep apart
		if pair := b.mayShare(l, d, harms); pair != nil {
			says = append(says, Clause{"lucky placement", fmt.Sprintf("nothing keeps %s from sharing a %s, whose loss then %s", words.And(pair), d.word, l.effect(pair))})
			if l.outvoted(pair) || l.stopped(pair) == len(l.parts) {
				break
			}
		}
	}
	return says
}

// mayShare returns the first two pods whose loss harms, and that the scheduler may put in one place; nil if there are none.
func (b *Suite) mayShare(l *layout, d domain, harms func(gone []string) bool) []string {
	pods := l.pods()
	for i, one := range pods {
		for _, other := range pods[i+1:] {
			if pair := []string{one, other}; harms(pair) && !b.keptApart(l, pair, d) {
				return pair
			}
		}
	}
	return nil
}

// effect says what the loss of some pods does.
func (l *layout) effect(gone []string) string {
	stops := "stops writes to " + l.count(l.stopped(gone))
	switch {
	case !l.outvoted(gone):
		return stops
	case !l.carryOn:
		return stops + ": the masters lose their majority"
	case l.stopped(gone) == 0:
		return "leaves the controllers without a majority: no partition can get a new leader"
	}
	return stops + ": the controllers lose their majority"
}

// count writes a number of the parts.
func (l *layout) count(n int) string {
	called := software.PartsOf(rules.KindOf(l.head.Runs))
	if n == len(l.parts) {
		return "all " + called
	}
	return fmt.Sprintf("%d of %d %s", n, len(l.parts), called)
}

// keptApart reports whether the sets of some pods have rules that the scheduler must obey, and that give each of their pods its own node or zone.
func (b *Suite) keptApart(l *layout, pods []string, d domain) bool {
	taken := map[string]bool{}
	for pod, at := range l.holders {
		if slices.ContainsFunc(pods, func(other string) bool { return b.base.setOf("Pod "+other) == b.base.setOf("Pod "+pod) }) {
			if taken[d.of(at)] {
				return false
			}
			taken[d.of(at)] = true
		}
	}
	spreads := func(key string) bool { return key == d.label || key == zones.label } // other zones are other nodes
	return !slices.ContainsFunc(pods, func(pod string) bool {
		spec := &b.base.setOf("Pod " + pod).Spec.Template.Spec
		if a := spec.Affinity; a != nil && a.PodAntiAffinity != nil &&
			slices.ContainsFunc(a.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution, func(t corev1.PodAffinityTerm) bool { return spreads(t.TopologyKey) }) {
			return false
		}
		return !slices.ContainsFunc(spec.TopologySpreadConstraints, func(c corev1.TopologySpreadConstraint) bool {
			return spreads(c.TopologyKey) && c.WhenUnsatisfiable == corev1.DoNotSchedule
		})
	})
}
