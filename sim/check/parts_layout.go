package check

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// domain is a kind of place that fails as a whole.
type domain struct {
	word  string
	label string // of nodes
	of    func(place) string
}

var (
	nodes = domain{"node", corev1.LabelHostname, func(p place) string { return p.node }}
	zones = domain{"zone", corev1.LabelTopologyZone, func(p place) string { return p.zone }}
)

// layout is where a database in parts has its copies before a drill.
type layout struct {
	head     *rules.Set
	parts    []record.PartHealth
	holders  map[string]place // by the names of the pods that have copies or elect
	electors []string         // the masters, controllers or primaries, most of which have to run
	carryOn  bool             // without most of these, a part still takes writes while it has all its copies
	whole    bool             // it refuses all keys while a part is offline
	choice   map[string]bool  // by the labels of domains: the cluster has several such places
}

// layoutsOf returns those of the databases in parts at the end of a run.
func (b *Suite) layoutsOf(rec *sim.Recording) (all []layout) {
	for _, head := range b.base.databases() {
		end := &rec.Frames[len(rec.Frames)-1]
		l := layout{head: head, parts: survey(rec, head, end.Members), holders: map[string]place{}, whole: b.base.NeedsAllParts(head), choice: choiceIn(end.Store)}
		for i := range l.parts {
			part := &l.parts[i]
			switch rules.KindOf(head.Runs) {
			case software.Elasticsearch, software.OpenSearch: // a write waits for all copies, but the master drops those that fail
				part.Needs = 1
			case software.RedisCluster:
				if !slices.Contains(l.electors, part.Leader) {
					l.electors = append(l.electors, part.Leader)
				}
			}
			b.locate(&l, part.Copies)
		}
		switch rules.KindOf(head.Runs) {
		case software.Elasticsearch, software.OpenSearch: // without a master, all writes are blocked (cluster.no_master_block)
			l.electors = votersOf(rec, head, end.Members)
		case software.Kafka: // only a controller names a new leader, or drops a copy from those in sync
			l.electors, l.carryOn = votersOf(rec, head, end.Members), true
		}
		b.locate(&l, l.electors)
		all = append(all, l)
	}
	return all
}

// locate notes where some pods of a database run.
func (b *Suite) locate(l *layout, pods []string) {
	for _, pod := range pods {
		_, name := trace.SplitName(pod)
		l.holders[pod] = b.places[l.head.Namespace+"/"+name]
	}
}

// votersOf returns the pods whose majority a database needs; nil if its members name none, or one that is not among them.
func votersOf(rec *sim.Recording, head *rules.Set, running []sim.MemberState) []string {
	members := runningIn(rec, head, running)
	absent := func(pod string) bool {
		return !slices.ContainsFunc(members, func(m sim.MemberState) bool { return m.Pod == pod })
	}
	for i := range members {
		if voters := members[i].Voters; len(voters) > 0 && !slices.ContainsFunc(voters, absent) {
			return voters
		}
	}
	return nil
}

// choiceIn reports, by the labels of domains, whether a cluster has several such places.
func choiceIn(view *store.View) map[string]bool {
	first, several := map[string]string{}, map[string]bool{}
	for node := range store.All[*corev1.Node](view) {
		for _, label := range []string{nodes.label, zones.label} {
			if _, known := first[label]; !known {
				first[label] = node.Labels[label]
			}
			several[label] = several[label] || first[label] != node.Labels[label]
		}
	}
	return several
}

// pods returns those that have copies or elect, in order.
func (l *layout) pods() []string { return slices.Sorted(maps.Keys(l.holders)) }

// places returns the nodes or zones that have such pods, in order.
func (l *layout) places(d domain) (all []string) {
	for _, pod := range l.pods() {
		all = append(all, d.of(l.holders[pod]))
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// in returns those of the pods that are in some places.
func (l *layout) in(d domain, places ...string) []string {
	return slices.DeleteFunc(l.pods(), func(pod string) bool { return !slices.Contains(places, d.of(l.holders[pod])) })
}

// left counts the pods that are not gone.
func left(pods, gone []string) int {
	return len(slices.DeleteFunc(slices.Clone(pods), func(pod string) bool { return slices.Contains(gone, pod) }))
}

// stranded counts the parts that have too few copies for a write when some pods are gone.
func (l *layout) stranded(gone []string) (n int) {
	for i := range l.parts {
		if left(l.parts[i].Copies, gone) < max(l.parts[i].Needs, 1) {
			n++
		}
	}
	return n
}

// touched counts the parts that have a copy on some pods.
func (l *layout) touched(pods []string) (n int) {
	for i := range l.parts {
		if left(l.parts[i].Copies, pods) < len(l.parts[i].Copies) {
			n++
		}
	}
	return n
}

// outvoted reports whether those that elect have no majority when some pods are gone.
func (l *layout) outvoted(gone []string) bool {
	return l.electors != nil && 2*left(l.electors, gone) <= len(l.electors)
}

// stopped counts the parts that take no writes when some pods are gone: those that are stranded, and more if the others need those or too few can elect.
func (l *layout) stopped(gone []string) int {
	n := l.stranded(gone)
	switch {
	case l.outvoted(gone) && l.carryOn:
		return max(n, l.touched(gone))
	case l.outvoted(gone), n > 0 && l.whole:
		return len(l.parts)
	}
	return n
}

// worst returns the node or zone whose loss stops the most parts, and how many.
func (l *layout) worst(d domain) (place string, stopped int) {
	for _, at := range l.places(d) {
		if n := l.stopped(l.in(d, at)); n > stopped {
			place, stopped = at, n
		}
	}
	return place, stopped
}
