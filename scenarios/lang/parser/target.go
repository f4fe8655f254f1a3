package parser

import (
	"errors"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// The kinds of targets that can be used as pods, as machines, and as places in the network.
var (
	machines = []lang.TargetKind{lang.TargetNode, lang.TargetNodeOf, lang.TargetZone, lang.TargetZoneOf, lang.TargetEveryNode, lang.TargetEveryZone, lang.TargetNodesWith, lang.TargetNodesOf}

	wholeClusters = []lang.TargetKind{lang.TargetCluster, lang.TargetRegion}

	podTargets = []lang.TargetKind{lang.TargetPod, lang.TargetPrimary, lang.TargetReplica, lang.TargetLabelled, lang.TargetPodsOf, lang.TargetMajority, lang.TargetMinority}
	places     = slices.Concat(machines, wholeClusters, []lang.TargetKind{lang.TargetClient, lang.TargetControlPlane, lang.TargetRest}, podTargets)
)

// target reads a target and checks that it exists in the scenario. allowed are the valid kinds.
func (r *reader) target(n *source.Node, allowed ...lang.TargetKind) lang.Target {
	t, err := lang.ParseTarget(r.Text(n))
	var problem string
	var cure words.Cure
	if wrong := (source.Problems)(nil); errors.As(err, &wrong) {
		problem, cure = wrong[0].What, wrong[0].Remedy()
	}
	t.Pos = n.Pos()
	if t.Of != nil {
		t.Of.Pos = t.Pos
	}
	if problem == "" {
		if wrong := t.FirstNotAmong(allowed); wrong != nil {
			problem, cure = words.Quoted(wrong.Text)+" is not a valid target here", r.known.otherTarget(*wrong, allowed)
		}
	}
	if problem == "" {
		problem, cure = r.known.target(t)
	}
	if problem == "" {
		problem, cure = r.wholeClusters(t)
	}
	if problem != "" {
		r.Wrong(n, problem, cure)
		return t
	}
	r.warnOfTarget(n, t)
	return t
}

// otherTarget returns the cure for a target of an invalid kind.
func (k *names) otherTarget(t lang.Target, allowed []lang.TargetKind) string {
	switch {
	case slices.Contains(wholeClusters, t.Kind):
		return `only crash, partition, hold and degrade take whole clusters; add "in: CLUSTER" to the step, and name what is in it, such as "every node"`
	case t.Kind == lang.TargetPod && slices.Contains(allowed, lang.TargetNode) && slices.Contains(k.nodes, t.Name):
		return "did you mean " + words.Quoted("node "+t.Name) + "?"
	case t.Kind == lang.TargetPod && slices.Contains(allowed, lang.TargetZone) && slices.Contains(k.zones, t.Name):
		return "did you mean " + words.Quoted("zone "+t.Name) + "?"
	case t.Kind == lang.TargetPod && slices.Contains(allowed, lang.TargetEveryNode) && slices.Contains([]string{"all", "any", "every", "everything", "nodes", "node"}, strings.ToLower(t.Name)):
		return "did you mean " + words.Quoted("every node") + "?"
	case slices.Contains(allowed, lang.TargetPod):
		return `name a pod: "mysql-0", "the primary of mysql", "a replica of mysql", "pods with role=replica"`
	case slices.Contains([]lang.TargetKind{lang.TargetPod, lang.TargetPrimary, lang.TargetReplica}, t.Kind):
		return "did you mean " + words.Quoted("the node of "+t.Text) + "?"
	case t.Kind == lang.TargetPodsOf:
		return "did you mean " + words.Quoted("the nodes of "+t.Set) + "?"
	}
	return `name one or more machines: "node node-a", "the node of the primary of mysql", "zone zone-a"`
}

// targetKinds returns the kinds of targets that are valid for a type of field.
func targetKinds(typ string) []lang.TargetKind {
	switch typ {
	case "pods":
		return podTargets
	case "machines":
		return machines
	}
	return places
}
