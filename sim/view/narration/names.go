package narration

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// runs returns what the pods of a set run.
func (t *teller) runs(set string) lang.Process {
	return t.Rec.Scenario.Runs.Named(set)
}

// office returns what the software of a set calls the member that takes its writes.
func (t *teller) office(set string) string {
	switch runs := t.runs(set); {
	case runs.Is().Divides:
		return story.LeaderWord(runs)
	case slices.Contains([]string{"etcd", "zab", "paxos"}, runs.Kind):
		return "leader"
	}
	return "primary"
}

// primaryOf returns the newest primary of a set's database just before an instant, or "".
func (t *teller) primaryOf(set string, at time.Duration) string {
	set = t.databaseOf(set)
	for i := range slices.Backward(t.Rec.Primaries) {
		if p := &t.Rec.Primaries[i]; p.Set == set && p.Part == "" && p.From < at && at <= p.Until {
			return p.Pod
		}
	}
	return ""
}

// pod names a pod with its office: "the primary mysql-0", or "mysql-1".
func (t *teller) pod(name string, at time.Duration) wording {
	if set, _ := identity.OfName(name); t.primaryOf(set, at) == name {
		return join(aside("the ", t.office(set), " "), ref(name))
	}
	return ref(name)
}

// pods names several pods, each once. A primary comes last, so that its title does not seem to apply to the others.
func (t *teller) pods(names []string, e *record.Event) (named []wording) {
	names = slices.Compact(slices.SortedFunc(slices.Values(names), story.CompareNames))
	if n := len(names); n > 2 && setOf(names[0]) == setOf(names[n-1]) && n == t.size(e, setOf(names[0])) {
		return []wording{join("all ", amount(words.Thousands(n)), " pods of ", ref(setOf(names[0])))}
	}
	var primaries []wording
	for _, name := range names {
		if t.primaryOf(setOf(name), e.At) == name {
			primaries = append(primaries, t.pod(name, e.At))
		} else {
			named = append(named, ref(name))
		}
	}
	return append(named, primaries...)
}

// podsOn names the pods of StatefulSets that are on some nodes when an event happens.
func (t *teller) podsOn(e *record.Event, nodes ...string) []wording {
	var names []string
	view := story.ViewBefore(t.Rec, e)
	for _, node := range nodes {
		for pod := range store.PodsOn(view, node) {
			if identity.SetOf(pod) != "" {
				names = append(names, trace.Name(pod.Namespace, pod.Name))
			}
		}
	}
	return t.pods(names, e)
}

// holding names a place with the pods in it: "node-a (with the primary mysql-0)".
func (t *teller) holding(e *record.Event, place wording, nodes ...string) wording {
	if pods := t.podsOn(e, nodes...); len(pods) > 0 {
		return join(place, aside(" (with ", listOf(pods), ")"))
	}
	return place
}

// client names a client, whose name may be any word.
func client(name string) string { return "the client “" + name + "”" }

// node names a node. Most names say that they are one.
func node(name string) string { return called("node", name) }

func called(kind, name string) string {
	if len(name) >= len(kind) && name[:len(kind)] == kind {
		return name
	}
	return kind + " " + name
}

// target says what a target of a step meant when the step began. What the seed has chosen keeps the words of the scenario.
func (t *teller) target(e *record.Event, target lang.Target) wording {
	switch target.Kind {
	case lang.TargetPod:
		return listOf(t.pods(t.meantBy(e, store.Pod, target.Name), e))
	case lang.TargetPrimary:
		if pod := t.onePod(e, target); pod != "" {
			return t.pod(pod, e.At)
		}
	case lang.TargetNode:
		return t.holding(e, nodeRef(target.Name), target.Name)
	case lang.TargetNodeOf:
		if pod, ok := before[*corev1.Pod](t, e, t.onePod(e, *target.Of)); ok && pod.Spec.NodeName != "" {
			return t.holding(e, nodeRef(pod.Spec.NodeName), pod.Spec.NodeName)
		}
	case lang.TargetZoneOf:
		if pod, ok := before[*corev1.Pod](t, e, t.onePod(e, *target.Of)); ok {
			if n, ok := store.Get[*corev1.Node](story.ViewBefore(t.Rec, e), "", pod.Spec.NodeName); ok {
				return t.target(e, lang.Target{Kind: lang.TargetZone, Name: n.Labels[corev1.LabelTopologyZone]})
			}
		}
	case lang.TargetZone:
		return t.holding(e, join(called("zone", target.Name)), t.nodesIn(target.Name)...)
	case lang.TargetCluster:
		return join("the cluster ", target.Name)
	case lang.TargetRegion:
		return join("the region ", target.Name, aside(" (with ", list(t.Rec.Scenario.ClustersOf(target)), ")"))
	case lang.TargetClient:
		return join(client(target.Name))
	case lang.TargetLabelled:
		if len(target.Labels) == 1 && target.Labels["role"] == "replica" {
			return join("the replicas")
		}
	case lang.TargetUnion:
		var names []wording
		for _, part := range target.Among {
			names = append(names, t.target(e, part))
		}
		return listOf(names)
	}
	return join(target.Text)
}

// onePod returns the pod that a target means, or "" if it may mean several.
func (t *teller) onePod(e *record.Event, target lang.Target) string {
	switch target.Kind {
	case lang.TargetPod:
		if pods := t.meantBy(e, store.Pod, target.Name); len(pods) == 1 {
			return pods[0]
		}
	case lang.TargetPrimary:
		if sets := t.meantBy(e, store.StatefulSet, target.Set); len(sets) == 1 {
			return t.primaryOf(sets[0], e.At)
		}
	}
	return ""
}

// meantBy returns the objects that a name in a step means, as events name them. If there is none, it returns the name.
func (t *teller) meantBy(e *record.Event, kind store.Kind, written string) (names []string) {
	if namespace, name := lang.CutNamespace(written); namespace != "" {
		return []string{trace.Name(namespace, name)}
	}
	for obj := range story.ViewBefore(t.Rec, e).Objects(kind) {
		if obj.GetName() == written {
			names = append(names, trace.Name(obj.GetNamespace(), written))
		}
	}
	if names == nil {
		return []string{written}
	}
	return names
}

func (t *teller) nodesIn(zone string) (names []string) {
	for _, n := range t.Rec.Scenario.Cluster.Nodes {
		if n.Zone == zone {
			names = append(names, n.Name)
		}
	}
	return names
}
