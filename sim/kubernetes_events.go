package sim

import (
	"slices"

	"statefulsim/controller/kubectl"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubeevents"
	"statefulsim/sim/trace"
)

// eventsAbout returns the Events that kubectl describe shows for an object.
func (c *watched) eventsAbout(obj store.Object) []kubectl.Event {
	epoch := c.Loop.Time(0)
	own := slices.DeleteFunc(slices.Clone(c.world.rec.Events), func(e Event) bool { return e.Cluster != c.ClusterName })
	return kubeevents.About(own, store.KindOf(obj).String(), trace.Name(obj.GetNamespace(), obj.GetName()), epoch, obj.GetCreationTimestamp().Sub(epoch), c.Now())
}
