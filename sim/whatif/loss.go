package whatif

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/sim"
	"statefulsim/sim/trace"
	"statefulsim/sim/whatif/workloads"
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

// Loss is data of the dump that a run destroys or leaves behind. No dump shows whether other pods have copies of it.
type Loss struct {
	Kind LossKind `json:"kind"`
	Of   Ref      `json:"-"` // the workload that used it, or else its claim

	Pod    string `json:"pod,omitempty"`    // that used it
	Node   string `json:"node,omitempty"`   // where that ran
	Claim  string `json:"claim,omitempty"`  // not with NotKept
	Volume string `json:"volume,omitempty"` // the PersistentVolume; with NotKept the place, in words

	Terminating bool `json:"wasTerminating,omitempty"` // the claim was so in the dump, and only its pod kept it
	Later       bool `json:"later,omitempty"`          // the claim is Terminating at the end: it happens when the pod goes
	Empty       bool `json:"startsEmpty,omitempty"`    // a claim of that name has another volume at the end
}

// String returns the loss as a sentence without a full stop.
func (l Loss) String() string {
	if l.Kind == NotKept {
		return "the data of " + trace.Name(l.Of.Namespace, l.Pod) + " is in " + l.Volume + ", and does not follow the pod"
	}
	text := "the data of the claim " + trace.Name(l.Of.Namespace, l.Claim) + map[LossKind]string{
		VolumeDeleted: " is deleted with the volume " + l.Volume,
		LeftBehind:    " is left behind on the volume " + l.Volume,
		NodeGone:      " is on the node " + l.Node + ", which is gone"}[l.Kind]
	switch {
	case l.Later:
		text += " as soon as " + l.Pod + " goes: the claim is Terminating"
	case l.Terminating && l.Pod != "":
		text += ": the claim is already Terminating, and only " + l.Pod + " keeps it"
	}
	if l.Empty {
		text += "; the new claim starts empty"
	}
	return text
}

// losses compares the end of a run with the dump, not with the beginning of the question: what a preparation destroys is gone too.
func losses(rec *sim.Recording, databases []*workloads.Database) (all []Loss) {
	before, end := rec.Frames[0].Store, rec.Frames[len(rec.Frames)-1].Store
	var removed []*corev1.Node
	for node := range store.All[*corev1.Node](before) {
		if _, there := store.Get[*corev1.Node](end, "", node.Name); !there {
			removed = append(removed, node)
		}
	}
	for volume := range store.All[*corev1.PersistentVolume](before) {
		if l, lost := lossOf(volume, rec.Frames, removed); lost {
			all = append(all, l)
		}
	}
	for _, db := range databases {
		for _, m := range db.Members {
			all = append(all, notKept(m, before, end)...)
		}
	}
	return all
}

// lossOf returns what became of the data on a volume of the dump.
func lossOf(volume *corev1.PersistentVolume, frames []sim.Frame, removed []*corev1.Node) (l Loss, lost bool) {
	before, end, ref := frames[0].Store, frames[len(frames)-1].Store, volume.Spec.ClaimRef
	if ref == nil {
		return l, false
	}
	was, had := store.Get[*corev1.PersistentVolumeClaim](before, ref.Namespace, ref.Name)
	now, has := store.Get[*corev1.PersistentVolumeClaim](end, ref.Namespace, ref.Name)
	_, kept := store.Get[*corev1.PersistentVolume](end, "", volume.Name)
	had = had && was.Spec.VolumeName == volume.Name
	bound := has && now.Spec.VolumeName == volume.Name
	l = Loss{Kind: LeftBehind, Of: Ref{ref.Namespace, store.PersistentVolumeClaim.String(), ref.Name}, Claim: ref.Name, Volume: volume.Name,
		Terminating: had && was.DeletionTimestamp != nil, Empty: had && has && !bound}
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
			switch {
			case v.Ephemeral != nil && pod.Name+"-"+v.Name == ref.Name: // it is meant to go with its pod; notKept knows the exception
				return l, false
			case had && v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == ref.Name && !condition.PodTerminal(pod):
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
func lastSeen(volume *corev1.PersistentVolume, frames []sim.Frame) *corev1.PersistentVolume {
	for i := len(frames) - 1; i > 0; i-- {
		if last, there := store.Get[*corev1.PersistentVolume](frames[i].Store, "", volume.Name); there {
			return last
		}
	}
	return volume
}

// notKept returns the pods of a database that have taken their data with them.
func notKept(m workloads.Member, before, end *store.View) (all []Loss) {
	if m.Unkept.Place == "" {
		return nil
	}
	for _, dumped := range m.Pods {
		pod, had := store.Get[*corev1.Pod](before, dumped.Namespace, dumped.Name)
		if !had || pod.Spec.NodeName == "" || pod.DeletionTimestamp != nil || condition.PodTerminal(pod) {
			continue
		}
		now, has := store.Get[*corev1.Pod](end, pod.Namespace, pod.Name)
		_, nodeStays := store.Get[*corev1.Node](end, "", pod.Spec.NodeName)
		elsewhere := has && now.Spec.NodeName != "" && now.Spec.NodeName != pod.Spec.NodeName
		if replaced := !has || now.UID != pod.UID; replaced && (!m.Unkept.OnNode || elsewhere || !nodeStays) {
			all = append(all, Loss{Kind: NotKept, Of: OwnerOf(pod, before), Pod: pod.Name, Node: pod.Spec.NodeName, Volume: m.Unkept.Place})
		}
	}
	return all
}
