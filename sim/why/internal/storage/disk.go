package storage

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
	"statefulsim/volume"
)

// DiskFault returns the event since which the disk of one of a pod's volumes is not well, and which volume that is; nil if all are.
func DiskFault(s *Snapshot, pod *corev1.Pod) (e *record.Event, claim string) {
	for _, name := range snapshot.ClaimsOf(pod) {
		volume := s.VolumeOf(pod.Namespace, name)
		if volume == nil {
			continue
		}
		if e := s.LastAbout(trace.KindDisk, volume.Name, trace.VerbSpoil, ""); e != nil &&
			s.StillLasts(stepBehind(s, e)) && !overcome(s, e) {
			return e, name
		}
	}
	return nil, ""
}

// overcome reports whether a disk that became full has grown since, or one that became read-only was mounted again.
func overcome(s *Snapshot, bad *record.Event) bool {
	since := func(verb string) bool {
		e := s.LastAbout(trace.KindDisk, bad.Name, verb, "")
		return e != nil && e.Seq > bad.Seq
	}
	return DiskFull(bad) && since(trace.VerbGrow) || DiskReadOnly(bad) && since(trace.VerbRecover)
}

// stepBehind names the step that did something.
func stepBehind(s *Snapshot, e *record.Event) string {
	if cause := s.Event(e.Cause); cause != nil && cause.Kind == trace.KindStep {
		return cause.Name
	}
	return ""
}

// DiskFull reports whether a disk that is not well has no more room.
func DiskFull(bad *record.Event) bool { return bad.Detail == string(volume.Full) }

// DiskReadOnly reports whether a disk that is not well has its data, but takes no writes.
func DiskReadOnly(bad *record.Event) bool { return bad.Detail == string(volume.ReadOnly) }

// LargerClaims gives the full volumes of a pod more room, as far as their classes allow it (pkg/controller/volume/expand, and
// plugin/pkg/admission/storage/persistentvolume/resize/admission.go:Validate).
func LargerClaims(s *Snapshot, pod *corev1.Pod) (cure []Cure) {
	bad, name := DiskFault(s, pod)
	if bad == nil || !DiskFull(bad) {
		return nil
	}
	claim, there := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name)
	if !there {
		return nil
	}
	class, _ := store.Get[*storagev1.StorageClass](s.View, "", pv.ClassOf(claim))
	if class == nil || class.AllowVolumeExpansion == nil || !*class.AllowVolumeExpansion {
		return nil
	}
	size := claim.Spec.Resources.Requests.Storage().DeepCopy()
	size.Add(size)
	larger := stuck.Typed(stuck.Enlarged(claim, size.String()), "the class allows expansion; a volume cannot be shrunk again")
	return []Cure{larger}
}

// RefusesWrites reports whether clients write, and none of them was told that a write is done since an instant and some time after it.
func RefusesWrites(s *Snapshot, since time.Duration) bool {
	return measure.WritesRefused(s.Rec, since, s.At)
}

// DoubleClaims doubles the claims of a pod, as far as their classes allow it.
func DoubleClaims(s *Snapshot, pod *corev1.Pod, then string) (cure []Cure) {
	for _, name := range snapshot.ClaimsOf(pod) {
		claim, there := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name)
		if !there {
			continue
		}
		class, _ := store.Get[*storagev1.StorageClass](s.View, "", pv.ClassOf(claim))
		if class == nil || class.AllowVolumeExpansion == nil || !*class.AllowVolumeExpansion {
			continue
		}
		size := claim.Spec.Resources.Requests.Storage().DeepCopy()
		size.Add(size)
		cure = append(cure, stuck.Typed(stuck.Enlarged(claim, size.String()),
			then, "a volume cannot be shrunk again"))
	}
	return cure
}
