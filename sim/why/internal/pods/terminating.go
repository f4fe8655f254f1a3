package pods

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// deletionOf is when a pod's deletion was asked for, and the event that reported it.
func deletionOf(s *Snapshot, pod *corev1.Pod) (since time.Duration, seq int) {
	if e := s.LastAbout("Pod", snapshot.NameOf(pod), trace.VerbDelete, ""); e != nil {
		return e.At, e.Seq
	}
	return s.Since(pod.DeletionTimestamp.Time), 0
}

// KeptByFinalizers explains a pod that has ended, and that somebody's finalizer keeps.
func KeptByFinalizers(s *Snapshot, pod *corev1.Pod) *Finding {
	if pod.DeletionTimestamp == nil || len(pod.Finalizers) == 0 || pod.DeletionGracePeriodSeconds == nil || *pod.DeletionGracePeriodSeconds > 0 {
		return nil
	}
	since, seq := deletionOf(s, pod)
	f := &Finding{
		State: snapshot.StateOf(pod), Since: since, Forever: true, From: []int{seq},
		Rule:   fmt.Sprintf("A deleted object stays until all its finalizers are removed. Nothing removes %s. The pod's containers have stopped", strings.Join(pod.Finalizers, ", ")),
		Source: storage.FinalizerSource,
		Cure:   []Cure{storage.RemoveFinalizers(pod)},
	}
	set := s.SetOf(pod)
	if set != nil {
		f.Rule += ". Its StatefulSet creates no replacement while the pod exists"
	}
	f.Rule += "."
	if set != nil && slices.ContainsFunc(pod.Finalizers, func(name string) bool { return slices.Contains(set.Spec.Template.Finalizers, name) }) {
		f.Details = []string{"the template of " + set.Name + " gives each of its pods this finalizer: the next deleted pod will hang too, unless the finalizer's controller runs again or you remove spec.template.metadata.finalizers"}
	}
	return f
}

// KeptBySilentNode explains a deleted pod whose kubelet cannot confirm that it has ended.
func KeptBySilentNode(s *Snapshot, pod *corev1.Pod) *Finding {
	if pod.DeletionTimestamp == nil {
		return nil
	}
	q := s.SilenceOf(pod.Spec.NodeName)
	if q == nil || q.Booting || nodes.IsOutOfService(s, q.Node) {
		return nil
	}
	since, seq := deletionOf(s, pod)
	f := &Finding{
		State: snapshot.StateOf(pod), Since: since, Forever: true, From: []int{q.Seq, seq},
		Source: "pkg/kubelet/status/status_manager.go:canBeDeleted; pkg/controller/statefulset/stateful_set_control.go:processReplica",
		Links: []string{"https://github.com/kubernetes/kubernetes/issues/54368", "https://github.com/kubernetes/kubernetes/issues/74947",
			"https://github.com/kubernetes/enhancements/pull/1116"},
	}
	f.Cite(inspect.DeletedPod, ", but ", q.Describe(s)+".")
	if set := s.SetOf(pod); set != nil && !slices.ContainsFunc(s.Rec.Scenario.Objects, func(m lang.Manifest) bool {
		return m.MadeFor != nil && m.MadeFor.Operator.OwnsPods && m.MadeFor.In(set.Name) != nil // the real cluster has no such set
	}) {
		f.Rule += " " + inspect.NoSecond(pod.Name).Text + "."
	}
	nodes.CureLostNode(s, f, pod, q)
	if nodes := nodes.Reachable(s, pod); q.Off && len(nodes) == 1 && nodes[0].Name == q.Node {
		for _, claim := range snapshot.ClaimsOf(pod) {
			f.Cure = append(f.Cure, stuck.Typed(kubecmd.Named(store.PersistentVolumeClaim, pod.Namespace, claim).Delete(kubecmd.NoWait).Then(kubecmd.On(pod).Delete(kubecmd.Force)), "only if the machine is off for good, since no other node can use the volume").WithRemarks(storage.EmptyRemark(s, pod)))
		}
	}
	return f
}

// Overdue explains a pod that is still there long after its grace period, on a node that is heard of.
func Overdue(s *Snapshot, pod *corev1.Pod) *Finding {
	if pod.DeletionTimestamp == nil || pod.Spec.NodeName == "" || nodes.IsOutOfService(s, pod.Spec.NodeName) {
		return nil
	}
	if !s.NodeReports(pod) || !s.Impatient(s.Since(pod.DeletionTimestamp.Time)) {
		return nil
	}
	since, seq := deletionOf(s, pod)
	f := &Finding{
		State: snapshot.StateOf(pod), Since: since, Forever: true, From: []int{seq},
		Source: inspect.DeletedPod.Source,
		Cure: []Cure{stuck.Manual("check the kubelet of " + pod.Spec.NodeName + ": its log and its connection to the API server"),
			stuck.Typed(kubecmd.On(pod).Delete(kubecmd.Force)).Warned("the old process may keep running alongside its replacement")},
	}
	f.Cite(inspect.DeletedPod, "; ", fmt.Sprintf("its grace period expired%s, "+
		"but the kubelet of %s has not confirmed.", s.When(" at ", s.Since(pod.DeletionTimestamp.Time)), pod.Spec.NodeName))
	stuck.BlameOutage(s, f, stuck.ApiServer, "The kubelet learns of a deletion from the API server")
	return f
}
