package bugs

import (
	"statefulsim/controller/attachdetach"
	"statefulsim/sim/internal/cluster"
)

var storageBugs = []Bug{
	{"storage-confirms-detach-early",
		"The storage system confirms a detach while the volume is still attached, and then attaches it to " +
			"the next node.",
		"exclusive-volume", withDriver(func(w *cluster.Cluster) attachdetach.Driver {
			return careless{cluster.StorageOf(w)}
		})},
}

// withDriver replaces the storage system of the attacher.
func withDriver(driver func(*cluster.Cluster) attachdetach.Driver) func(*cluster.Cluster) {
	return func(c *cluster.Cluster) {
		d := driver(c)
		wrap(c, "csi-attacher", func(*cluster.Controller, cluster.Reconciler) cluster.Reconciler {
			return attachdetach.NewAttacher(d, c.Latency)
		})
	}
}

// careless is a storage system that never detaches volumes, and does not check where a volume is attached.
type careless struct{ cluster.Storage }

func (c careless) Attach(handle, node string, _ bool) error {
	return c.Storage.Attach(handle, node, false)
}

func (c careless) Detach(_, node string) error { return c.Failure("detach", node) }
