package nodes

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// filler is a workload whose pods take the room on a node that another pod needs.
type filler struct {
	node  *corev1.Node
	owner store.Object  // the owner of the pods; the pod itself if it has none
	pods  []*corev1.Pod // those on the node
	leave int           // so many of them have to go for the other to fit
}

// BlamePlacement completes a finding about a pod that none of some nodes takes: with the change of its own template since which that is so, or else with
// whoever has taken its room.
func BlamePlacement(s *Snapshot, f *Finding, pod *corev1.Pod, nodes []*corev1.Node) {
	if ranBefore(s, pod) || !fits(s, pod) {
		f.Accused = s.Introduced(pod, func(older *corev1.Pod) bool {
			return !slices.ContainsFunc(nodes, func(node *corev1.Node) bool { return len(Refusals(s, older, node)) == 0 })
		})
	}
	if f.Accused != 0 {
		if set := s.SetOf(pod); snapshot.Revision(pod) == set.Status.UpdateRevision && f.Accused == s.TemplateChange(set) {
			f.Cure = append(stuck.UndoRollout(s, set, pod), f.Cure...)
		}
		if fill := fillerOf(s, pod, nodes); fill != nil && fill.places(s) != "" { // what it asks for now may be what it needs
			f.Rule += fmt.Sprintf(" %s would have room without %s%s.", fill.node.Name, fill.words(), fill.places(s))
			outrank(s, f, pod, fill)
		}
		return
	}
	if accuseResize(s, f, pod, nodes) {
		return
	}
	fill := fillerOf(s, pod, nodes)
	if fill == nil {
		return
	}
	f.Rule += fmt.Sprintf(" %s would have room without %s%s.", fill.node.Name, fill.words(), fill.places(s))
	if _, others := fill.owner.(*appsv1.StatefulSet); others { // whose data may need each of its pods
		f.Cure = append(f.Cure, fill.cure(s, pod)...)
	} else {
		f.Cure = append(fill.cure(s, pod), f.Cure...)
	}
	outrank(s, f, pod, fill)
	ended := s.Before(pod)
	for _, other := range fill.pods {
		// Only a pod that came after this one's predecessor had gone took its room.
		if born := s.LastAbout("Pod", snapshot.NameOf(other), trace.VerbCreate, ""); born != nil && ended != 0 && born.Seq > ended {
			f.Accused = max(f.Accused, born.Seq)
		}
	}
}

// ranBefore reports whether a pod of that name was ever Ready: what it had then was taken from it.
func ranBefore(s *Snapshot, pod *corev1.Pod) bool {
	return s.LastAbout("Pod", snapshot.NameOf(pod), trace.VerbUpdate, trace.ReasonReady) != nil
}

// fits reports whether another pod has a node with the same template: a newcomer then lacks a place because there are too many, and not because of what
// they ask for.
func fits(s *Snapshot, pod *corev1.Pod) bool {
	set := s.SetOf(pod)
	return set != nil && slices.ContainsFunc(s.PodsOf(set), func(other *corev1.Pod) bool {
		return other.Spec.NodeName != "" && snapshot.Revision(other) == snapshot.Revision(pod)
	})
}

// fillerOf finds the workload that leaves a pod no room on one of the nodes that lack nothing else; nil if that is the pod's own, or no single one.
func fillerOf(s *Snapshot, pod *corev1.Pod, nodes []*corev1.Node) (most *filler) {
	own := workload(s, pod).GetUID()
	for _, node := range nodes {
		if lacks := len(Shortage(s, pod, node)); lacks == 0 || lacks != len(Refusals(s, pod, node)) {
			continue
		}
		var siblings int
		var all []*filler
		for other := range store.PodsOn(s.View, node.Name) {
			owner := workload(s, other)
			if condition.PodTerminal(other) {
				continue
			}
			if owner.GetUID() == own {
				siblings++
				continue
			}
			i := slices.IndexFunc(all, func(f *filler) bool { return f.owner.GetUID() == owner.GetUID() })
			if i < 0 {
				i, all = len(all), append(all, &filler{node: node, owner: owner})
			}
			all[i].pods = append(all[i].pods, other)
		}
		for _, f := range all {
			f.leave = leaving(s, pod, f)
			if f.leave > 0 && len(f.pods) > siblings && (most == nil || len(f.pods) > len(most.pods)) {
				most = f
			}
		}
	}
	return most
}

// leaving is how many of a filler's pods have to go before a pod fits; 0 if it does not fit without any of them.
func leaving(s *Snapshot, pod *corev1.Pod, f *filler) int {
	cpu, memory := free(s, f.node, corev1.ResourceCPU), free(s, f.node, corev1.ResourceMemory)
	for i, other := range f.pods {
		cpu.Add(Requested(other, corev1.ResourceCPU))
		memory.Add(Requested(other, corev1.ResourceMemory))
		if needs, also := Requested(pod, corev1.ResourceCPU), Requested(pod, corev1.ResourceMemory); cpu.Cmp(needs) >= 0 && memory.Cmp(also) >= 0 {
			return i + 1
		}
	}
	return 0
}

// workload is what creates a pod: the Deployment rather than its ReplicaSet. A pod that nothing creates is its own workload.
func workload(s *Snapshot, pod *corev1.Pod) store.Object {
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil {
		return pod
	}
	switch owner.Kind {
	case "StatefulSet":
		if set, there := store.Get[*appsv1.StatefulSet](s.View, pod.Namespace, owner.Name); there {
			return set
		}
	case "DaemonSet":
		if set, there := store.Get[*appsv1.DaemonSet](s.View, pod.Namespace, owner.Name); there {
			return set
		}
	case "ReplicaSet":
		set, there := store.Get[*appsv1.ReplicaSet](s.View, pod.Namespace, owner.Name)
		if !there {
			break
		}
		if above := metav1.GetControllerOfNoCopy(set); above != nil {
			if deployment, there := store.Get[*appsv1.Deployment](s.View, pod.Namespace, above.Name); there {
				return deployment
			}
		}
		return set
	}
	return pod
}

func (f *filler) words() string {
	if _, alone := f.owner.(*corev1.Pod); alone {
		return stuck.ObjectOf(f.owner)
	}
	if len(f.pods) == 1 {
		return "the pod of " + stuck.ObjectOf(f.owner) + " there"
	}
	if f.leave < len(f.pods) {
		return fmt.Sprintf("%d of the %d pods of %s there", f.leave, len(f.pods), stuck.ObjectOf(f.owner))
	}
	return fmt.Sprintf("the %d pods of %s there", len(f.pods), stuck.ObjectOf(f.owner))
}

// places says where else the first of a filler's pods has room now; "" if nowhere.
func (f *filler) places(s *Snapshot) string {
	for node := range store.All[*corev1.Node](s.View) {
		if node.Name != f.node.Name && len(Refusals(s, f.pods[0], node)) == 0 {
			return ", and " + node.Name + " has room for " + words.Plural(len(f.pods), "it", "one of them")
		}
	}
	return ""
}

// cure takes as many of a filler's pods away as the other needs; nil if that cannot be done by their number.
func (f *filler) cure(s *Snapshot, pod *corev1.Pod) []Cure {
	note := "makes room for " + snapshot.NameOf(pod) + " on " + f.node.Name + ", if " + snapshot.NameOf(f.owner) + " can manage with fewer pods"
	switch owner := f.owner.(type) {
	case *corev1.Pod:
		if metav1.GetControllerOfNoCopy(owner) != nil {
			return nil // its Job, or whatever else owns it, would make it again
		}
		return []Cure{stuck.Typed(kubecmd.On(owner).Delete(), "makes room for "+snapshot.NameOf(pod)+" on "+f.node.Name+"; nothing recreates it")}
	case *appsv1.StatefulSet:
		lowest := slices.MinFunc(f.pods, func(a, b *corev1.Pod) int { return identity.Ordinal(a) - identity.Ordinal(b) })
		return []Cure{stuck.Typed(kubecmd.On(owner).Scale(identity.Ordinal(lowest)-identity.Start(owner)), note)}
	case *appsv1.Deployment:
		// Of the pods of a ReplicaSet those go first that have the most others beside them (pkg/controller/controller_utils.go:ActivePodsWithRanks), so
		// that in the end no node has more than this one may keep.
		return []Cure{stuck.Typed(kubecmd.On(owner).Scale(evened(s, owner, len(f.pods)-f.leave)), note)}
	}
	return nil
}

// evened counts a workload's pods that are left when no node has more than so many of them.
func evened(s *Snapshot, owner store.Object, most int) (left int) {
	for node := range store.All[*corev1.Node](s.View) {
		n := 0
		for pod := range store.PodsOn(s.View, node.Name) {
			if !condition.PodTerminal(pod) && workload(s, pod).GetUID() == owner.GetUID() {
				n++
			}
		}
		left += min(n, most)
	}
	return left
}
