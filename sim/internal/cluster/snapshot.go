package cluster

import (
	"fmt"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/addon/snapshot/sidecar"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

// diskSnapshot is a snapshot on the storage. Its handle is also its ID in package volume.
type diskSnapshot struct {
	cut   time.Time // the moment of its data
	ready time.Time // when the storage has completed it
	name  string    // under which it was requested
	owner string    // the CSI driver
	in    string    // the cluster that has taken it
	size  int64     // the least size of a volume that is made from it
}

// snapshotDriver is the part of the CSI driver that takes snapshots. It implements sidecar.Driver.
type snapshotDriver struct{ *Cluster }

// Create copies a disk as a power failure at this instant would leave it: with all that was synced, and nothing that was only in a program's
// memory. CSI promises no more, and nobody freezes the file system for it. The storage then completes the copy at the speed of the disk.
func (c snapshotDriver) Create(driver, disk, name string) (sidecar.Snapshot, error) {
	if err := (Storage{c.Cluster}).Failure("snapshot", ""); err != nil {
		return sidecar.Snapshot{}, err
	}
	for handle, of := range c.snapshots {
		if of.name == name {
			return c.Status(handle)
		}
	}
	volume, ok := store.Get[*corev1.PersistentVolume](c.Store.View(), "", c.Volumes[disk])
	if !ok || !c.Disks.Has(disk) || volume.Spec.CSI == nil || volume.Spec.CSI.Driver != driver {
		return sidecar.Snapshot{}, fmt.Errorf("rpc error: code = NotFound desc = %s has no volume %q", driver, disk)
	}
	c.Flush(disk)
	handle := c.newHandle()
	if err := c.Disks.Snapshot(disk, handle); err != nil {
		return sidecar.Snapshot{}, fmt.Errorf("rpc error: code = Internal desc = %w", err)
	}
	now, bytes := c.Time(), c.usedOf(volume)
	c.snapshots[handle] = diskSnapshot{
		name: name, owner: driver, in: c.ClusterName, cut: now, ready: now.Add(time.Duration(float64(bytes) / throughput * float64(time.Second))),
		size: pv.OnDisk(volume.Spec.CSI.VolumeAttributes, *volume.Spec.Capacity.Storage()),
	}
	return c.Status(handle)
}

// newHandle returns an ID for a new snapshot: snap-1, snap-2 and so on, so that a scenario can name it. It is never used again.
func (c *Cluster) newHandle() string {
	for {
		c.snapshotsMade++
		if handle := "snap-" + strconv.Itoa(c.snapshotsMade); !c.Disks.HasSnapshot(handle) {
			return handle
		}
	}
}

// Status returns the state of a snapshot.
func (c snapshotDriver) Status(handle string) (sidecar.Snapshot, error) {
	if err := (Storage{c.Cluster}).Failure("snapshot", ""); err != nil {
		return sidecar.Snapshot{}, err
	}
	of, there := c.snapshots[handle]
	if !there {
		return sidecar.Snapshot{}, fmt.Errorf("can not find snapshot for snapshotID %s", handle)
	}
	return sidecar.Snapshot{Handle: handle, Cut: of.cut, Size: of.size, Ready: !c.Time().Before(of.ready)}, nil
}

// Delete removes a snapshot. It succeeds if there is none (CSI specification, DeleteSnapshot).
func (c snapshotDriver) Delete(handle string) error {
	if err := (Storage{c.Cluster}).Failure("snapshot", ""); err != nil {
		return err
	}
	delete(c.snapshots, handle)
	if err := c.Disks.DropSnapshot(handle); err != nil {
		c.Fail("snapshot "+handle, err)
	}
	return nil
}

// usedOf returns how many bytes of a volume are in use.
func (c *Cluster) usedOf(volume *corev1.PersistentVolume) int64 {
	var namespace, claim string
	if ref := volume.Spec.ClaimRef; ref != nil {
		namespace, claim = ref.Namespace, ref.Name
	}
	return min(c.dataOf(namespace, claim), volume.Spec.Capacity.Storage().Value())
}

// DisksBehind returns the disks of a CSI driver that exist, in the order of their volumes.
func (c *Cluster) DisksBehind(driver string) (disks []string) {
	for volume := range store.All[*corev1.PersistentVolume](c.Store.View()) {
		if volume.Spec.CSI != nil && volume.Spec.CSI.Driver == driver && c.Disks.Has(c.diskOf(volume)) {
			disks = append(disks, c.diskOf(volume))
		}
	}
	return disks
}

// LoseSnapshots removes all snapshots that a CSI driver has taken in this cluster from the storage. Nobody learns of it before a volume is to be made from one.
func (c *Cluster) LoseSnapshots(driver string) error {
	for handle, of := range c.snapshots {
		if of.owner != driver || of.in != c.ClusterName {
			continue
		}
		delete(c.snapshots, handle)
		if err := c.Disks.DropSnapshot(handle); err != nil {
			return err
		}
	}
	return nil
}
