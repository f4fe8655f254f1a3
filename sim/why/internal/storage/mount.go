package storage

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/why/internal/stuck"
)

// Mounting explains a pod whose volumes are attached and not mounted yet, since it was bound; nil for one without volumes. The kubelet says
// nothing meanwhile. With an fsGroup it first changes the owner of every file, unless the policy is OnRootMismatch and the root is right already.
func Mounting(s *Snapshot, pod *corev1.Pod, bound *record.Event) *Finding {
	claims := snapshot.ClaimsOf(pod)
	if len(claims) == 0 || len(pod.Status.ContainerStatuses) > 0 && pod.Status.ContainerStatuses[0].State.Running != nil {
		return nil
	}
	if s.LastAbout("Pod", snapshot.NameOf(pod), trace.VerbEvent, "Pulling") != nil && pulledSince(s, pod, bound) {
		return nil
	}
	f := &Finding{
		State: snapshot.StateOf(pod), Since: bound.At, From: []int{bound.Seq}, Until: fmt.Sprintf("its volumes are mounted, which takes %v (the latency mount)", s.Rec.Scenario.Latency("mount")),
		Rule:   inspect.Mounting.Text + ", which is in progress.",
		Source: inspect.Mounting.Source,
	}
	for _, fault := range s.FaultsOf("storage") {
		if do, is := fault.Step.Do.(lang.Storage); is && do.Operation == "mount" && do.How == "hangs" {
			f.Hoped, f.Until = true, "its volumes are mounted"
			f.Details = append(f.Details, "the kubelet reports a hung mount only after 2 minutes; mounts hang because of "+fault.Words())
		}
	}
	context := pod.Spec.SecurityContext
	if context == nil || context.FSGroup == nil || context.FSGroupChangePolicy != nil && *context.FSGroupChangePolicy == corev1.FSGroupChangeOnRootMismatch {
		return f
	}
	f.Rule = fmt.Sprintf("Each time a pod starts, the kubelet changes the group of every file on its volumes to %d (fsGroup), one by one, before it starts a container. With many files that takes a long time.", *context.FSGroup)
	f.Source = "pkg/volume/volume_linux.go; kubernetes.io/docs/tasks/configure-pod-container/security-context/#configure-volume-permission-and-ownership-change-policy-for-pods"
	f.Cure = []Cure{stuck.Manual("for next time: securityContext.fsGroupChangePolicy: OnRootMismatch in the template, which checks only the volume's root")}
	return f
}

// pulledSince reports whether the kubelet has got to a pod's images since an event.
func pulledSince(s *Snapshot, pod *corev1.Pod, e *record.Event) bool {
	_, pulling := s.Told(pod, "Pulling")
	return pulling != nil && pulling.Seq > e.Seq
}

// storageFails completes a finding about a pod whose volume is not mounted because the storage system fails, or does not answer.
func storageFails(s *Snapshot, pod *corev1.Pod, message string, f *Finding) {
	if !strings.Contains(message, "MountDevice") || strings.Contains(message, "wrong fs type") {
		return
	}
	for _, fault := range s.FaultsOf("storage") {
		if do, is := fault.Step.Do.(lang.Storage); !is || do.Operation != "mount" {
			continue
		}
		f.Rule += " The storage system does not mount the volume on " + pod.Spec.NodeName + "."
		f.Accused = fault.Begun.Seq
		f.Cure = append([]Cure{stuck.Repair("repair the volume's server or the network path to it from " + pod.Spec.NodeName + "; the kubelet then mounts the volume")}, otherNode(s, pod)...)
		for _, c := range EmptyCure(s, pod) {
			c.SkipTrial()
			c.Stays = true
			c = c.WithRemarks(stuck.Remark{Text: "only if the server is gone for good; not tried: " + fault.Words() + " affects new volumes too"})
			f.Cure = append(f.Cure, c)
		}
		return
	}
}
