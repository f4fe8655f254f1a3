package pods

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// InitRuns explains a pod whose init container has started and does not end.
func InitRuns(s *Snapshot, pod *corev1.Pod) *Finding {
	if !stuck.Starting(pod) || !s.NodeReports(pod) {
		return nil
	}
	for i := range pod.Status.InitContainerStatuses {
		status := &pod.Status.InitContainerStatuses[i]
		spec := stuck.Container(pod, status.Name)
		if spec == nil || status.State.Running == nil || spec.RestartPolicy != nil && *spec.RestartPolicy == corev1.ContainerRestartPolicyAlways {
			continue // a sidecar is not to end
		}
		since := s.Since(status.State.Running.StartedAt.Time)
		if s.At-since < 4*s.Patience() {
			return nil
		}
		f := &Finding{
			State: snapshot.StateOf(pod), Since: since, Hoped: true, Until: fmt.Sprintf("%s has finished, which takes %v (the latency initContainer)", spec.Name, s.Rec.Scenario.Latency("initContainer")),
			Rule:   fmt.Sprintf("A pod's init containers run one at a time. Its other containers start once all of them have completed. %s is still running.", spec.Name),
			Source: "pkg/kubelet/kuberuntime/kuberuntime_container.go:computeInitContainerActions",
			Cure:   []Cure{stuck.Typed(kubecmd.On(pod).Logs(spec.Name), "shows what the container is doing")},
		}
		if e := s.LastAbout(trace.KindContainer, snapshot.NameOf(pod)+"/"+spec.Name, trace.VerbStart, ""); e != nil {
			f.Since, f.From = e.At, []int{e.Seq}
		}
		if command := strings.Join(append(append([]string{}, spec.Command...), spec.Args...), " "); command != "" {
			f.Details = append(f.Details, "it runs: "+command)
			f.Details = append(f.Details, emptyServices(s, pod, spec.Name)...)
			f.Cure = append(f.Cure, stuck.Manual("check what it is waiting for: "+command))
		}
		return f
	}
	return nil
}

// emptyServices describes which of the Services that the programs of a container are given have no pod that is Ready.
func emptyServices(s *Snapshot, pod *corev1.Pod, container string) (lines []string) {
	script := stuck.ForReader(s, pod).Script(container)
	for service := range store.In[*corev1.Service](s.View, pod.Namespace) {
		if len(service.Spec.Selector) == 0 || !script.Addresses(service.Name) {
			continue
		}
		serves := false
		for other := range store.In[*corev1.Pod](s.View, pod.Namespace) {
			serves = serves || snapshot.Settled(other) && labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(other.Labels))
		}
		if !serves {
			lines = append(lines, "it refers to Service "+service.Name+", which has no Ready pod")
		}
	}
	return lines
}
