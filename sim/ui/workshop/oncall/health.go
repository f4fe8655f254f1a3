package oncall

import (
	"cmp"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/invariants"
)

// Hold is how long everything must stay healthy. It is longer than any incident looks healthy after a mere restart.
const Hold = time.Minute

// Health says how close an incident is to being repaired.
type Health struct {
	Ready, Wanted int           // pods; Wanted is at least what the manifests had before the incident
	For           time.Duration // how long all of them have been Ready, and every write has been acknowledged
}

// Repaired reports whether the incident is over.
func (h Health) Repaired() bool { return h.For >= Hold }

// Health judges the present state. It does not matter which commands have led to it.
func (s *Shift) Health() (h Health) {
	frames := s.Recording().Frames
	h.Ready, h.Wanted = s.pods(frames[len(frames)-1].Store)
	served, since := s.servedSince(), s.now()
	var judged *store.View
	for i := len(frames) - 1; i >= 0 && since > served; i-- {
		if view := frames[i].Store; view != judged {
			if ready, wanted := s.pods(view); ready < wanted {
				break
			}
			judged = view
		}
		since = frames[i].At
	}
	h.For = s.now() - max(since, served)
	return h
}

// servedSince returns the end of the first write after the page since which none has failed, or else the present.
func (s *Shift) servedSince() time.Duration {
	since := s.now()
	for _, r := range slices.Backward(s.Recording().Requests) {
		if r.Outcome != invariants.Acknowledged || r.Until < s.Incident.PagedAt {
			break
		}
		since = r.Until
	}
	return since
}

// pods counts the pods of the manifests' StatefulSets. Scaling one down or deleting it does not lower what is wanted.
func (s *Shift) pods(view *store.View) (ready, wanted int) {
	for _, m := range s.session.Base.Objects {
		original, is := m.Object.(*appsv1.StatefulSet)
		if !is {
			continue
		}
		namespace := cmp.Or(original.Namespace, corev1.NamespaceDefault)
		set, exists := store.Get[*appsv1.StatefulSet](view, namespace, original.Name)
		if !exists {
			wanted += replicas(original)
			continue
		}
		wanted += max(replicas(original), replicas(set))
		for pod := range store.ControlledBy[*corev1.Pod](view, set.UID) {
			if condition.PodReady(pod) && pod.DeletionTimestamp == nil {
				ready++
			}
		}
	}
	return ready, wanted
}

func replicas(set *appsv1.StatefulSet) int {
	if set.Spec.Replicas == nil {
		return 1
	}
	return int(*set.Spec.Replicas)
}
