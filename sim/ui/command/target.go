package command

import (
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// target translates the user's name for a pod, a machine or a place into the scenario language, if it exists now. A bare name is enough, whatever
// kind of thing has it.
func (t *parser) target(text, typ string) (target string, fits bool) {
	if !strings.HasPrefix(text, "one of ") && strings.Contains(text, " and ") {
		var parts []string
		for part := range strings.SplitSeq(text, " and ") {
			one, fits := t.target(part, typ)
			if !fits {
				return "", false
			}
			parts = append(parts, one)
		}
		return strings.Join(parts, " and "), true
	}
	text = t.longName(text)
	meant, err := lang.ParseTarget(text)
	if err != nil {
		return "", false
	}
	return text, suits(meant.Kind, typ) && t.there(meant) == nil
}

// longName writes a target as the language does: "node node-a" for node-a, "the primary of mysql" for leader.
func (t *parser) longName(text string) string {
	if t.homes.has(podKind, text) {
		return text
	}
	for _, kind := range []struct {
		word  string
		names []string
	}{{"node ", t.nodes()}, {"zone ", t.zones()}, {"client ", t.clients()}, {"cluster ", t.clusters()}, {"region ", t.regions()}} {
		if slices.Contains(kind.names, text) {
			return kind.word + text
		}
	}
	bare := strings.TrimPrefix(text, "the ")
	for _, leader := range []string{"leader", "primary"} {
		if of, is := strings.CutPrefix(bare, leader+" of "); is {
			return "the primary of " + of
		}
		if bare != leader {
			continue
		}
		if sets := t.leading(); len(sets) == 1 {
			return "the primary of " + sets[0]
		} else if len(sets) == 0 && len(t.scene.Data) > 0 { // so that the refusal says why there is none
			namespace, set := trace.SplitName(t.scene.Data[0].Name)
			return "the primary of " + t.homes.called(setKind, namespace, set)
		}
	}
	for _, place := range []string{"node of ", "zone of "} {
		if of, is := strings.CutPrefix(bare, place); is {
			return "the " + place + t.longName(of)
		}
	}
	if bare == "control plane" || bare == "controlplane" {
		return "the control plane"
	}
	return text
}

// suits reports whether a kind of target is valid for a type of field.
func suits(kind lang.TargetKind, typ string) bool {
	switch kind {
	case lang.TargetOneOf, lang.TargetUnion:
		return true
	case lang.TargetClient, lang.TargetControlPlane, lang.TargetRest:
		return typ == "places"
	case lang.TargetNode, lang.TargetNodeOf, lang.TargetZone, lang.TargetZoneOf, lang.TargetEveryNode,
		lang.TargetEveryZone, lang.TargetNodesWith, lang.TargetNodesOf, lang.TargetCluster, lang.TargetRegion:
		return typ != "pods"
	}
	return typ != "machines"
}

// there returns an error if a target names something that does not exist now.
func (t *parser) there(what lang.Target) error {
	switch what.Kind {
	case lang.TargetPod:
		return t.missing("pod", podKind, what.Name)
	case lang.TargetNode:
		return refused("node", what.Name, t.nodes())
	case lang.TargetZone:
		return refused("zone", what.Name, t.zones())
	case lang.TargetCluster:
		return refused("cluster", what.Name, t.clusters())
	case lang.TargetRegion:
		return refused("region", what.Name, t.regions())
	case lang.TargetClient:
		return refused("client", what.Name, t.clients())
	case lang.TargetPrimary, lang.TargetReplica, lang.TargetMajority, lang.TargetMinority:
		if t.unique(setKind, what.Set) != nil { // the question comes first
			return nil
		}
		runs := t.runsOf(what.Set)
		if t.homes.has(setKind, what.Set) && runs.Leads() {
			return nil
		}
		if runs.Is().Divides {
			return t.withoutPrimary(what, runs)
		}
		if len(t.leading()) == 0 && t.scenario.Served && t.homes.has(setKind, what.Set) && !runs.Stores() {
			return mistake(what.Set+" runs a plain process, which has no primary", "name a pod, or say what it runs with the annotation "+lang.RunsAnnotation)
		}
		return refused("StatefulSet with a primary", what.Set, t.leading())
	case lang.TargetPodsOf, lang.TargetNodesOf:
		return t.missing(setKind, setKind, what.Set)
	case lang.TargetNodeOf, lang.TargetZoneOf:
		return t.there(*what.Of)
	}
	return nil
}

// withoutPrimary is there for a target in a set whose database cuts its data into parts.
func (t *parser) withoutPrimary(what lang.Target, runs lang.Process) error {
	if err := t.missing(setKind, setKind, what.Set); err != nil || what.Kind == lang.TargetMajority || what.Kind == lang.TargetMinority {
		return err
	}
	return mistake(what.Set+" runs "+runs.Software()+", where each "+story.PartWord(runs)+" has a leader of its own", "name a pod, or write one of the pods of "+what.Set)
}

// noTarget explains why a text is not a target for a type of field.
func (t *parser) noTarget(text, typ string) error {
	kinds := map[string]string{"pods": "a pod", "machines": "a node or a zone", "places": "a pod, a node, a zone or a client"}
	full := t.longName(text)
	meant, err := lang.ParseTarget(full)
	if err != nil {
		return mistake(words.Quoted(text)+" is not "+kinds[typ], words.DidYouMean(text, t.targets(typ)))
	}
	switch {
	case typ == "machines" && t.homes.has(podKind, text):
		return mistake(text+" is a pod, not "+kinds[typ], "the node of "+text)
	case t.there(meant) == nil:
		return mistake(full+" is not "+kinds[typ], "use one of: "+words.OneOf(t.targets(typ)))
	case meant.Kind == lang.TargetPod:
		return refusedTarget(text, kinds[typ], t.targets(typ))
	}
	return t.there(meant)
}

// refusedTarget is like refused, for a bare name that may be of several kinds.
func refusedTarget(name, kinds string, known []string) error {
	return mistake(words.Quoted(name)+" is not "+kinds+" at this instant", words.DidYouMean(name, known))
}

// targets returns the possible targets for a type of field, the most likely first.
func (t *parser) targets(typ string) (all []string) {
	if typ == "machines" {
		all = t.nodes()
		for _, set := range t.leading() {
			all = append(all, "the node of the primary of "+set)
		}
		return slices.Concat(all, prefixed("zone ", t.zones()), t.wholeClusters())
	}
	pods := slices.Clone(t.pods())
	for _, set := range t.leading() {
		pods = append(pods, "the primary of "+set, "a replica of "+set)
	}
	if typ == "pods" {
		return pods
	}
	all = append(t.nodes(), pods...)
	all = slices.Concat(all, prefixed("zone ", t.zones()), t.wholeClusters())
	return append(append(all, prefixed("client ", t.clients())...), "the control plane")
}

func prefixed(prefix string, names []string) []string {
	all := make([]string, len(names))
	for i, name := range names {
		all[i] = prefix + name
	}
	return all
}

// setsOf returns the StatefulSets with which a scenario begins, and those that its steps apply.
func setsOf(s *lang.Scenario) (sets []*appsv1.StatefulSet) {
	sets = slices.Collect(lang.Initial[*appsv1.StatefulSet](s))
	var all []lang.Manifest
	for _, step := range s.Steps {
		if command, is := step.Do.(lang.Kubectl); is {
			for _, file := range slices.Sorted(maps.Keys(command.Files)) {
				all = append(all, command.Files[file]...)
			}
		}
	}
	for _, m := range all {
		if set, is := m.Object.(*appsv1.StatefulSet); is {
			sets = append(sets, set)
		}
	}
	return sets
}

// GroupOf returns the set that a command about a database means: the selected set, the set of the selected pod, or else the only database there is.
func GroupOf(selected inspect.Thing, scene *story.Scene) (set string, ok bool) {
	for _, g := range scene.Groups {
		member := slices.ContainsFunc(g.Peers, func(p story.Peer) bool { return selected == inspect.Thing{Kind: "pod", Name: p.Pod} })
		if member || selected == (inspect.Thing{Kind: "statefulset", Name: g.Set}) {
			return Written(inspect.Thing{Kind: "statefulset", Name: g.Set}, scene), true
		}
	}
	if len(scene.Groups) == 1 {
		return Written(inspect.Thing{Kind: "statefulset", Name: scene.Groups[0].Set}, scene), true
	}
	return "", false
}
