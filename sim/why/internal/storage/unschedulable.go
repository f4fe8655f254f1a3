package storage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/stuck"
)

// storageRule is what a piece of the scheduler's message says about a pod's volumes.
type storageRule struct {
	says, rule, source string
	links              []string
	pinned             bool // it is about where the volumes can be used
	cure               func(s *Snapshot, pod *corev1.Pod) []Cure
}

var storageRules = []storageRule{
	{
		"didn't match PersistentVolume's node affinity",
		"A volume can be used only on the nodes that its node affinity allows. A StatefulSet's pod always uses the claim of its ordinal, so it is tied to " +
			"that volume. No node that can use the volume accepts the pod.",
		"pkg/scheduler/framework/plugins/volumebinding/binder.go:FindPodVolumes",
		[]string{"https://github.com/kubernetes/kubernetes/issues/113139", "https://github.com/kubernetes/kubernetes/issues/91299"}, true, pinnedCure,
	}, {
		"volume node affinity conflict", "A volume can be used only on the nodes that its node affinity allows. None of them accepts the pod.",
		"pkg/scheduler/framework/plugins/volumebinding/binder.go:FindPodVolumes",
		[]string{"https://github.com/kubernetes/kubernetes/issues/113139", "https://github.com/kubernetes/kubernetes/issues/91299"}, true, pinnedCure,
	}, {
		"unbound immediate PersistentVolumeClaims",
		"A claim has to be Bound before a pod that mounts it is scheduled, unless its class waits for the first consumer. This pod has a claim that is not Bound.",
		"pkg/scheduler/framework/plugins/volumebinding/volume_binding.go:PreFilter", nil, false, claimCure,
	}, {
		"didn't find available persistent volumes to bind",
		"A claim whose class provisions no volumes binds to an existing volume that the pod's node can reach. No volume matches.",
		"pkg/scheduler/framework/plugins/volumebinding/binder.go:findMatchingVolumes", nil, false, claimCure,
	}, {
		"is being deleted", "An unscheduled pod cannot use a claim that is being deleted. No new claim with that name can be created until the old one is gone.",
		"pkg/scheduler/framework/plugins/volumebinding/volume_binding.go:podHasPVCs",
		[]string{"https://github.com/kubernetes/kubernetes/issues/89910"}, false, claimCure,
	}, {
		"persistentvolumeclaim", "A pod is scheduled only when each claim that it mounts exists and has its volume.",
		"pkg/scheduler/framework/plugins/volumebinding/volume_binding.go:podHasPVCs",
		[]string{"https://github.com/kubernetes/kubernetes/issues/89910"}, false, goneCure,
	},
}

// VolumeElsewhere explains a pod that finds no node because of its volumes.
func VolumeElsewhere(s *Snapshot, pod *corev1.Pod) *Finding {
	message, f := nodes.Unscheduled(s, pod)
	for i := range storageRules {
		r := &storageRules[i]
		if message == "" || !strings.Contains(message, r.says) {
			continue
		}
		f.Rule, f.Source, f.Links, f.Cure = r.rule, r.source, r.links, r.cure(s, pod)
		if reachable := nodes.Reachable(s, pod); r.pinned && len(reachable) > 0 {
			nodes.HeldOff(s, &f, pod, reachable)
			f.Unscheduled.InTheWay = stuck.NamesOf(nodes.InTheWay(s, pod, reachable))
			if f.Unscheduled.InTheWay != nil { // its data need not go for pods that can run elsewhere
				f.Cure = nil
			}
			f.Cure = slices.Concat(stuck.Renewal(s, pod), nodes.RoomCure(s, pod, reachable), f.Cure)
			nodes.BlamePlacement(s, &f, pod, reachable)
			nodes.SpreadUnevenly(s, &f, pod, reachable)
			boundTooEarly(s, pod, &f)
		} else if r.pinned {
			nodesGone(s, &f, pod)
		} else {
			f.Accused = unclaimed(s, pod)
			if set := s.SetOf(pod); set == nil && strings.Contains(message, "not found") {
				claimed(s, pod, &f)
			}
			f.Cure = append(MissingClaims(s, pod, &f), f.Cure...)
			NotBackedUp(s, pod, &f)
		}
		f.Details = append(f.Details, nodes.ByNode(s, pod)...)
		return &f
	}
	return nil
}

// AwaitsVolume explains a pod that has been given a node, and a claim of which gets no volume there. The scheduler binds the pod after its claims. It waits for them
// for ten minutes, and then starts over.
func AwaitsVolume(s *Snapshot, earlier Earlier, pod *corev1.Pod) *Finding {
	c := condition.Pod(&pod.Status, corev1.PodScheduled)
	born := s.LastAbout("Pod", snapshot.NameOf(pod), trace.VerbCreate, "")
	if pod.Spec.NodeName != "" || pod.DeletionTimestamp != nil || c != nil && !strings.Contains(c.Message, "binding volumes") || born == nil || !s.Impatient(born.At) {
		return nil
	}
	for _, name := range snapshot.ClaimsOf(pod) {
		claim, found := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name)
		if !found || claim.DeletionTimestamp != nil || claim.Status.Phase == corev1.ClaimBound || claim.Annotations[stuck.SelectedNode] == "" && !notProvided(pod, name) {
			continue
		}
		f := Finding{State: snapshot.StateOf(pod), Since: born.At, Forever: true, From: []int{born.Seq}}
		if unbound(s, earlier, claim, &f) {
			f.Rule = "The scheduler has chosen a node for " + pod.Name + " but binds the pod only once its claim " + name + " has a volume. " + f.Rule
			f.Source = "pkg/scheduler/framework/plugins/volumebinding/binder.go:BindPodVolumes; " + f.Source
			return &f
		}
	}
	return nil
}

// AwaitsClaim explains a pod that has its node and a claim without a volume.
func AwaitsClaim(s *Snapshot, earlier Earlier, pod *corev1.Pod) *Finding {
	born := s.LastAbout("Pod", snapshot.NameOf(pod), trace.VerbCreate, "")
	if !stuck.Starting(pod) || !nodes.BypassesScheduler(s, pod) || born == nil || !s.Impatient(born.At) {
		return nil
	}
	for _, name := range snapshot.ClaimsOf(pod) {
		claim, found := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name)
		if !found || claim.DeletionTimestamp != nil || claim.Status.Phase == corev1.ClaimBound {
			continue
		}
		f := &Finding{State: snapshot.StateOf(pod), Since: born.At, Forever: true, From: []int{born.Seq}}
		if pv.Delayed(s.View, pv.ClassOf(claim)) && claim.Annotations[stuck.SelectedNode] == "" {
			f.Rule = fmt.Sprintf("%s was created with spec.nodeName: %s, so the scheduler never sees it. Only the scheduler chooses the node for the volume of a claim whose class waits for its first consumer, such as %s.",
				pod.Name, pod.Spec.NodeName, name)
			f.Source = "kubernetes.io/docs/concepts/storage/storage-classes; pkg/scheduler/framework/plugins/volumebinding/binder.go:BindPodVolumes"
			f.Links = []string{"https://github.com/kubernetes/kubernetes/issues/95767"}
			f.Cure = nodes.ScheduledCure(s, s.SetOf(pod), pod)
			return f
		}
		if unbound(s, earlier, claim, f) {
			f.Rule = "The kubelet starts a pod's containers only after all its volumes are mounted. Claim " + name + " has no volume. " + f.Rule
			return f
		}
	}
	return nil
}

// unclaimed is the deletion of a claim that a pod lacks, or whose successor has no volume, or of the class that is to create one; 0 if none was deleted.
func unclaimed(s *Snapshot, pod *corev1.Pod) int {
	for _, name := range snapshot.ClaimsOf(pod) {
		if claim, there := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name); there && claim.Status.Phase == corev1.ClaimPending {
			if deleted := classDeleted(s, pv.ClassOf(claim)); deleted != nil {
				return deleted.Seq
			}
		}
		if deleted := s.Predecessor(pod.Namespace, name); deleted != nil && s.VolumeOf(pod.Namespace, name) == nil {
			return deleted.Seq
		}
	}
	return 0
}

// WentWithMachine is said of the data on such a disk.
const WentWithMachine = "its data went with it"

// nodesGone says first since when no node is left on which a pod's volumes can be used, and accuses what took the last one away.
func nodesGone(s *Snapshot, f *Finding, pod *corev1.Pod) {
	facts := ""
	for _, name := range snapshot.ClaimsOf(pod) {
		volume := s.VolumeOf(pod.Namespace, name)
		if volume == nil || volume.Spec.NodeAffinity == nil || volume.Spec.NodeAffinity.Required == nil {
			continue
		}
		if gone := lastNodeFor(s, volume); gone != nil {
			where := "is on " + gone.Name + ", which"
			if place := stuck.Topology(volume.Spec.NodeAffinity.Required); place != gone.Name {
				where = "can be used only in " + place + ", and the last node there, " + gone.Name + ","
			}
			facts += fmt.Sprintf("The volume of %s %s %s. ", name, where, cmp.Or(s.When("has been gone since ", gone.At), "is gone"))
			f.Accused = gone.Seq
		}
	}
	if s.DiskGone(pod) {
		f.Rule = facts + "It is a local disk of that machine, so " + WentWithMachine + ". " + f.Rule
		f.Unscheduled.DiskGone = true
		newDisks(s, f, pod)
		return
	}
	f.Rule = facts + f.Rule
}

// lastNodeFor is the removal of the last node on which a volume could be used, or nil.
func lastNodeFor(s *Snapshot, volume *corev1.PersistentVolume) *record.Event {
	return nodes.LastNode(s, func(node *corev1.Node) bool { return pv.MatchesNode(volume.Spec.NodeAffinity.Required, node) })
}

func pinnedCure(s *Snapshot, pod *corev1.Pod) []Cure {
	return append(nodes.NewNodeCure(s, pod), EmptyCure(s, pod)...)
}

// EmptyCure lets a pod begin with new volumes.
func EmptyCure(s *Snapshot, pod *corev1.Pod) (cure []Cure) {
	for _, name := range snapshot.ClaimsOf(pod) {
		cure = append(cure, stuck.Typed(kubecmd.Named(store.PersistentVolumeClaim, pod.Namespace, name).Delete(kubecmd.NoWait).Then(kubecmd.On(pod).Delete())).WithRemarks(EmptyRemark(s, pod)))
	}
	return cure
}

// EmptyRemark says when a pod may begin with a new volume.
func EmptyRemark(s *Snapshot, pod *corev1.Pod) stuck.Remark {
	if set := s.SetOf(pod); set == nil || identity.Replicas(set) < 2 {
		return stuck.Remark{Danger: true, Text: stuck.Danger + "no other pod has the data, so it must come from a backup"}
	}
	return stuck.Remark{Topic: stuck.FillsFromPeers, Danger: true, Text: FromPeers}
}

// FromPeers is said of a pod that begins with a new volume beside others.
const FromPeers = stuck.Danger + "only if the database can fill a new volume from its peers"

func claimCure(_ *Snapshot, pod *corev1.Pod) (cure []Cure) {
	for _, name := range snapshot.ClaimsOf(pod) {
		cure = append(cure, stuck.FixFirst("PersistentVolumeClaim "+name, ": the pod is then scheduled"))
	}
	return cure
}

func goneCure(s *Snapshot, pod *corev1.Pod) []Cure {
	data := "the data of a deleted claim is gone"
	for volume := range store.All[*corev1.PersistentVolume](s.View) {
		if of := volume.Spec.ClaimRef; of != nil && of.Namespace == pod.Namespace && slices.Contains(snapshot.ClaimsOf(pod), of.Name) && volume.Status.Phase == corev1.VolumeReleased {
			data = "the new claims are empty: the old data stays on the volume " + volume.Name
		}
	}
	return []Cure{stuck.Typed(kubecmd.On(pod).Delete(), "the set recreates the pod and the missing claims; "+data)}
}
