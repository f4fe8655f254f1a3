package nodes

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/stuck"
)

// RivalBudgets reports drains that failed because several budgets select one pod, while that is so and the pod's node is still cordoned.
func RivalBudgets(s *Snapshot) (found []Finding) {
	told := map[store.Key]bool{}
	for i := range s.Events {
		refusals, _ := s.Events[i].Data.(store.Refusals)
		for _, r := range refusals {
			pod, there := store.Get[*corev1.Pod](s.View, r.Pod.Namespace, r.Pod.Name)
			if !r.Final || told[r.Pod] || !there || pod.DeletionTimestamp != nil {
				continue
			}
			node, known := store.Get[*corev1.Node](s.View, "", pod.Spec.NodeName)
			if budgets := BudgetsOf(s, pod); known && node.Spec.Unschedulable && len(budgets) > 1 {
				told[r.Pod] = true
				found = append(found, rivals(s, pod, budgets, &s.Events[i])...)
			}
		}
	}
	return found
}

// rivals reports the budgets of one pod. One of them is to stay: the strictest for the pods of its owner, and of equals the widest, which protects others, too.
func rivals(s *Snapshot, pod *corev1.Pod, budgets []*policyv1.PodDisruptionBudget, refusal *record.Event) []Finding {
	strict := func(pdb *policyv1.PodDisruptionBudget) int { return max(1, spares(s, pdb, pod)) } // one that spares none is to spare one: no drain ends otherwise
	slices.SortStableFunc(budgets, func(a, b *policyv1.PodDisruptionBudget) int {
		return cmp.Or(cmp.Compare(strict(a), strict(b)), len(selected(s, b))-len(selected(s, a)),
			conditions(a)-conditions(b))
	})
	keep, rest := budgets[0], budgets[1:]
	names := make([]string, len(rest))
	for i, pdb := range rest {
		names[i] = pdb.Name
	}
	var again kubecmd.Line
	if step := s.Step(refusal.Name); step != nil {
		if c, typed := step.Do.(lang.Kubectl); typed {
			again = kubecmd.Written(c)
		}
	}
	f := Finding{
		Goal:  stuck.EvictedGoal{Pod: pod},
		State: "evictions of " + snapshot.NameOf(pod) + " fail", Since: refusal.At, Forever: true,
		From: []int{refusal.Seq},
		Rule: fmt.Sprintf("A pod that matches more than one PodDisruptionBudget cannot be evicted, whatever the budgets allow. %s matches %s and %s.",
			snapshot.NameOf(pod), strings.Join(names, ", "), keep.Name),
		Source: "pkg/registry/core/pod/storage/eviction.go:Create",
	}
	if refusal.Seq != 0 { // else a dump has only the cordon
		f.Rule += " The drain gave up and " + pod.Spec.NodeName + " stays cordoned."
	}
	for _, pdb := range budgets {
		f.Related = append(f.Related, stuck.ObjectOf(pdb))
		f.Details = append(f.Details, fmt.Sprintf("%s selects %d pods and allows %d of them to be down", pdb.Name, len(selected(s, pdb)), spare(pdb)))
	}
	cure, _ := alone(s, keep, rest, pod, again)
	f.Cure = []Cure{cure}
	for i, other := range rest {
		if strict(other) > strict(keep) {
			break
		}
		others := slices.Concat(budgets[:i+1], budgets[i+2:])
		if cure, deletes := alone(s, other, others, pod, again); !deletes && cure.Typed() {
			f.Cure = append(f.Cure, cure)
		}
	}
	return []Finding{stuck.Complete(s, stuck.ObjectOf(rest[0]), f)}
}

// alone leaves a pod to one of its budgets. Another one is deleted only if that one protects all of its pods; else it is to leave these pods out.
func alone(
	s *Snapshot, keep *policyv1.PodDisruptionBudget, others []*policyv1.PodDisruptionBudget, pod *corev1.Pod, again kubecmd.Line,
) (cure Cure, deletes bool) {
	var line kubecmd.Line
	for _, pdb := range others {
		if !slices.ContainsFunc(selected(s, pdb), func(pod *corev1.Pod) bool { return !selects(keep, pod) }) {
			line, deletes = line.Then(kubecmd.On(pdb).Delete()), true
		} else if narrowed := narrowed(s, pdb, keep); narrowed != nil {
			line = line.Then(narrowed)
		} else {
			return stuck.Manual("change the selector of " + pdb.Name + " to exclude the pods of " + keep.Name + ", then drain the node again"), deletes
		}
	}
	if spare(keep) == 0 {
		line = line.Then(oneDown(s, keep, pod))
	}
	return stuck.Typed(line.Then(again), keep.Name+" still protects "+snapshot.NameOf(pod)), deletes
}

// spare is how many of its pods a budget lets be down when all others are healthy (pkg/controller/disruption/disruption.go:updatePdbStatus).
func spare(pdb *policyv1.PodDisruptionBudget) int {
	return int(max(0, pdb.Status.ExpectedPods-pdb.Status.DesiredHealthy))
}

// spares is how many of the pods with the same owner as this one may be down at once as far as a budget is concerned. A wide budget may spare all of them.
func spares(s *Snapshot, pdb *policyv1.PodDisruptionBudget, pod *corev1.Pod) int {
	kin := 0
	for other := range store.In[*corev1.Pod](s.View, pod.Namespace) {
		if s.OwnerOf(other) == s.OwnerOf(pod) {
			kin++
		}
	}
	return min(spare(pdb), kin)
}

// conditions counts what a budget's selector asks for.
func conditions(pdb *policyv1.PodDisruptionBudget) int {
	return len(pdb.Spec.Selector.MatchLabels) + len(pdb.Spec.Selector.MatchExpressions)
}

// selected are the pods that a budget selects.
func selected(s *Snapshot, pdb *policyv1.PodDisruptionBudget) (pods []*corev1.Pod) {
	for pod := range store.In[*corev1.Pod](s.View, pdb.Namespace) {
		if selects(pdb, pod) {
			pods = append(pods, pod)
		}
	}
	return pods
}

// narrowed takes another budget's pods out of a wider one, if one label tells them apart; else it is nil.
func narrowed(s *Snapshot, wide, other *policyv1.PodDisruptionBudget) kubecmd.Line {
	pods := selected(s, wide)
	for _, key := range slices.Sorted(maps.Keys(other.Spec.Selector.MatchLabels)) {
		value := other.Spec.Selector.MatchLabels[key]
		if slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return (pod.Labels[key] == value) != selects(other, pod) }) {
			continue
		}
		all := append(slices.Clone(wide.Spec.Selector.MatchExpressions), metav1.LabelSelectorRequirement{Key: key, Operator: metav1.LabelSelectorOpNotIn, Values: []string{value}})
		text, _ := json.Marshal(all)
		return kubecmd.On(wide).Merge(`{"spec":{"selector":{"matchExpressions":` + string(text) + `}}}`)
	}
	return nil
}
