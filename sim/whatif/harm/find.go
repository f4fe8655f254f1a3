package harm

import (
	"cmp"
	"math"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/scheduler"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/whatif"
	"statefulsim/sim/whatif/fixes"
	"statefulsim/sim/whatif/workloads"
)

// Failure is the nodes that a question has drained or lost.
type Failure struct {
	Nodes []string
	Zone  string // if they are a whole zone
}

// failover is for how long a database may be without a primary before that counts as harm. It is an assumption: well over the 50 s in
// which Kubernetes notices a dead node.
const failover = 2 * time.Minute

// finder reads the causes of one outcome.
type finder struct {
	Failure
	outcome     *whatif.Outcome
	databases   []*workloads.Database
	before, end *store.View
	trial       *scheduler.Trial // of the end, made when a pod fits nowhere
	spares      *spares          // see spareNodes
}

// Find returns the harm in the outcome of a run, lost data first. It leaves out what no cluster can avoid: a short failover, and a workload that
// serves on without the pods that only the lost zone can hold.
func Find(rec *sim.Recording, o *whatif.Outcome, failure Failure, databases []*workloads.Database) (all []Harm) {
	f := &finder{Failure: failure, outcome: o, databases: databases, before: o.Before, end: o.End}
	for _, l := range o.Lost {
		h := lost(l)
		at := slices.IndexFunc(all, func(known Harm) bool { return known.Cause.Data == h.Cause.Data })
		if at < 0 {
			at, all = len(all), append(all, h)
		}
		all[at].losses = append(all[at].losses, loss{l, slices.ContainsFunc(o.LostEarly, l.SameData)})
	}
	for i := range o.Workloads {
		if w := &o.Workloads[i]; w.Kind != "DaemonSet" {
			all = append(all, f.of(w)...)
		}
	}
	for _, h := range all {
		for i := range h.Changes {
			h.Changes[i].print(rec.Scenario.CommandContext())
		}
	}
	if len(f.Nodes) == 1 && f.before.Len(store.Node) == 1 {
		return ofOnlyNode(all, f.Nodes[0])
	}
	return all
}

// ofOnlyNode makes one harm of the outages that follow from having no other node.
func ofOnlyNode(all []Harm, node string) []Harm {
	down := map[Subject]bool{}
	follows := func(h Harm) bool { return h.Effect.Outage() && h.Cause.Kind != NoController }
	for _, h := range all {
		if follows(h) {
			down[h.Cause.Of] = true
		}
	}
	if len(down) == 0 {
		return all
	}
	only := Harm{Cause: Cause{Kind: OnlyNode, Of: Subject{Kind: "Node", Name: node}, There: len(down)}, Effect: Down, Lasts: true}
	return append(slices.DeleteFunc(all, func(h Harm) bool { return follows(h) || h.Effect == Short }), only)
}

// lost returns the harm of a loss of data.
func lost(l whatif.Loss) Harm {
	c := Cause{Kind: VolumeLost, Of: Subject(l.Of), Data: l.String()}
	switch {
	case l.Kind == measure.NotKept:
		c.Kind, c.Data = DataNotKept, c.Of.String()+" has its data in "+l.Volume+", which does not follow a pod"
	case l.Terminating:
		c.Kind = ClaimTerminating
	}
	return Harm{Cause: c, Effect: LosesData, Lasts: true}
}

// of returns the harm to one workload.
func (f *finder) of(w *measure.Workload) (all []Harm) {
	var blockers []whatif.Blocker
	for _, d := range f.outcome.Drains {
		blockers = append(blockers, slices.DeleteFunc(slices.Clone(d.Blockers), func(b whatif.Blocker) bool { return b.Of != w.Ref })...)
	}
	if !w.Hurt() && blockers == nil {
		return nil
	}
	pods := PodsOf(Subject(w.Ref), f.before)
	if w.Kind == "Pod" && w.Hurt() {
		if len(pods) > 0 && pods[0].Annotations[corev1.MirrorPodAnnotationKey] != "" {
			return nil // a static pod belongs to its node
		}
		return []Harm{{Cause: Cause{Kind: NoController, Of: Subject(w.Ref)}, Effect: Down, Lasts: true}}
	}
	outage, out := outageOf(w)
	if out {
		all = append(all, f.exposed(w, outage, pods))
	}
	misfits, waits := f.misfits(w)
	for _, h := range misfits {
		if out && outage.Lasts {
			h.Effect = outage.Effect
		} else if slices.ContainsFunc(blockers, f.waitsForPods) {
			h.Effect = Blocks
		}
		all = append(all, h)
	}
	if !waits && w.Short() > 0 {
		all = append(all, f.missing(w))
	}
	for _, b := range blockers {
		if h := f.blocked(b); (misfits == nil || !f.waitsForPods(b)) && !has(all, h.Cause) {
			all = append(all, h)
		}
	}
	return all
}

// missing returns why a workload is short of pods although none waits for a node. An ordered set creates no pod after one that is not Ready
// (pkg/controller/statefulset/stateful_set_control.go:processReplica).
func (f *finder) missing(w *measure.Workload) Harm {
	h := Harm{Cause: Cause{Kind: NotBack, Of: Subject(w.Ref)}, Effect: Short, Lasts: true}
	set, there := store.Get[*appsv1.StatefulSet](f.end, w.Namespace, w.Name)
	if !there || w.Kind != "StatefulSet" {
		return h
	}
	before, end := PodsOf(h.Cause.Of, f.before), PodsOf(h.Cause.Of, f.end)
	unready := slices.IndexFunc(before, func(p *corev1.Pod) bool { return !serves(p) })
	proves := func(p *corev1.Pod) bool {
		return serves(p) && p.Labels[appsv1.StatefulSetRevisionLabel] == set.Status.UpdateRevision
	}
	switch {
	case set.Spec.PodManagementPolicy != appsv1.ParallelPodManagement && unready >= 0 && len(end) < len(before):
		h.Cause.Kind, h.Cause.Pod = InOrder, before[unready].Name
	case set.Status.UpdateRevision != set.Status.CurrentRevision && !slices.ContainsFunc(end, proves):
		h.Cause.Kind = BrokenTemplate
		undo := fix.Typed(kubecmd.On(set).Undo(0)).Settling(toStart)
		h.Changes = []Change{change(UndoRollout, "undo the rollout of "+h.Cause.Of.String(), undo)}
	}
	return h
}

func has(all []Harm, c Cause) bool {
	return slices.ContainsFunc(all, func(h Harm) bool { return h.Cause.Kind == c.Kind && h.Cause.Of == c.Of })
}

// outageOf returns the worst that has happened to a workload, without a cause.
func outageOf(w *measure.Workload) (h Harm, out bool) {
	lack, span := w.Outage()
	failsOver := lack == measure.LacksPrimary && !span.Lasts && span.For <= failover
	if lack == measure.LacksNothing || failsOver {
		return h, false
	}
	h.Effect = EffectOf(lack)
	if h.Lasts = span.Lasts; !h.Lasts {
		h.Seconds = int(math.Ceil(span.For.Seconds()))
	}
	return h, true
}

// exposed gives an outage its cause: why the other pods of the workload were not enough.
func (f *finder) exposed(w *measure.Workload, h Harm, pods []*corev1.Pod) Harm {
	there := slices.DeleteFunc(slices.Clone(pods), func(p *corev1.Pod) bool { return !serves(p) || !f.gone(p.Spec.NodeName) })
	c := Cause{Of: Subject(w.Ref), There: len(there), Ready: w.Before.Ready}
	switch {
	case w.Wants == 1:
		c = Cause{Kind: SingleReplica, Of: c.Of}
		h.Changes, h.Doubt = f.moreReplicas(w)
	case h.Effect == NoPrimary:
		c = Cause{Kind: NoFailover, Of: c.Of}
	case c.Ready < w.Wants && c.Ready <= max(w.Majority, 1):
		c, h.Changes = Cause{Kind: FewReady, Of: c.Of, Ready: c.Ready, Needs: w.Wants}, f.roomForWaiting(w.Ref)
	case c.Ready-c.There >= max(w.Majority, 1): // the others were enough, and failed too
		c = Cause{Kind: NotBack, Of: c.Of}
	case f.Zone != "":
		c.Kind, c.Place, c.Volumes = OneZone, f.Zone, len(there) > 0 && len(tiedVolumes(there[0], f.before)) > 0
		h.Changes = f.apart(w, pods, there, corev1.LabelTopologyZone)
	default:
		var nodes []string
		for _, pod := range there {
			nodes = append(nodes, pod.Spec.NodeName)
		}
		c.Kind, c.Place = OneNode, words.And(slices.Compact(slices.Sorted(slices.Values(nodes))))
		h.Changes = f.apart(w, pods, there, corev1.LabelHostname)
	}
	h.Cause = c
	return h
}

// waitsForPods reports whether a drain would go on if the pods that it has evicted were Ready again.
func (f *finder) waitsForPods(b whatif.Blocker) bool {
	return b.Reason == whatif.ByBudget && b.Budgets[0].AllowedBefore > 0
}

// blocked returns the harm of a pod that a drain could not remove.
func (f *finder) blocked(b whatif.Blocker) Harm {
	h := Harm{Cause: Cause{Kind: NotEvicted, Of: Subject(b.Of)}, Effect: Blocks, Lasts: true}
	var budgets []*policyv1.PodDisruptionBudget
	for _, budget := range b.Budgets {
		if pdb, there := store.Get[*policyv1.PodDisruptionBudget](f.end, b.Pod.Namespace, budget.Name); there {
			budgets, h.Cause.Budgets = append(budgets, pdb), append(h.Cause.Budgets, pdb.Name)
		}
	}
	switch {
	case b.Reason == whatif.NoController:
		h.Cause.Kind = NoController
	case len(budgets) > 1:
		h.Cause.Kind, h.Changes = SeveralBudgets, []Change{oneBudget(budgets)}
	case len(budgets) == 1 && fixes.AllowsNothing(budgets[0]):
		h.Cause.Kind, h.Cause.Needs = BudgetNever, b.Budgets[0].Needs
		h.Changes = []Change{allowOne(budgets[0])}
	case len(budgets) == 1:
		h.Cause.Kind, h.Cause.Needs, h.Cause.Ready = BudgetSpent, b.Budgets[0].Needs, b.Budgets[0].Healthy
		if pod, there := store.Get[*corev1.Pod](f.end, b.Pod.Namespace, b.Pod.Name); there && !condition.PodReady(pod) {
			h.Changes = []Change{evictUnready(budgets[0])}
		} else {
			h.Changes = f.roomForWaiting(b.Of)
		}
	default:
		h.Cause.Pod = stableName(b.Of, b.Pod.Name)
	}
	return h
}

// PodsOf returns the pods of a workload that have not ended, by name.
func PodsOf(of Subject, view *store.View) (all []*corev1.Pod) {
	for pod := range store.In[*corev1.Pod](view, of.Namespace) {
		if Subject(measure.OwnerOf(pod, view)) == of && !condition.PodTerminal(pod) {
			all = append(all, pod)
		}
	}
	slices.SortFunc(all, func(a, b *corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	return all
}

func serves(pod *corev1.Pod) bool { return condition.PodReady(pod) && pod.DeletionTimestamp == nil }

func (f *finder) gone(node string) bool { return slices.Contains(f.Nodes, node) }

// stableName returns the name of a pod, or "" if it is drawn anew for each.
func stableName(of measure.Ref, pod string) string {
	if of.Kind == "Deployment" || of.Kind == "ReplicaSet" {
		return ""
	}
	return pod
}
