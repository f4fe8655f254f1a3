package pods

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// CannotAdopt reports sets that were created around pods which they cannot take over: those are being deleted, lack a label, or lack a volume.
func CannotAdopt(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		if earlier.Of(stuck.ObjectOf(set)) != nil || !s.Impatient(s.Since(set.CreationTimestamp.Time)) {
			continue
		}
		for i := range identity.Replicas(set) {
			pod, there := store.Get[*corev1.Pod](s.View, set.Namespace, identity.PodName(set, identity.Start(set)+i))
			if !there {
				continue
			}
			f := &Finding{State: stuck.ReadyOf(set), Since: s.Since(set.CreationTimestamp.Time), Forever: true}
			if notTakenOver(s, earlier, set, pod, f) {
				found = append(found, stuck.Complete(s, stuck.ObjectOf(set), *f))
				break
			}
		}
	}
	return found
}

// notTakenOver finds why a set cannot use a pod that has the name of one of its own; false if it can.
func notTakenOver(s *Snapshot, earlier Earlier, set *appsv1.StatefulSet, pod *corev1.Pod, f *Finding) bool {
	owner := metav1.GetControllerOfNoCopy(pod)
	selector, err := metav1.LabelSelectorAsSelector(set.Spec.Selector)
	switch {
	case owner != nil && owner.UID == set.UID:
		return lacksVolume(s, set, f)
	case owner == nil && pod.DeletionTimestamp != nil:
		return endsSlowly(s, earlier, set, pod, f)
	case owner == nil && err == nil && !selector.Matches(labels.Set(pod.Labels)):
		lacksLabel(s, set, pod, f)
		return true
	}
	return false
}

const adoptionSource = "pkg/controller/controller_ref_manager.go:ClaimObject; pkg/controller/statefulset/stateful_set_control.go:processReplica, slowStartBatch"

// nameTaken says what a set does that cannot adopt a pod.
func nameTaken(s *Snapshot, set *appsv1.StatefulSet, pod *corev1.Pod, f *Finding) string {
	f.Source = adoptionSource
	told := fmt.Sprintf("The set tries to create its own %s, which fails because the name is taken", pod.Name)
	if absent := s.Absent(set); len(absent) > 0 {
		f.Goal = stuck.CreatedGoal{Pods: absent}
		told += ". It creates none of the later pods: " + strings.Join(absent, ", ")
	}
	return told + "."
}

// endsSlowly explains a set that waits for the end of an orphan.
func endsSlowly(s *Snapshot, earlier Earlier, set *appsv1.StatefulSet, pod *corev1.Pod, f *Finding) bool {
	since, seq := deletionOf(s, pod)
	if !s.Impatient(since) {
		return false
	}
	f.From = []int{seq}
	f.Rule = fmt.Sprintf("%s belongs to no set and is %s. A StatefulSet does not adopt a pod that is being deleted. ", pod.Name, snapshot.StateOf(pod)) + nameTaken(s, set, pod, f)
	f.Cure = []Cure{stuck.Typed(kubecmd.On(pod).Delete(kubecmd.Force).Then(tryAgain(set, "again")), "only if its machine is definitely off", "the set then recreates "+pod.Name+" and the other pods", atOnce)}
	if b := earlier.Of(stuck.ObjectOf(pod)); b != nil {
		f.From = append(f.From, b.From...)
		for _, c := range b.Cure {
			if c.Heals {
				f.Cure = append(f.Cure, c)
			}
		}
	}
	return true
}

// lacksLabel explains a set whose selector does not match the pod that it was created around.
func lacksLabel(s *Snapshot, set *appsv1.StatefulSet, pod *corev1.Pod, f *Finding) {
	var lacks []string
	for key, value := range set.Spec.Selector.MatchLabels {
		if pod.Labels[key] != value {
			lacks = append(lacks, key)
		}
	}
	slices.Sort(lacks)
	f.Rule = fmt.Sprintf("%s belongs to no set. A StatefulSet adopts only pods that its selector matches. %s lacks the labels %s. ", pod.Name, pod.Name,
		metav1.FormatLabelSelector(set.Spec.Selector)) + nameTaken(s, set, pod, f)
	f.Cure = takeover(s, set, lacks)
	f.From = []int{createdBy(s, set)}
}

// takeover gives a set the orphans that have the names of its pods: with the labels that they lack, or as new pods.
func takeover(s *Snapshot, set *appsv1.StatefulSet, lacks []string) (cure []Cure) {
	names, recreated := []string{}, kubecmd.Line{}
	for i := range identity.Replicas(set) {
		other, there := store.Get[*corev1.Pod](s.View, set.Namespace, identity.PodName(set, identity.Start(set)+i))
		if !there || metav1.GetControllerOfNoCopy(other) != nil {
			continue
		}
		names = append(names, other.Name)
		recreated = recreated.Then(kubecmd.On(other).Delete(), tryAgain(set, other.Name), created(other))
	}
	if len(lacks) > 0 && len(set.Spec.Selector.MatchExpressions) == 0 {
		label := kubecmd.Named(store.Pod, set.Namespace, names...).Label(stuck.PairsOf(set.Spec.Selector.MatchLabels, lacks)...)
		cure = []Cure{stuck.Typed(label, "the set then adopts "+words.Plural(len(names), "it", "them"))}
	}
	return append(cure, stuck.Typed(recreated, "the set then creates "+words.Plural(len(names), "it with its", "them with their")+" own labels", atOnce))
}

// createdBy is the event that created a set.
func createdBy(s *Snapshot, set *appsv1.StatefulSet) int {
	if e := s.LastAbout(store.StatefulSet.String(), snapshot.NameOf(set), trace.VerbCreate, ""); e != nil {
		return e.Seq
	}
	return 0
}

// lacksVolume explains a set that has adopted pods without a volume for each of its claims. It would have to change them, which the API server refuses, and
// it does nothing else before that has succeeded.
func lacksVolume(s *Snapshot, set *appsv1.StatefulSet, f *Finding) bool {
	failed := s.LastAbout(store.StatefulSet.String(), snapshot.NameOf(set), trace.VerbEvent, "FailedUpdate")
	if failed == nil || failed.Seq < createdBy(s, set) {
		return false
	}
	var pods []*corev1.Pod
	var lacks []string
	for _, pod := range s.PodsOf(set) {
		if claims := lackingClaims(set, pod); len(claims) > 0 {
			pods, lacks = append(pods, pod), claims
		}
	}
	if pods == nil {
		return false
	}
	f.Goal = stuck.UpdatedGoal{}
	f.State, f.From = fmt.Sprintf("%d of %d pods have all volumes", identity.Replicas(set)-len(pods), identity.Replicas(set)), []int{createdBy(s, set), failed.Seq}
	f.Rule = fmt.Sprintf("The set has a template for the claim %s, but these pods were created without it: %s. The StatefulSet tries to add the missing volume to each pod and the API server refuses: a pod's volumes cannot be changed. The set does nothing else until that succeeds.",
		words.And(lacks), words.And(stuck.NamesOf(pods)))
	f.Source = "pkg/controller/statefulset/stateful_set_control.go:processReplica; pkg/apis/core/validation/validation.go:ValidatePodUpdate"
	f.Links = []string{"https://github.com/kubernetes/kubernetes/issues/141876"}
	f.Cure = []Cure{oneByOne(pods, replacedDirs(pods, lacks), "one at a time from the lowest ordinal up, each once the previous one is Ready, because the set stops at the first pod that it cannot update", "their other volumes are kept")}
	return true
}

// replacedDirs warns of emptyDirs in whose place the new volumes come: what is in them is deleted with the pods. A member of etcd or Vault does not join again without its data.
func replacedDirs(pods []*corev1.Pod, claims []string) string {
	for _, v := range pods[0].Spec.Volumes {
		if v.EmptyDir != nil && slices.Contains(claims, v.Name) {
			return "save the data first: the emptyDir " + v.Name + " is deleted with each pod; many databases do not let a member rejoin without its data"
		}
	}
	return ""
}

// lackingClaims names the claim templates of a set for which a pod has no volume (pkg/controller/statefulset/stateful_set_utils.go:storageMatches).
func lackingClaims(set *appsv1.StatefulSet, pod *corev1.Pod) (names []string) {
	for i := range set.Spec.VolumeClaimTemplates {
		if name := set.Spec.VolumeClaimTemplates[i].Name; !slices.Contains(snapshot.ClaimsOf(pod), name+"-"+pod.Name) {
			names = append(names, name)
		}
	}
	return names
}

// oneByOne deletes pods one after the other, each when the one before is Ready again.
func oneByOne(pods []*corev1.Pod, notes ...string) Cure {
	var all kubecmd.Line
	for _, pod := range pods {
		all = all.Then(kubecmd.On(pod).Delete(), created(pod))
	}
	return stuck.Typed(all, notes...)
}

// created waits until a pod that was deleted is there again, and Ready.
func created(pod *corev1.Pod) kubecmd.Line {
	return kubecmd.On(pod).Wait(kubecmd.Briefly, kubecmd.Created).Then(kubecmd.On(pod).Wait(kubecmd.Patiently, kubecmd.Ready))
}
