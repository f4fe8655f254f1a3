package world

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubeevents"
	"statefulsim/sim/trace"
)

// eventsAbout returns the Events that kubectl describe shows for an object.
func (c *watched) eventsAbout(obj store.Object) []corev1.Event {
	epoch := c.Loop.Time(0)
	return kubeevents.About(c.ownEvents(), store.KindOf(obj).String(), trace.Name(obj.GetNamespace(), obj.GetName()), epoch, obj.GetCreationTimestamp().Sub(epoch), c.Now())
}

// allEvents returns the Events that kubectl get events shows.
func (c *watched) allEvents() []corev1.Event {
	return kubeevents.All(c.ownEvents(), c.Loop.Time(0), c.Now())
}

func (c *watched) ownEvents() []Event {
	return slices.DeleteFunc(slices.Clone(c.world.rec.Events), func(e Event) bool { return e.Cluster != c.ClusterName })
}
