package nodes

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why/internal/stuck"
)

// schedulable is a node that a pod can go to once these commands have run: all of them, since each thing that keeps the pod off does so alone.
type schedulable struct {
	node     *corev1.Node
	commands kubecmd.Line // none: it is so already
	notes    []string     // what is to be known of them
	yields   bool         // one of them gives up what somebody wanted
}

// schedulableNodes are the nodes that a pod could go to as far as cordons, taints and labels go, with the commands for that: first those that
// need fewest. A label is put only where no node has it.
func schedulableNodes(s *Snapshot, pod *corev1.Pod, nodes []*corev1.Node) (found []schedulable) {
	labelled := slices.ContainsFunc(nodes, func(node *corev1.Node) bool { return wants(pod, node) })
	for _, node := range nodes {
		missing := missingLabels(pod, node)
		given := slices.ContainsFunc(missing, func(label string) bool { return strings.Contains(label, "kubernetes.io/") }) // by the cloud or the kubelet
		if !condition.NodeReady(node) || given || !wants(pod, node) && (labelled || len(missing) == 0) {
			continue
		}
		n := schedulable{node: node}
		if node.Spec.Unschedulable {
			if n.yields = beingDrained(s, node); n.yields {
				n.add(kubecmd.On(node).Uncordon(), "abandons the drain, which did not finish")
			} else {
				n.add(kubecmd.On(node).Uncordon(), "if its maintenance is over")
			}
		}
		for i := range node.Spec.Taints {
			if t := &node.Spec.Taints[i]; keepsOff(pod, t) {
				n.add(kubecmd.On(node).Untaint(t), "if the node is not reserved for other workloads; or tolerate the taint in the template")
				n.yields = n.yields || reserved(s, pod, node, t)
			}
		}
		if len(missing) > 0 {
			n.add(kubecmd.On(node).Label(stuck.PairsOf(pod.Spec.NodeSelector, missing)...), "if these labels are true of the node")
		}
		found = append(found, n)
	}
	slices.SortStableFunc(found, func(a, b schedulable) int { return cmp.Compare(len(a.commands), len(b.commands)) })
	return found
}

func (n *schedulable) add(command kubecmd.Line, note string) {
	n.commands = n.commands.Then(command)
	if !slices.Contains(n.notes, note) {
		n.notes = append(n.notes, note)
	}
}

// schedulingCures has the cures that let a pod go to a node, a few of many that are alike, and what has to come before a cure that makes it
// fit: nothing if a node is schedulable already. nodes are those that the pod then has to fit on.
func schedulingCures(s *Snapshot, pod *corev1.Pod, all []*corev1.Node) (cures, before []Cure, nodes []*corev1.Node) {
	const most = 4
	found := schedulableNodes(s, pod, all)
	for _, n := range found {
		tight := len(Shortage(s, pod, n.node)) > 0 || repelledBy(s, pod, n.node) != nil
		if len(n.commands) > 0 && !tight && len(cures) < most {
			open := stuck.Typed(n.commands, strings.Join(n.notes, "; "))
			open.Fallback = n.yields
			cures = append(cures, open)
		}
		if len(n.commands) == 0 {
			nodes = append(nodes, n.node)
		}
	}
	switch {
	case len(nodes) > 0:
		return cures, nil, nodes
	case len(found) > 0:
		open := stuck.Typed(found[0].commands)
		open.Fallback = found[0].yields
		return cures, []Cure{open}, []*corev1.Node{found[0].node}
	}
	return cures, nil, all
}

// reserved reports whether a taint keeps a node for other pods: the node has had it from its beginning, and this pod has nodes without such taints.
func reserved(s *Snapshot, pod *corev1.Pod, node *corev1.Node, t *corev1.Taint) bool {
	open := false
	for other := range store.All[*corev1.Node](s.View) {
		open = open || !slices.ContainsFunc(other.Spec.Taints, func(t corev1.Taint) bool { return keepsOff(pod, &t) })
	}
	for _, frame := range s.Rec.Frames {
		if was, there := store.Get[*corev1.Node](frame.Store, "", node.Name); there {
			return open && slices.ContainsFunc(was.Spec.Taints, func(old corev1.Taint) bool { return old.MatchTaint(t) })
		}
	}
	return false
}
