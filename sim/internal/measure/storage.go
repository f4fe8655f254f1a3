package measure

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/sim/record"
)

// LossKind is what became of some data.
type LossKind string

// The kinds of losses.
const (
	VolumeDeleted LossKind = "volume-deleted"
	LeftBehind    LossKind = "left-behind" // the volume is kept, and its claim no longer leads to it
	NodeGone      LossKind = "node-gone"   // the volume is a disk of a node that was removed
	NotKept       LossKind = "not-kept"    // a database had it in a place that does not follow its pod
)

// StorageLoss is data that was there when a run began, and that the run destroys or leaves behind. Other pods may
// have replicas of it.
type StorageLoss struct {
	Kind LossKind `json:"kind"`
	Of   Ref      `json:"-"` // the workload that used it, or else its claim

	Pod    string `json:"pod,omitempty"`    // that used it
	Node   string `json:"node,omitempty"`   // where that ran
	Claim  string `json:"claim,omitempty"`  // not with NotKept
	Volume string `json:"volume,omitempty"` // the PersistentVolume; with NotKept the place, in words

	Terminating bool `json:"wasTerminating,omitempty"` // the claim was so in the dump, and only its pod kept it
	Later       bool `json:"later,omitempty"`          // the PVC is Terminating at the end, and goes with the pod
	Empty       bool `json:"startsEmpty,omitempty"`    // a claim of that name has another volume at the end
}

// LostVolumes returns the PersistentVolumes of the first frame whose data is lost in the last.
func LostVolumes(frames []record.Frame) (all []StorageLoss) {
	before, end := frames[0].Store, frames[len(frames)-1].Store
	var removed []*corev1.Node
	for node := range store.All[*corev1.Node](before) {
		if _, there := store.Get[*corev1.Node](end, "", node.Name); !there {
			removed = append(removed, node)
		}
	}
	for volume := range store.All[*corev1.PersistentVolume](before) {
		if l, lost := lossOn(volume, frames, removed); lost {
			all = append(all, l)
		}
	}
	return all
}

// lossOn returns what became of the data on a volume of the dump.
func lossOn(volume *corev1.PersistentVolume, frames []record.Frame, removed []*corev1.Node) (l StorageLoss, is bool) {
	before, end, ref := frames[0].Store, frames[len(frames)-1].Store, volume.Spec.ClaimRef
	if ref == nil {
		return l, false
	}
	was, had := store.Get[*corev1.PersistentVolumeClaim](before, ref.Namespace, ref.Name)
	now, has := store.Get[*corev1.PersistentVolumeClaim](end, ref.Namespace, ref.Name)
	_, kept := store.Get[*corev1.PersistentVolume](end, "", volume.Name)
	had = had && was.Spec.VolumeName == volume.Name
	bound := has && now.Spec.VolumeName == volume.Name
	l = StorageLoss{
		Kind: LeftBehind, Of: Ref{ref.Namespace, store.PersistentVolumeClaim.String(), ref.Name},
		Claim: ref.Name, Volume: volume.Name,
		Terminating: had && was.DeletionTimestamp != nil, Empty: had && has && !bound,
	}
	l.Later = had && bound && now.DeletionTimestamp != nil && !l.Terminating
	node := slices.IndexFunc(removed, func(n *corev1.Node) bool { return pv.TiedTo(volume, n) })
	switch {
	case !had && deletes(volume): // it was given up before
		return l, false
	case (l.Later || !kept) && deletes(lastSeen(volume, frames)):
		l.Kind = VolumeDeleted
	case had && node >= 0:
		l.Kind, l.Node, l.Later = NodeGone, removed[node].Name, false
	case !had || bound && kept && !l.Later:
		return l, false
	}
	for pod := range store.In[*corev1.Pod](before, ref.Namespace) {
		for _, v := range pod.Spec.Volumes {
			uses := v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == ref.Name
			switch {
			case v.Ephemeral != nil && pod.Name+"-"+v.Name == ref.Name: // it is meant to go with its pod
				return l, false
			case had && uses && !condition.PodTerminal(pod):
				if l.Of, l.Pod = OwnerOf(pod, before), pod.Name; l.Kind != NodeGone {
					l.Node = pod.Spec.NodeName
				}
			}
		}
	}
	l.Later = l.Later && l.Pod != ""
	return l, true
}

func deletes(volume *corev1.PersistentVolume) bool {
	return volume.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimDelete
}

// lastSeen returns the last version of a volume, whose reclaim policy is the one that counts.
func lastSeen(volume *corev1.PersistentVolume, frames []record.Frame) *corev1.PersistentVolume {
	for i := len(frames) - 1; i > 0; i-- {
		if last, there := store.Get[*corev1.PersistentVolume](frames[i].Store, "", volume.Name); there {
			return last
		}
	}
	return volume
}

// LostWithPods returns which of some pods have taken their data with them. They keep it in a place that ends with the
// pod or, with onNode, stays on the node.
func LostWithPods(frames []record.Frame, pods []*corev1.Pod, place string, onNode bool) (all []StorageLoss) {
	before, end := frames[0].Store, frames[len(frames)-1].Store
	for _, named := range pods {
		pod, had := store.Get[*corev1.Pod](before, named.Namespace, named.Name)
		if !had || pod.Spec.NodeName == "" || pod.DeletionTimestamp != nil || condition.PodTerminal(pod) {
			continue
		}
		now, has := store.Get[*corev1.Pod](end, pod.Namespace, pod.Name)
		_, nodeStays := store.Get[*corev1.Node](end, "", pod.Spec.NodeName)
		elsewhere := has && now.Spec.NodeName != "" && now.Spec.NodeName != pod.Spec.NodeName
		if replaced := !has || now.UID != pod.UID; replaced && (!onNode || elsewhere || !nodeStays) {
			all = append(all, StorageLoss{
				Kind: NotKept, Of: OwnerOf(pod, before), Pod: pod.Name, Node: pod.Spec.NodeName, Volume: place,
			})
		}
	}
	return all
}
