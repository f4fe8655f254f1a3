package storage

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/stuck"
)

// nodeIsFull completes a finding about a volume that is not attached, if its node has as many as it takes.
func nodeIsFull(s *Snapshot, pod *corev1.Pod, va *storagev1.VolumeAttachment, f *Finding) {
	if failed := va.Status.AttachError; failed == nil || !strings.Contains(failed.Message, "code = ResourceExhausted") {
		return
	}
	node, driver, takes := va.Spec.NodeName, va.Spec.Attacher, 0
	for other := range store.All[*storagev1.VolumeAttachment](s.View) {
		if other.Spec.NodeName == node && other.Spec.Attacher == driver && other.Status.Attached {
			takes++
		}
	}
	reports, correct := correctedCount(s, node, driver, takes)
	f.Rule = fmt.Sprintf("%s takes only %s of %s, but its CSINode reports %s. The scheduler goes by that, so it has put a pod there whose "+
		"volume cannot be attached. Nothing moves the pod.", node, words.Count(takes, "volume"), driver, reports)
	f.Source = "pkg/scheduler/framework/plugins/nodevolumelimits/csi.go:Filter; container-storage-interface/spec, ControllerPublishVolume Errors"
	f.Links = []string{"https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1163"}
	if pv.Driver(s.View, driver).NodeAllocatableUpdatePeriodSeconds != nil {
		f.Details = append(f.Details, "not simulated: with nodeAllocatableUpdatePeriodSeconds in the CSIDriver, the real kubelet asks the driver "+
			"for its limit again and fails the pod")
	}
	limit := "set the limit in the driver's node plugin"
	if driver == "ebs.csi.aws.com" {
		limit += fmt.Sprintf(" (--volume-attach-limit=%d)", takes)
	}
	if correct == nil {
		f.Cure = withRoom(s, pod, stuck.Typed(kubecmd.Nodes(node).Cordon().Then(kubecmd.On(pod).Delete()), "before you uncordon "+node+", "+limit))
		return
	}
	for _, other := range s.Rec.Scenario.Cluster.Nodes { // the pod is not to meet the same there
		if other.Name != node && other.Disks > 0 && len(correct) < stuck.Few {
			_, more := correctedCount(s, other.Name, driver, int(other.Disks))
			correct = correct.Then(more)
		}
	}
	move := stuck.Typed(correct.Then(kubecmd.On(pod).Delete()), limit+" too, or the old count returns when that restarts")
	// Until then the count is immutable (pkg/apis/storage/validation/validation.go:ValidateCSINodeUpdate, MutableCSINodeAllocatableCount).
	if s.Rec.Scenario.Kubernetes.Number() < "1.35" {
		actions := move.Actions()
		move = Cure{Manual: limit + " and restart that, so that the CSINode has the right count; then delete the pod " + pod.Name}
		move.Simulate(actions...)
	}
	f.Cure = withRoom(s, pod, move)
}

// correctedCount words how many volumes of a driver a node reports, and returns the command that lowers that to what it takes. There is
// none if the count is right, or if its CSINode does not list the driver.
func correctedCount(s *Snapshot, node, driver string, takes int) (reports string, correct kubecmd.Line) {
	reports = "no limit"
	csi, there := store.Get[*storagev1.CSINode](s.View, "", node)
	if !there {
		return reports, nil
	}
	at := slices.IndexFunc(csi.Spec.Drivers, func(d storagev1.CSINodeDriver) bool { return d.Name == driver })
	if at < 0 {
		return reports, nil
	}
	if room := csi.Spec.Drivers[at].Allocatable; room != nil && room.Count != nil {
		if reports = fmt.Sprint(*room.Count); int(*room.Count) <= takes {
			return reports, nil
		}
	}
	return reports, kubecmd.On(csi).Edit(fmt.Sprintf(`{"op":"add","path":"/spec/drivers/%d/allocatable","value":{"count":%d}}`, at, takes))
}

// withRoom returns a cure that moves a pod, and the same with a new node, in case no other has room.
func withRoom(s *Snapshot, pod *corev1.Pod, move Cure) (cures []Cure) {
	if nodes.CanMove(s, pod) {
		cures = []Cure{move}
	}
	for _, add := range nodes.NewNodeCure(s, pod) {
		both := stuck.Both(s, &Finding{}, add, move)
		both.Fallback = cures != nil
		cures = append(cures, both)
	}
	if cures == nil {
		return []Cure{move}
	}
	return cures
}
