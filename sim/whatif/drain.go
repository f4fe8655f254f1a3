package whatif

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/internal/measure"
)

// steps adds what became of the steps.
func (r *reader) steps(o *Outcome) {
	for i, result := range r.rec.Steps {
		command, _ := r.rec.Scenario.Steps[i].Do.(scenarios.Kubectl)
		known := len(o.Drains)
		if drain, is := command.Do.(cmdline.Drain); is && result.Began {
			o.Drains = append(o.Drains, r.drains(i, drain, result)...)
		}
		o.Drains = append(o.Drains, r.drainsWithin(i)...)
		blocked := slices.ContainsFunc(o.Drains[known:], func(d Drain) bool { return !d.Finished })
		if !blocked && (!result.Began || result.Err != nil) {
			o.Failed = append(o.Failed, Failure{i, result.Err})
		}
	}
}

// drains returns what became of each node of a drain.
func (r *reader) drains(step int, command cmdline.Drain, result sim.StepResult) (all []Drain) {
	view, took := r.End, result.Until-result.From
	if result.Over {
		view = r.viewAt(result.Until)
	} else {
		took = 0
	}
	pods, _ := labels.Parse(command.PodSelector)
	nodes, err := labels.Parse(command.Selector)
	if err != nil || pods == nil {
		return nil // the command says so
	}
	for node := range store.All[*corev1.Node](r.viewAt(result.From)) {
		named := slices.ContainsFunc(command.Names, func(n cmdline.Name) bool { return n.Name == node.Name })
		if !named && (len(command.Names) > 0 || !nodes.Matches(labels.Set(node.Labels))) {
			continue
		}
		d := Drain{Step: step, Node: node.Name, Over: result.Over, Since: result.From - r.Since, Took: took}
		if d.Finished = result.Over && result.Err == nil; !d.Finished {
			d.Blockers = r.blockers(node.Name, pods, command, view)
			d.Finished = len(d.Blockers) == 0 && len(command.Names) != 1
		}
		all = append(all, d)
	}
	return all
}

// blockers returns the pods that keep the drain of a node from ending.
func (r *reader) blockers(node string, selector labels.Selector, command cmdline.Drain, view *store.View) []Blocker {
	var refused, left []Blocker
	for pod := range store.PodsOn(view, node) {
		b := Blocker{Pod: store.KeyOf(pod), Of: measure.OwnerOf(pod, view)}
		_, mirror := pod.Annotations[corev1.MirrorPodAnnotationKey]
		daemon := b.Of.Kind == "DaemonSet" && !condition.PodTerminal(pod)
		if mirror || daemon && command.IgnoreDaemonSets || !selector.Matches(labels.Set(pod.Labels)) {
			continue
		}
		if b.Reason = refusal(pod, command); b.Reason != "" {
			refused = append(refused, b)
			continue
		}
		if pod.DeletionTimestamp != nil {
			b.Reason = NotTerminated
		} else {
			b.Budgets = r.budgets(pod, view)
			b.Reason = []Block{OtherBlock, ByBudget, ByBudgets}[min(len(b.Budgets), 2)]
		}
		left = append(left, b)
	}
	if len(refused) > 0 {
		return refused
	}
	return left
}

// refusal returns the reason for which kubectl does not even begin, or "". Source: k8s.io/kubectl pkg/drain/filters.go.
func refusal(pod *corev1.Pod, command cmdline.Drain) Block {
	owner := metav1.GetControllerOfNoCopy(pod)
	switch {
	case condition.PodTerminal(pod):
	case owner != nil && owner.Kind == "DaemonSet":
		return OfDaemonSet
	case !command.DeleteEmptyDir && slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.EmptyDir != nil }):
		return LocalStorage
	case owner == nil && !command.Force:
		return NoController
	}
	return ""
}

// budgets returns the budgets that select a pod.
func (r *reader) budgets(pod *corev1.Pod, view *store.View) (all []Budget) {
	for _, pdb := range Covering(view, pod) {
		b := Budget{Name: pdb.Name, Healthy: int(pdb.Status.CurrentHealthy), Needs: int(pdb.Status.DesiredHealthy)}
		if old, there := store.Get[*policyv1.PodDisruptionBudget](r.Before, pdb.Namespace, pdb.Name); there {
			b.AllowedBefore = int(old.Status.DisruptionsAllowed)
		}
		all = append(all, b)
	}
	return all
}

// Covering returns the PDBs that select one of some pods of a namespace.
func Covering(view *store.View, pods ...*corev1.Pod) (all []*policyv1.PodDisruptionBudget) {
	for pdb := range store.In[*policyv1.PodDisruptionBudget](view, pods[0].Namespace) {
		if slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return Covers(pdb, pod) }) {
			all = append(all, pdb)
		}
	}
	return all
}

// Covers reports whether a PDB selects a pod of its namespace.
func Covers(pdb *policyv1.PodDisruptionBudget, pod *corev1.Pod) bool {
	selector, err := metav1.LabelSelectorAsSelector(pdb.Spec.Selector)
	return err == nil && selector.Matches(labels.Set(pod.Labels))
}
