package chaosmesh

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// set is a StatefulSet of the scenario.
type set struct{ *appsv1.StatefulSet }

func setsOf(s *scenarios.Scenario) (all []set) {
	for o := range lang.Initial[*appsv1.StatefulSet](s) {
		o = o.DeepCopy()
		o.Namespace = cmp.Or(o.Namespace, corev1.NamespaceDefault)
		all = append(all, set{o})
	}
	return all
}

// replicas returns how many pods the set has when the run begins.
func (s set) replicas() int {
	if s.Spec.Replicas == nil {
		return 1
	}
	return int(*s.Spec.Replicas)
}

// pods returns the names of its pods with indexes from from up to, but not including, to.
func (s set) pods(from, to int) (names []string) {
	start := 0
	if s.Spec.Ordinals != nil {
		start = int(s.Spec.Ordinals.Start)
	}
	for i := from; i < to; i++ {
		names = append(names, s.Name+"-"+strconv.Itoa(start+i))
	}
	return names
}

// selector is a PodSelector of Chaos Mesh.
type selector struct {
	namespaces []string
	names      []string // the pods, all in the same namespace; excludes all other criteria
	by         []field  // other criteria
	mode       string   // one or all
	set        *set     // the set to which they belong, if there is only one
}

// fields returns the fields of the selector in a spec.
func (s selector) fields() object {
	spec := object{{"namespaces", texts(s.namespaces...)}}
	if len(s.names) > 0 {
		spec = append(spec, field{"pods", object{{s.namespaces[0], texts(s.names...)}}})
	}
	return object{{"selector", append(spec, s.by...)}, {"mode", s.mode}}
}

// without removes pods from a selector. there is false if none are left.
func (s selector) without(names []string) (rest selector, there bool) {
	if len(s.namespaces) == 1 {
		names = namesIn(s.namespaces[0], names)
	} else {
		names = namesIn("", names)
	}
	if len(names) == 0 {
		return s, true
	}
	if len(s.names) > 0 {
		s.names = slices.DeleteFunc(slices.Clone(s.names), func(name string) bool { return slices.Contains(names, name) })
		return s, len(s.names) > 0
	}
	others := object{{"key", appsv1.StatefulSetPodNameLabel}, {"operator", "NotIn"}, {"values", texts(names...)}}
	s.by = append(slices.Clone(s.by), field{"expressionSelectors", list{others}})
	return s, true
}

// namesIn returns the names of pods without their namespaces. It leaves out those that are not in a namespace, unless that is "".
func namesIn(namespace string, written []string) (names []string) {
	for _, pod := range written {
		if in, name := lang.CutNamespace(pod); namespace == "" || in == "" || in == namespace {
			names = append(names, name)
		}
	}
	return names
}

// all returns selectors for all pods that match by in the namespaces.
func all(namespaces []string, of *set, by ...field) []selector {
	return []selector{{namespaces: namespaces, by: by, mode: "all", set: of}}
}

// named returns selectors for pods by name.
func named(namespace string, names []string, mode string, of *set) []selector {
	return []selector{{namespaces: []string{namespace}, names: names, mode: mode, set: of}}
}

// pods returns the selectors for a target that consists of pods, or for the pods on machines. If the target cannot be selected, it records a
// gap and returns none.
func (x *export) pods(p *placed, t scenarios.Target) []selector {
	switch t.Kind {
	case scenarios.TargetPod:
		of, namespace := x.setOfPod(t.Name)
		return named(namespace, []string{path.Base(t.Name)}, "all", of)
	case scenarios.TargetPrimary:
		return x.ofRole(t.Set, "primary", "all")
	case scenarios.TargetReplica:
		x.partly(p, "the simulation chose "+quotedTarget(t)+" by its seed, but Chaos Mesh chooses at random", "")
		return x.ofRole(t.Set, "replica", "one")
	case scenarios.TargetPodsOf:
		return x.ofRole(t.Set, "", "all")
	case scenarios.TargetMajority, scenarios.TargetMinority:
		return x.side(p, t)
	case scenarios.TargetLabelled:
		return all(x.namespaces(), x.labelled(t.Labels), field{"labelSelectors", mapping(t.Labels)})
	case scenarios.TargetUnion:
		var joint []selector
		for _, part := range t.Among {
			joint = append(joint, x.pods(p, part)...)
		}
		return joint
	case scenarios.TargetOneOf:
		return x.oneOf(p, t)
	case scenarios.TargetClient:
		x.gap(p, quotedTarget(t)+" is not a pod of the cluster", "run your own load in pods with a label, and select them by that label")
		return nil
	}
	return x.onMachines(p, t)
}

// onMachines returns the selectors for the pods on machines.
func (x *export) onMachines(p *placed, t scenarios.Target) []selector {
	here := x.namespaces()
	switch t.Kind {
	case scenarios.TargetNode:
		return all(here, nil, field{"nodes", texts(t.Name)})
	case scenarios.TargetZone:
		return all(here, nil, field{"nodeSelectors", object{{corev1.LabelTopologyZone, t.Name}}})
	case scenarios.TargetNodesWith:
		return all(here, nil, field{"nodeSelectors", mapping(t.Labels)})
	case scenarios.TargetEveryNode, scenarios.TargetEveryZone:
		return all(here, nil)
	case scenarios.TargetNodeOf, scenarios.TargetZoneOf:
		x.partly(p, quotedTarget(t)+" is known only at run time, so only "+quotedTarget(*t.Of)+" is affected",
			"write the name of the node or zone into the selector before you apply this")
		return x.pods(p, *t.Of)
	case scenarios.TargetNodesOf:
		x.partly(p, quotedTarget(t)+" are known only at run time, so only the pods of "+t.Set+" are affected", "")
		return x.ofRole(t.Set, "", "all")
	}
	x.gap(p, quotedTarget(t)+" cannot be selected as pods", "add a firewall rule between the machines")
	return nil
}

// ofRole returns selectors for pods of a set by role; "" is any role.
func (x *export) ofRole(name, role, mode string) []selector {
	of := x.set(name)
	if of == nil {
		return nil
	}
	labels := map[string]string{"role": role}
	if role == "" {
		labels = map[string]string{}
	}
	for key, value := range of.Spec.Template.Labels {
		labels[key] = value
	}
	return []selector{{namespaces: []string{of.Namespace}, by: []field{{"labelSelectors", mapping(labels)}}, mode: mode, set: of}}
}

// side returns selectors for the majority or the minority of a set by name: the first ordinals, or the remaining ones.
func (x *export) side(p *placed, t scenarios.Target) []selector {
	of := x.set(t.Set)
	if of == nil {
		return nil
	}
	n := of.replicas()
	names := of.pods(0, n/2+1)
	if t.Kind == scenarios.TargetMinority {
		names = of.pods(n/2+1, n)
	}
	if len(names) == 0 {
		x.gap(p, quotedTarget(t)+" has no pods", "give the set more replicas")
		return nil
	}
	x.partly(p, quotedTarget(t)+" is known only at run time; this uses "+strings.Join(names, ", "),
		"swap the names if the primary is on the wrong side")
	return named(of.Namespace, names, "all", of)
}

// oneOf exports a random choice if one selector can express the candidates. Otherwise it uses the first one.
func (x *export) oneOf(p *placed, t scenarios.Target) []selector {
	if pods := podNames(t); len(pods) > 0 && !slices.ContainsFunc(pods, func(pod string) bool { return path.Dir(pod) != path.Dir(pods[0]) }) {
		x.partly(p, "the simulation chose "+quotedTarget(t)+" by its seed, but Chaos Mesh chooses at random", "")
		of, namespace := x.setOfPod(pods[0])
		return named(namespace, namesIn(namespace, pods), "one", of)
	}
	first := t.Among[0]
	if len(t.Among) == 1 && slices.Contains([]scenarios.TargetKind{scenarios.TargetLabelled, scenarios.TargetPodsOf}, first.Kind) {
		x.partly(p, "the simulation chose "+quotedTarget(t)+" by its seed, but Chaos Mesh chooses at random", "")
		chosen := x.pods(p, first)
		for i := range chosen {
			chosen[i].mode = "one"
		}
		return chosen
	}
	if first.Kind == scenarios.TargetEveryNode || first.Kind == scenarios.TargetEveryZone || len(t.Among) == 1 {
		x.gap(p, "a choice between machines, as in "+quotedTarget(t)+", cannot be expressed", "name one machine in the scenario")
		return nil
	}
	x.partly(p, "the choice in "+quotedTarget(t)+" cannot be expressed; this always uses "+quotedTarget(first), "")
	return x.pods(p, first)
}

// podNames returns the candidates of a choice if all are pods by name.
func podNames(t scenarios.Target) (names []string) {
	for _, of := range t.Among {
		if of.Kind != scenarios.TargetPod {
			return nil
		}
		names = append(names, of.Name)
	}
	return names
}

func (x *export) set(name string) *set {
	for i := range x.sets {
		if lang.Means(name, x.sets[i].Namespace, x.sets[i].Name) {
			return &x.sets[i]
		}
	}
	return nil
}

// setOfPod returns the set to which a pod belongs by its name, or nil, and its namespace.
func (x *export) setOfPod(name string) (of *set, namespace string) {
	if dash := strings.LastIndexByte(name, '-'); dash >= 0 {
		if of = x.set(name[:dash]); of != nil {
			return of, of.Namespace
		}
	}
	for pod := range lang.Initial[*corev1.Pod](x.scenario) {
		if lang.Means(name, pod.Namespace, pod.Name) {
			return nil, pod.Namespace
		}
	}
	namespace, _ = lang.CutNamespace(name)
	return nil, cmp.Or(namespace, corev1.NamespaceDefault)
}

// labelled returns the only set whose pods can have these labels, or nil if there are several or none.
func (x *export) labelled(labels map[string]string) (of *set) {
	for i := range x.sets {
		fits := true
		for key, value := range labels {
			if key != "role" && x.sets[i].Spec.Template.Labels[key] != value {
				fits = false
			}
		}
		if fits && of != nil {
			return nil
		}
		if fits {
			of = &x.sets[i]
		}
	}
	return of
}

func quotedTarget(t scenarios.Target) string { return `"` + t.Text + `"` }
