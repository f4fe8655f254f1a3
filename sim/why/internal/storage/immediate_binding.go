package storage

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/stuck"
)

// boundTooEarly explains a pod whose new volumes were created where it cannot run, although a node elsewhere would take it: their class does not wait for the
// scheduler. Nothing has mounted these volumes, so they can be replaced.
func boundTooEarly(s *Snapshot, pod *corev1.Pod, f *Finding) {
	claims, class := unusedClaims(s, pod)
	if class == nil || s.SetOf(pod) == nil || !fitsButForVolumes(s, pod) {
		return
	}
	f.Rule += fmt.Sprintf(" Class %s has volumeBindingMode: Immediate, so the volume was created without regard to where the pod can run.", class.Name)
	f.Source += "; kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode"

	waiting := class.DeepCopy()
	waiting.TypeMeta = metav1.TypeMeta{APIVersion: "storage.k8s.io/v1", Kind: "StorageClass"}
	waiting.ObjectMeta = metav1.ObjectMeta{Name: class.Name, Labels: class.Labels, Annotations: class.Annotations}
	was := waiting.DeepCopy()
	waiting.VolumeBindingMode = new(storagev1.VolumeBindingWaitForFirstConsumer)
	anew := stuck.Remade(was, waiting)
	f.Needs(anew.Files)
	for _, claim := range claims {
		f.Vacant = append(f.Vacant, trace.Name(pod.Namespace, claim))
	}
	rest := kubecmd.Named(store.PersistentVolumeClaim, pod.Namespace, claims...).Delete(kubecmd.NoWait).Then(kubecmd.On(pod).Delete())
	f.Cure = slices.Insert(f.Cure, 0, anew.Cure(kubecmd.On(class).Delete(), rest,
		"the same class with volumeBindingMode: WaitForFirstConsumer, which cannot be changed in place",
		"the other volumes of the class stay as they are", "no pod has ever mounted "+strings.Join(claims, " or ")))
}

// unusedClaims returns the claims of a pod that tie it to some nodes, and their class, if that one class has created all their volumes at once, empty, and
// nothing has used them since.
func unusedClaims(s *Snapshot, pod *corev1.Pod) (claims []string, class *storagev1.StorageClass) {
	for _, name := range snapshot.ClaimsOf(pod) {
		volume := s.VolumeOf(pod.Namespace, name)
		if volume == nil || volume.Spec.NodeAffinity == nil {
			continue
		}
		claim, _ := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name)
		of, known := store.Get[*storagev1.StorageClass](s.View, "", pv.ClassOf(claim))
		if !known || !pv.Provisions(of) || pv.Delayed(s.View, of.Name) || class != nil && class != of || claim.Spec.DataSource != nil || !neverUsed(s, pod, claim, volume) {
			return nil, nil
		}
		claims, class = append(claims, name), of
	}
	return claims, class
}

// neverUsed reports whether a volume was provisioned for a pod that still waits for a node, and was attached nowhere since. A recording that has dropped
// events of that time cannot show this.
func neverUsed(
	s *Snapshot, pod *corev1.Pod, claim *corev1.PersistentVolumeClaim, volume *corev1.PersistentVolume,
) bool {
	born := s.LastAbout("Pod", snapshot.NameOf(pod), trace.VerbCreate, "")
	made := s.LastAbout("PersistentVolumeClaim", snapshot.NameOf(claim), trace.VerbEvent, "ProvisioningSucceeded")
	if born == nil || made == nil || made.Seq < born.Seq || made.At < s.Rec.Whole || len(s.Users(claim)) > 1 {
		return false
	}
	return !slices.ContainsFunc(s.Events[s.Rec.Place(made.Seq):], func(e record.Event) bool {
		return e.Data == trace.Attachment(volume.Name)
	})
}

// fitsButForVolumes reports whether only its volumes keep a pod off some node.
func fitsButForVolumes(s *Snapshot, pod *corev1.Pod) bool {
	for node := range store.All[*corev1.Node](s.View) {
		if away := nodes.Unreachable(s, pod, node); len(away) > 0 && len(nodes.Refusals(s, pod, node)) == len(away) {
			return true
		}
	}
	return false
}
