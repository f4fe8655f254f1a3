package storage

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/stuck"
)

// maxWaitForUnmount is after how long a volume that nobody needs is taken from a node that is not Ready
// (pkg/controller/volume/attachdetach/attach_detach_controller.go:DefaultTimerConfig).
const maxWaitForUnmount = 6 * time.Minute

// AttachedElsewhere explains a pod that waits for a volume which another node has.
func AttachedElsewhere(s *Snapshot, earlier Earlier, pod *corev1.Pod) *Finding {
	if !stuck.Starting(pod) {
		return nil
	}
	for _, name := range snapshot.ClaimsOf(pod) {
		volume := s.VolumeOf(pod.Namespace, name)
		if volume == nil || slices.Contains(volume.Spec.AccessModes, corev1.ReadWriteMany) || slices.Contains(volume.Spec.AccessModes, corev1.ReadOnlyMany) {
			continue
		}
		for _, va := range s.Attachments(volume.Name) {
			if va.Spec.NodeName == pod.Spec.NodeName {
				continue
			}
			if f := heldBy(s, earlier, pod, name, va); f != nil {
				return f
			}
		}
	}
	return nil
}

// heldBy says why a volume stays on the node of an attachment; nil if it is about to be detached.
func heldBy(s *Snapshot, earlier Earlier, pod *corev1.Pod, claim string, va *storagev1.VolumeAttachment) *Finding {
	holders := usersOn(s.View, claim, pod.Namespace, va.Spec.NodeName)
	f := waitsForVolume(s, pod, len(holders) > 0)
	if f == nil {
		return nil
	}
	quiet := s.SilenceOf(va.Spec.NodeName)
	if quiet != nil {
		f.From = append(f.From, quiet.Seq)
	}
	node, known := store.Get[*corev1.Node](s.View, "", va.Spec.NodeName)
	long := s.Impatient(f.Since)
	f.Cite(inspect.OneNode, ". ", "The volume of claim "+claim+" is attached to "+va.Spec.NodeName)
	at := slices.IndexFunc(holders, func(holder *corev1.Pod) bool { return guest(s, pod, holder) })
	switch {
	case at >= 0:
		holder := holders[at]
		f.Rule += ", where the pod " + holder.Name + " uses it. The volume belongs to that pod's own StatefulSet, so " + pod.Name + " has to run on the same node."
		f.Cure = besideCure(s, pod, holder, claim)
	case len(holders) > 0:
		f.Rule += ", where " + words.Plural(len(holders), "the pod ", "the pods ") + words.And(stuck.NamesOf(holders)) + words.Plural(len(holders), " still mounts it.", " still mount it.")
		if quiet != nil || !nodes.SharedClaim(s, pod, claim, f) {
			f.Cure = endHolders(s, pod, claim)
		}
		long = long || quiet != nil
	case va.DeletionTimestamp != nil:
		f.Rule += "."
		f.Related = append(f.Related, stuck.ObjectOf(va))
		notDetached(s, va, f)
		long = s.Impatient(s.Since(va.DeletionTimestamp.Time) + s.Patience())
	case known && condition.NodeReady(node):
		f.Rule += ", which is Ready and reports the volume as in use. Kubernetes force-detaches a volume only from a node that is not Ready."
		f.Cure = []Cure{stuck.Manual("find out why the kubelet of " + node.Name + " does not unmount the volume")}
		leftMounted(s, earlier, pod, node.Name, f)
	default:
		forced(s, f, claim, pod.Namespace, va.Spec.NodeName)
		long = true
	}
	if !long {
		return nil
	}
	return f
}

// notDetached says why a volume stays attached although its VolumeAttachment was deleted.
func notDetached(s *Snapshot, va *storagev1.VolumeAttachment, f *Finding) {
	if stuck.BlameOutage(s, f, stuck.CsiDriver, "The CSI driver has to detach the volume") {
		return
	}
	f.Rule += " The storage system was asked to detach the volume but has not done so."
	f.Cure = []Cure{stuck.Repair("check the CSI driver's log and repair the storage backend")}
	f.From = append(f.From, s.FaultEvents("storage")...)
	if failed := va.Status.DetachError; failed != nil {
		f.Details = append(f.Details, "the error is: "+strings.TrimSpace(failed.Message))
	}
}

// waitsForVolume begins a finding about a pod that cannot have its volume yet; nil if nothing shows that. Only the first pods that wait on a node are told
// (pkg/controller/volume/attachdetach/reconciler/reconciler.go:reportMultiAttachError), but it is certain if another pod uses the volume elsewhere.
func waitsForVolume(s *Snapshot, pod *corev1.Pod, used bool) *Finding {
	first, last := s.Told(pod, "FailedAttachVolume")
	if first == nil && used {
		first, _ = s.Told(pod, "Scheduled")
	}
	if first == nil {
		return nil
	}
	f := &Finding{
		State: snapshot.StateOf(pod), Since: first.At, Forever: true, From: []int{first.Seq}, Source: inspect.OneNode.Source,
		Links: []string{"https://github.com/longhorn/longhorn/issues/5345", "https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1107"},
	}
	if last != nil {
		f.Details = []string{last.Detail}
	}
	return f
}

// forced completes a finding about a volume that is taken by force from a node that is not heard of.
func forced(s *Snapshot, f *Finding, claim, namespace, node string) {
	due := unneeded(s, claim, namespace, node) + maxWaitForUnmount
	f.Rule += ", whose kubelet cannot confirm the unmount. " + inspect.ForcedDetach.Text + "."
	f.Forever, f.Ending, f.Due, f.Until = false, stuck.ForcedDetach, due, "the force detach after 6 minutes"+s.When(", at ", due.Round(time.Second))
	f.Cure = []Cure{stuck.Typed(kubecmd.Nodes(node).OutOfService(), "only if the machine is definitely off: the volume is detached at once; a process still running there would keep writing to it")}
}

// usersOn returns the pods on a node that mount a claim and have not ended. The volume is detached from there only when there is none
// (pkg/controller/volume/attachdetach/populator/desired_state_of_world_populator.go:findAndRemoveDeletedPods).
func usersOn(view *store.View, claim, namespace, node string) (all []*corev1.Pod) {
	for pod := range store.PodsOn(view, node) {
		if pod.Namespace == namespace && !condition.PodTerminal(pod) && slices.Contains(snapshot.ClaimsOf(pod), claim) {
			all = append(all, pod)
		}
	}
	return all
}

// unneeded is since when no pod on a node has needed a claim's volume.
func unneeded(s *Snapshot, claim, namespace, node string) time.Duration {
	frames := s.Rec.Frames
	since := s.At
	for i := len(frames) - 1; i >= 0; i-- {
		if frames[i].At > s.At {
			continue
		}
		if len(usersOn(frames[i].Store, claim, namespace, node)) > 0 {
			break
		}
		since = frames[i].At
	}
	return since
}

// NotAttached explains a pod whose volume cannot be attached to its own node, or mounted there.
func NotAttached(s *Snapshot, pod *corev1.Pod) *Finding {
	if !stuck.Starting(pod) || !s.NodeReports(pod) {
		return nil
	}
	for _, name := range snapshot.ClaimsOf(pod) {
		volume := s.VolumeOf(pod.Namespace, name)
		if volume == nil {
			continue
		}
		for _, va := range s.Attachments(volume.Name) {
			if va.Spec.NodeName == pod.Spec.NodeName && !va.Status.Attached && s.Impatient(s.Since(va.CreationTimestamp.Time)) {
				return attaching(s, pod, name, va)
			}
		}
	}
	first, last := s.Told(pod, "FailedMount")
	if first == nil || !s.Impatient(first.At) {
		return nil
	}
	f := &Finding{
		State: snapshot.StateOf(pod), Since: first.At, Forever: true, From: append(s.FaultEvents("storage"), last.Seq), Details: []string{last.Detail},
		Source: inspect.Mounting.Source,
		Cure:   append(otherNode(s, pod), stuck.Typed(kubecmd.On(pod).Delete(), "helps only if another node can mount the volume; otherwise fix what the message reports")),
	}
	f.Cite(inspect.Mounting, ". ", "The kubelet keeps retrying.")
	besideItsOriginal(s, pod, last.Detail, f)
	storageFails(s, pod, last.Detail, f)
	return f
}

func attaching(s *Snapshot, pod *corev1.Pod, claim string, va *storagev1.VolumeAttachment) *Finding {
	f := &Finding{
		State: snapshot.StateOf(pod), Since: s.Since(va.CreationTimestamp.Time), Forever: true,
		Rule: "The kubelet mounts a volume only after it is attached. The storage system has not attached the volume of claim " + claim + " to " +
			va.Spec.NodeName + ".",
		Source: "pkg/volume/csi/csi_attacher.go:waitForVolumeAttachmentWithLister",
		Cure:   []Cure{stuck.Repair("check the CSI attacher's log and repair the storage backend; the attacher retries automatically")},
	}
	f.Cure = append(f.Cure, otherNode(s, pod)...)
	f.From = s.FaultEvents("storage")
	if created := s.LastAbout("VolumeAttachment", va.Name, trace.VerbCreate, ""); created != nil {
		f.Since, f.From = created.At, append(f.From, created.Seq)
	}
	if first, last := s.Told(pod, "FailedAttachVolume"); first != nil {
		f.From = append(f.From, last.Seq)
	}
	if failed := va.Status.AttachError; failed != nil {
		f.Details = []string{"the error is: " + strings.TrimSpace(failed.Message)}
	}
	nodeIsFull(s, pod, va, f)
	stuck.BlameOutage(s, f, stuck.CsiDriver, "The CSI driver has to request the attachment")
	if volume := s.VolumeOf(pod.Namespace, claim); volume != nil {
		if kept := keeping(s, volume); kept != nil {
			marked(s, volume, kept, f)
		}
		erasedElsewhere(s, volume, f)
	}
	return f
}

// otherNode lets a pod of a set that waits for something on its node go to another one, if one takes it now. Without the cordon it may come back to the same.
func otherNode(s *Snapshot, pod *corev1.Pod) []Cure {
	node, known := store.Get[*corev1.Node](s.View, "", pod.Spec.NodeName)
	if !known || node.Spec.Unschedulable || s.SetOf(pod) == nil || !nodes.CanMove(s, pod) {
		return nil
	}
	return []Cure{stuck.Typed(kubecmd.On(node).Cordon().Then(kubecmd.On(pod).Delete()),
		"if only "+node.Name+" has this problem; the node takes no new pods until "+s.Command(kubecmd.On(node).Uncordon()))}
}

// Moving reports whether one of a pod's volumes is being attached or detached, which other rules judge.
func Moving(s *Snapshot, pod *corev1.Pod) bool {
	for _, name := range snapshot.ClaimsOf(pod) {
		if volume := s.VolumeOf(pod.Namespace, name); volume != nil && slices.ContainsFunc(s.Attachments(volume.Name), underWay) {
			return true
		}
	}
	return false
}

func underWay(va *storagev1.VolumeAttachment) bool {
	return !va.Status.Attached || va.DeletionTimestamp != nil
}

// erasedElsewhere completes a finding about a volume that cannot be attached, if another cluster has deleted its disk.
func erasedElsewhere(s *Snapshot, volume *corev1.PersistentVolume, f *Finding) {
	e := s.LastAbout(trace.KindDisk, volume.Name, trace.VerbErase, "")
	if e == nil {
		return
	}
	erased, _ := e.Data.(trace.Erased)
	f.Rule = "The disk of the volume " + volume.Name + " no longer exists. The cluster " + erased.By + " had a volume for the same disk, with the reclaim policy Delete, " +
		"and erased the disk after its claim was deleted there."
	f.Source, f.Links = "pkg/controller/volume/persistentvolume/pv_controller.go:reclaimVolume", []string{"https://kubernetes.io/blog/2023/04/28/statefulset-start-ordinal/"}
	f.From, f.Accused = append(f.From, e.Seq), e.Seq
	f.Cure = []Cure{stuck.Manual("restore the data from a backup, or delete the claim and the pod so that the member starts empty", "set the policy Retain in "+erased.By+" before you delete another claim there")}
}
