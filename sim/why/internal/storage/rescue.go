package storage

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/identity"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why/internal/stuck"
)

// released lets a volume whose claim is gone be bound by the next claim of that name: without the UID its claimRef names no single one
// (pkg/controller/volume/persistentvolume/pv_controller.go:syncVolume).
func released(volume *corev1.PersistentVolume) kubecmd.Line {
	return kubecmd.On(volume).Patch(`{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}`)
}

// rescueCure ends the deletion of a claim that a pod still uses and gives its volume, with all that is on it, to the claim that the set makes next. The
// pod has to stay away until the volume is free, or its new claim is given an empty one. The last pod of a set does if the set is scaled down; for any
// other one the set itself is away meanwhile, so that no more pods have to go.
func rescueCure(
	s *Snapshot, claim *corev1.PersistentVolumeClaim, pod *corev1.Pod,
) (cures []Cure, files map[string][]lang.Manifest) {
	set, volume := s.SetOf(pod), s.VolumeOf(claim.Namespace, claim.Name)
	if set == nil || volume == nil || identity.Ordinal(pod) < 0 {
		return nil, nil
	}
	files = map[string][]lang.Manifest{}
	timeout := patienceWith(pod)
	gone, note := kubecmd.On(claim).Wait(timeout, kubecmd.Deleted), "keeps the volume and gives it to the new claim"
	if claim.DeletionTimestamp == nil {
		gone = kubecmd.On(claim).Delete(kubecmd.NoWait).Then(gone)
	}
	var applied stuck.AppliedFile
	first := kubecmd.Retain(volume)
	if volume.DeletionTimestamp == nil {
		gone = gone.Then(released(volume))
	} else {
		file := volume.Name + ".yaml"
		files[file] = []lang.Manifest{{Object: described(volume)}}
		gone = gone.Then(kubecmd.On(volume).Wait(timeout, kubecmd.Deleted), kubecmd.Apply(file))
		applied = stuck.AppliedFile{Name: file, Is: "the same PersistentVolume without its claim's UID"}
		first, note = kubecmd.Check(file).Then(first), note+"; "+applied.String()
	}
	if last := identity.Ordinal(pod) - identity.Start(set); last == identity.Replicas(set)-1 {
		scale := kubecmd.On(set).Scale
		c := stuck.Typed(first.Then(scale(last), gone, scale(last+1)), note)
		c.Applied = applied
		return []Cure{c}, files
	}
	file := stuck.SavedAs(set)
	files[file] = []lang.Manifest{{Object: stuck.AsManifest(set)}}
	away := kubecmd.On(set).Delete(kubecmd.Orphan).Then(kubecmd.On(pod).Delete(), gone, kubecmd.Apply(file))
	c := stuck.Typed(kubecmd.On(set).Save(file).Then(first, away), note, "the other pods of "+set.Name+" are kept")
	c.Applied = applied
	return []Cure{c}, files
}

// described is a volume as a file would have it, for a claim of the name that it has now: what it stands for outlives the object.
func described(volume *corev1.PersistentVolume) *corev1.PersistentVolume {
	clean := &corev1.PersistentVolume{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "PersistentVolume"}, Spec: *volume.Spec.DeepCopy()}
	clean.Name, clean.Labels = volume.Name, volume.Labels
	clean.Spec.PersistentVolumeReclaimPolicy = corev1.PersistentVolumeReclaimRetain
	clean.Spec.ClaimRef.UID, clean.Spec.ClaimRef.ResourceVersion = "", ""
	return clean
}

// patienceWith is how long a pod may take to end, and a little more.
func patienceWith(pod *corev1.Pod) time.Duration {
	grace := int64(corev1.DefaultTerminationGracePeriodSeconds)
	if pod.Spec.TerminationGracePeriodSeconds != nil {
		grace = *pod.Spec.TerminationGracePeriodSeconds
	}
	return time.Duration(grace)*time.Second + time.Minute
}
