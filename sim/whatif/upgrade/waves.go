package upgrade

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/measure"
)

// Wave is nodes that can go together.
type Wave struct {
	Nodes    []string  `json:"nodes"`
	Commands []Command `json:"commands"` // they empty the nodes
	Uncordon []Command `json:"uncordon"` // after an upgrade in place
}

// waves puts each node into the first wave in which no workload loses more pods than it can spare.
func (p *planner) waves() (all []Wave) {
	var loads []load
	size := map[string]int{}
	for _, node := range p.Pool.Nodes {
		size[zoneOf(node)]++
	}
	for _, node := range p.nodes() {
		at := slices.IndexFunc(loads, func(l load) bool { return p.fits(node, l, size[zoneOf(node)]) })
		if at < 0 {
			at, all, loads = len(all), append(all, Wave{}), append(loads, load{zones: map[string]int{}, pods: map[measure.Ref]int{}})
		}
		all[at].Nodes = append(all[at].Nodes, node.Name)
		loads[at].nodes++
		loads[at].zones[zoneOf(node)]++
		for of, pods := range p.on[node.Name] {
			loads[at].pods[of] += pods
		}
	}
	for i := range all {
		p.complete(&all[i])
	}
	return all
}

// load is what a wave takes away.
type load struct {
	nodes int
	zones map[string]int
	pods  map[measure.Ref]int
}

// fits reports whether a node can join a wave. In place, half of its zone stays, for the pods whose volumes are there.
func (p *planner) fits(node *corev1.Node, l load, inZone int) bool {
	if l.nodes >= p.width || p.Provider.inPlace() && l.zones[zoneOf(node)] >= max(inZone/2, 1) {
		return false
	}
	for of, pods := range p.on[node.Name] {
		if l.pods[of] > 0 && l.pods[of]+pods > p.spares(of) {
			return false
		}
	}
	return true
}

// spares returns how many pods of a workload may be in one wave.
func (p *planner) spares(of measure.Ref) int {
	w, budgets := p.workloads[of], p.budgets[of]
	switch {
	case slices.Contains(p.Refills, nameOf(of)): // never two copies at once
	case stateless(of) && p.hasBudget(of):
		return len(p.pods[of]) // the drain waits for each
	case stateless(of):
		return w.Before.Ready / 4 // as a rolling update does by default
	case len(budgets) == 1:
		return min(int(budgets[0].Status.DisruptionsAllowed), w.Before.Ready-max(w.Majority, 1))
	}
	return 1
}

func stateless(of measure.Ref) bool { return of.Kind == "Deployment" || of.Kind == "ReplicaSet" }

func (p *planner) hasBudget(of measure.Ref) bool { return len(p.budgets[of]) > 0 || p.guarded[of] }

// complete adds the commands of a wave.
func (p *planner) complete(w *Wave) {
	line := fmt.Sprintf("drain %s --ignore-daemonsets --delete-emptydir-data --timeout=%.0fm", cmdline.Line(w.Nodes), patience.Minutes())
	drain := cmdline.Drain{Objects: cmdline.Objects(kubecmd.Nodes(w.Nodes...)), GracePeriod: -1, Timeout: patience, DeleteEmptyDir: true,
		IgnoreDaemonSets: true}
	var open []string
	for _, node := range p.nodes() {
		if !slices.Contains(w.Nodes, node.Name) {
			continue
		}
		for of := range p.on[node.Name] {
			drain.Force = drain.Force || of.Kind == "Pod"
		}
		if p.Provider.inPlace() && !node.Spec.Unschedulable {
			open = append(open, node.Name)
		}
	}
	if drain.Force {
		line += " --force"
	}
	w.Commands = p.commands(kubecmd.Written(lang.Kubectl{Line: line, Do: drain}))
	for _, v := range p.lost {
		if slices.Contains(w.Nodes, v.Node) {
			claim := kubecmd.Named(v.claim.Kind, v.claim.Namespace, v.claim.Name).Delete(kubecmd.NoWait)
			for _, volume := range claim.Destroys(p.before) {
				claim = kubecmd.Retain(volume).Then(claim)
			}
			w.Commands = append(w.Commands, p.commands(claim.Then(kubecmd.On(p.userOf(v)).Delete(kubecmd.IfThere)))...)
		}
	}
	if open != nil {
		w.Uncordon = p.commands(kubecmd.Nodes(open...).Uncordon())
	}
}

// userOf returns the pod that uses a local volume, or nil.
func (p *planner) userOf(v LocalVolume) *corev1.Pod {
	for pod := range store.PodsOn(p.before, v.Node) {
		uses := func(u corev1.Volume) bool {
			return u.PersistentVolumeClaim != nil && u.PersistentVolumeClaim.ClaimName == v.claim.Name
		}
		if pod.Namespace == v.claim.Namespace && slices.ContainsFunc(pod.Spec.Volumes, uses) {
			return pod
		}
	}
	return nil
}

// waits returns the commands that end when the workloads have their pods again. They look at readyReplicas, because kubectl rollout status
// refuses a set with the strategy OnDelete. A budget makes the next drain wait by itself, which is enough for pods without state.
func (p *planner) waits() (all []Command) {
	type group struct {
		namespace string
		kind      store.Kind
		ready     int
	}
	groups := map[group][]string{}
	for _, of := range p.moved() {
		w := p.workloads[of]
		whole, set := w.Before.Ready == w.Wants && w.Wants > 0, of.Kind == "StatefulSet"
		switch g := (group{of.Namespace, store.StatefulSet, w.Wants}); {
		case whole && set:
			groups[g] = append(groups[g], of.Name)
		case whole && of.Kind == "Deployment" && w.Wants > 1 && !p.hasBudget(of):
			g.kind = store.Deployment
			groups[g] = append(groups[g], of.Name)
		case set || !stateless(of) && of.Kind != "Pod" && !p.hasBudget(of) && hasClaims(p.pods[of][0]):
			g.kind, g.ready = store.Pod, 0
			for _, pod := range p.pods[of] {
				if condition.PodReady(pod) && pod.DeletionTimestamp == nil {
					groups[g] = append(groups[g], pod.Name)
				}
			}
		}
	}
	for _, g := range slices.SortedFunc(maps.Keys(groups), func(a, b group) int {
		return cmp.Or(cmp.Compare(a.namespace, b.namespace), cmp.Compare(a.kind, b.kind), cmp.Compare(a.ready, b.ready))
	}) {
		until := readyReplicas(g.ready)
		if g.kind == store.Pod {
			until = cmdline.Condition{Kind: "condition", Name: "Ready", Value: "true"}
		}
		all = append(all, p.commands(kubecmd.Named(g.kind, g.namespace, groups[g]...).Wait(patience, until))...)
	}
	return all
}
