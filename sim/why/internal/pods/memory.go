package pods

import (
	"fmt"
	"regexp"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/stuck"
)

// memoryCure raises the limit of a container that is killed because it comes to use more. There is none for any other, and for one that grows without
// end, which no limit helps.
func memoryCure(s *Snapshot, pod *corev1.Pod, status *corev1.ContainerStatus) []Cure {
	ended, set, spec := status.LastTerminationState.Terminated, s.SetOf(pod), stuck.Container(pod, status.Name)
	if status.State.Terminated != nil {
		ended = status.State.Terminated
	}
	if ended == nil || ended.Reason != trace.ReasonOOMKilled || set == nil || spec == nil {
		return nil
	}
	most, ends := s.Rec.Scenario.Runs.Of(set).Memory.Peak()
	if limit := spec.Resources.Limits.Memory(); !ends || limit.IsZero() || limit.Value() >= most {
		return nil
	}
	const mebi = 1 << 20
	spare := most / 10
	enough := resource.NewQuantity((most+spare+mebi-1)/mebi*mebi, resource.BinarySI)
	raise := stuck.Recontained(set, spec.Name, `"resources":{"limits":{"memory":"`+enough.String()+`"}}`)
	return []Cure{stuck.Typed(raise.Then(kubecmd.On(pod).Delete()), "10% above the process's peak usage", stuck.OthersWait(set))}
}

// outOfMemoryInDump completes the finding about a container of a real cluster that was OOMKilled. No dump shows how much it needs, so no
// value can be tried.
func outOfMemoryInDump(s *Snapshot, pod *corev1.Pod, spec *corev1.Container, f *Finding) {
	limit := spec.Resources.Limits.Memory()
	fix := "raise the memory limit of " + spec.Name + " above " + limit.String()
	if limit.IsZero() {
		f.Overrule(fmt.Sprintf("The kernel killed %s for lack of memory (OOMKilled). It has no memory limit of its own and requests %s, so its pod or its node "+
			"%s ran out. %s.", spec.Name, spec.Resources.Requests.Memory(), pod.Spec.NodeName, inspect.BackOff.Text))
		fix = "make " + spec.Name + " request as much memory as it uses"
	}
	more := stuck.Manual(fix+", or make it use less", "not tried: the dump does not show how much it needs")
	more.Stays = true
	f.Cure = append(stuck.Renewal(s, pod), more)
}

// limitedBy says that the memory limit of a container comes from a LimitRange, since its manifest does not have it
// (plugin/pkg/admission/limitranger/admission.go:mergePodResourceRequirements); "" if it states one.
func limitedBy(s *Snapshot, pod *corev1.Pod, name string) string {
	spec := stuck.Container(pod, name)
	if spec == nil {
		return ""
	}
	for _, said := range defaultedMemory.FindAllStringSubmatch(pod.Annotations["kubernetes.io/limit-ranger"], -1) {
		if said[1] != name {
			continue
		}
		limit := spec.Resources.Limits[corev1.ResourceMemory]
		for limits := range store.In[*corev1.LimitRange](s.View, pod.Namespace) {
			for i := range limits.Spec.Limits {
				if is, has := limits.Spec.Limits[i].Default[corev1.ResourceMemory]; has && is.Cmp(limit) == 0 {
					return fmt.Sprintf("its manifest has no memory limit: %s is the default from LimitRange %s, which applies to all such containers in the namespace", limit.String(), limits.Name)
				}
			}
		}
		return "its manifest has no memory limit: a LimitRange has set " + limit.String()
	}
	return ""
}

// defaultedMemory matches the containers in the annotation of a pod whose memory limit is a default: "cpu, memory limit for container db".
var defaultedMemory = regexp.MustCompile(`memory limit for container ([^;,\s]+)`)

// nodeIsFull explains a container that the kernel killed because its node had no memory left, whatever its own limit is.
func nodeIsFull(s *Snapshot, pod *corev1.Pod, status *corev1.ContainerStatus, f *Finding) bool {
	killed := s.Last(trace.KindContainer, snapshot.NameOf(pod)+"/"+status.Name, func(e *record.Event) bool { return e.Verb == trace.VerbKill || e.Verb == trace.VerbExit })
	if killed == nil {
		return false
	}
	oom, is := killed.Data.(trace.OutOfMemory)
	if !is || oom.Limit != "" {
		return false
	}
	asks := nodes.Requested(pod, corev1.ResourceMemory)
	f.Overrule(fmt.Sprintf("Node %s ran out of memory and the kernel killed %s, which was using %s. The kernel first kills processes that use far more than they request. %s requests %s.",
		pod.Spec.NodeName, status.Name, oom.Used, pod.Name, asks.String()))
	f.Source = "kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#node-out-of-memory-behavior"
	f.From = append(f.From, killed.Seq)
	f.Accused = s.Introduced(pod, func(older *corev1.Pod) bool {
		before := nodes.Requested(older, corev1.ResourceMemory)
		return before.Cmp(asks) <= 0
	})
	for other := range store.PodsOn(s.View, pod.Spec.NodeName) {
		set := s.SetOf(other)
		if set == nil || other.UID == pod.UID || condition.PodTerminal(other) {
			continue
		}
		if most, ends := s.Rec.Scenario.Runs.Of(set).Memory.Peak(); ends && most > 0 {
			asked := nodes.Requested(other, corev1.ResourceMemory)
			f.Details = append(f.Details, fmt.Sprintf("%s also runs there: it uses up to %s and requests %s", other.Name, resource.NewQuantity(most, resource.BinarySI), asked.String()))
		}
	}
	f.Cure = []Cure{stuck.Manual("make "+status.Name+" request as much memory as it uses", "the pod then waits until a node has that much free: add a node if none does")}
	return true
}
