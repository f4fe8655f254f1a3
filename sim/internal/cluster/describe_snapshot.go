package cluster

import (
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"

	"statefulsim/controller/addon/snapshot"
)

// snapshot adds the progress of a snapshot. That it can be restored is a headline.
func (d *differences) snapshot(was, is *volumesnapshotv1.VolumeSnapshot) {
	if snapshot.Ready(was) != snapshot.Ready(is) {
		d.changed("ready", snapshot.Ready(was), snapshot.Ready(is))
		if snapshot.Ready(is) {
			d.headline("Ready")
		}
	}
	if snapshot.BoundTo(was) == "" && snapshot.BoundTo(is) != "" {
		d.add("content %s", snapshot.BoundTo(is))
	}
}
