package nodes

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/why/internal/stuck"
)

// highestUserPriority is the most that a PriorityClass of one's own may have (pkg/apis/scheduling/types.go:HighestUserDefinablePriority).
const highestUserPriority = 1_000_000_000

func priorityOf(pod *corev1.Pod) int32 {
	if pod.Spec.Priority == nil {
		return 0
	}
	return *pod.Spec.Priority
}

// outrank offers a pod of a set a higher priority than those that take its room: the scheduler then evicts them
// (pkg/scheduler/framework/preemption/preemption.go:Preempt).
func outrank(s *Snapshot, f *Finding, pod *corev1.Pod, fill *filler) {
	set, theirs := s.SetOf(pod), priorityOf(fill.pods[0])
	for _, other := range fill.pods {
		theirs = max(theirs, priorityOf(other))
	}
	if set == nil || theirs < priorityOf(pod) || theirs >= highestUserPriority {
		return
	}
	if theirs > priorityOf(pod) {
		f.Rule += fmt.Sprintf(" The scheduler does not evict pods with a higher priority: these have %d, while %s has %d.", theirs, snapshot.NameOf(pod), priorityOf(pod))
	}
	var class *schedulingv1.PriorityClass // the lowest that is enough
	for c := range store.All[*schedulingv1.PriorityClass](s.View) {
		preempts := c.PreemptionPolicy == nil || *c.PreemptionPolicy == corev1.PreemptLowerPriority
		if preempts && c.Value > theirs && c.Value <= highestUserPriority && (class == nil || c.Value < class.Value) {
			class = c
		}
	}
	create, note, applied := kubecmd.Line{}, "", stuck.AppliedFile{}
	if class == nil {
		class = &schedulingv1.PriorityClass{TypeMeta: metav1.TypeMeta{APIVersion: schedulingv1.SchemeGroupVersion.String(), Kind: "PriorityClass"}, Value: theirs + 1}
		class.Name = set.Name + "-first"
		file := "priorityclass-" + class.Name + ".yaml"
		f.Needs(map[string][]lang.Manifest{file: {{Object: class}}})
		applied = stuck.AppliedFile{Name: file, Is: fmt.Sprintf("a PriorityClass with the value %d", class.Value)}
		create, note = kubecmd.Apply(file), applied.String()
	}
	at := len(f.Cure)
	if _, stateless := fill.owner.(*appsv1.Deployment); stateless && fill.places(s) != "" && f.Accused == 0 {
		at = 0 // nobody has to do without anything
	}
	c := stuck.Typed(create.Then(loosened(set, pod, fmt.Sprintf(`{"op":"add","path":"/spec/template/spec/priorityClassName","value":"%s"}`, class.Name))),
		"the scheduler then evicts pods of lower priority to make room", note, stuck.OthersWait(set))
	c.Applied = applied
	f.Cure = slices.Insert(f.Cure, at, c)
}
