package backups

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// restoreAlone is how a copy comes back to a database whose members replace each other.
const restoreAlone = "stop all members, restore a copy into the volume of one and give the others new volumes"

// DiscardedRestores describes the restored copies that a member gave up to follow another one.
func DiscardedRestores(s *Snapshot) (all []Reason) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		for _, h := range overruled(s, set, 0) {
			all = append(all, Reason{restoreAlone + ": ", "at " + s.Instant(h.at) + ", " + h.what})
		}
	}
	return all
}

// overruled lists that for the claims of a set that were created since an instant.
func overruled(s *Snapshot, set *appsv1.StatefulSet, since time.Duration) (all []happened) {
	for _, pod := range s.PodsOf(set) {
		claim := copied(s, pod, since)
		if claim == nil {
			continue
		}
		var follows *record.Event
		s.Last(trace.KindInstance, snapshot.NameOf(pod), func(e *record.Event) bool {
			if e.Verb == trace.VerbFollow {
				follows = e
			}
			return e.Verb == trace.VerbOpen && e.At > s.Since(claim.CreationTimestamp.Time) && follows != nil // with the copy
		})
		if follows == nil || follows.At < s.Since(claim.CreationTimestamp.Time) {
			continue
		}
		primary, _ := follows.Data.(trace.Primary)
		_, leader := trace.SplitName(primary.Pod)
		if first, there := store.Get[*corev1.Pod](s.View, set.Namespace, leader); there &&
			copied(s, first, since) == nil {
			from := claim.Spec.DataSource
			all = append(all, happened{follows.At, fmt.Sprintf("%s, with the data of %s %s, followed %s, which was the primary by then and lacks that data", pod.Name, from.Kind, from.Name, leader)})
		}
	}
	return all
}

// copied is a claim of a pod that was made from a copy after an instant, or nil.
func copied(s *Snapshot, pod *corev1.Pod, since time.Duration) *corev1.PersistentVolumeClaim {
	for _, name := range snapshot.ClaimsOf(pod) {
		if claim, there := store.Get[*corev1.PersistentVolumeClaim](s.View, pod.Namespace, name); there && claim.Spec.DataSource != nil && s.Since(claim.CreationTimestamp.Time) > since {
			return claim
		}
	}
	return nil
}
