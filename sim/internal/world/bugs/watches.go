package bugs

import (
	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
)

var watchBugs = []Bug{
	{"handler-drops-changes", "The event handlers of the controllers miss one change in fifty.", "recovers",
		plantDrops},
}

// everywhere wraps all components of the controller manager.
func everywhere(c *cluster.Cluster, around func(*cluster.Controller, cluster.Reconciler) cluster.Reconciler) {
	for _, controller := range c.ComponentOf("kube-controller-manager").Controllers {
		wrap(c, controller.Name, around)
	}
}

func plantDrops(c *cluster.Cluster) {
	everywhere(c, func(of *cluster.Controller, r cluster.Reconciler) cluster.Reconciler { return deaf{r, c, of.Name} })
}

// deaf is a reconciler that misses changes.
type deaf struct {
	cluster.Reconciler
	in   *cluster.Cluster
	name string
}

func (d deaf) Keys(change store.Change, cache *store.View) []store.Key {
	keys := d.Reconciler.Keys(change, cache)
	if len(keys) > 0 && d.in.Dice.Choose("missed change", d.name, 50) == 0 {
		return nil
	}
	return keys
}
