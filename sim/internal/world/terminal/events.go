package terminal

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubeevents"
	"statefulsim/sim/trace"
)

// eventsAbout returns the Events that kubectl describe shows for an object.
func (t *terminal) eventsAbout(obj store.Object) []corev1.Event {
	epoch := t.in.Loop.Time(0)
	return kubeevents.About(t.ownEvents(), store.KindOf(obj).String(), trace.Name(obj.GetNamespace(), obj.GetName()),
		epoch, obj.GetCreationTimestamp().Sub(epoch), t.in.Now())
}

// allEvents returns the Events that kubectl get events shows.
func (t *terminal) allEvents() []corev1.Event {
	return kubeevents.All(t.ownEvents(), t.in.Loop.Time(0), t.in.Now())
}

func (t *terminal) ownEvents() []trace.Event {
	return slices.DeleteFunc(slices.Clone(t.all.rec.Events), func(e trace.Event) bool {
		return e.Cluster != t.in.ClusterName
	})
}
