package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	volumes "statefulsim/controller/volumebinding/pv"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// driver is the CSI driver of every simulated cluster.
const driver = "disk.csi.statefulsim"

// provision creates, erases, expands and deletes the disk behind a PersistentVolume, like the storage system behind the driver. A retained
// disk still exists when a new volume refers to it.
func (c *Cluster) provision(change store.Change) {
	if change.Kind != store.PersistentVolume {
		return
	}
	before, _ := change.Old.(*corev1.PersistentVolume)
	after, _ := change.New.(*corev1.PersistentVolume)
	var err error
	switch {
	case before == nil:
		disk := c.diskOf(after)
		c.Volumes[disk] = after.Name
		if !c.Disks.Has(disk) && !c.tellErased(after) {
			err = c.Disks.Create(disk)
		}
		c.pace(after)
	case after == nil && disposed(before, corev1.PersistentVolumeReclaimDelete):
		err = c.deleteDisk(before)
	case after == nil:
	case disposed(before, corev1.PersistentVolumeReclaimRecycle) && (after.Spec.ClaimRef == nil || after.Spec.ClaimRef.UID == ""):
		err = c.Disks.Empty(c.diskOf(after))
	case before.Spec.Capacity.Storage().Cmp(*after.Spec.Capacity.Storage()) < 0:
		c.grown(after)
		c.pace(after)
	}
	if err != nil {
		c.Fail("disk of volume "+change.Object().GetName(), err)
	}
}

// enlarge gives a full disk room when its file system has grown, which the capacity in the status of its claim shows.
func (c *Cluster) enlarge(change store.Change) {
	before, was := change.Old.(*corev1.PersistentVolumeClaim)
	after, is := change.New.(*corev1.PersistentVolumeClaim)
	if !was || !is || before.Status.Phase != corev1.ClaimBound || before.Status.Capacity.Storage().Cmp(*after.Status.Capacity.Storage()) >= 0 {
		return
	}
	if volume, there := store.Get[*corev1.PersistentVolume](c.Store.View(), "", after.Spec.VolumeName); there && c.Disks.Enlarge(c.diskOf(volume)) {
		c.Tell(trace.Event{Verb: trace.VerbGrow, Kind: trace.KindDisk, Name: volume.Name, Level: trace.Normal})
		c.HastenDisk(c.diskOf(volume))
	}
}

// disposed reports whether this reclaim policy applies to a volume whose claim was deleted.
func disposed(volume *corev1.PersistentVolume, policy corev1.PersistentVolumeReclaimPolicy) bool {
	return volume.Status.Phase == corev1.VolumeReleased && volume.Spec.PersistentVolumeReclaimPolicy == policy
}

// grown makes the kubelets that have mounted a volume notice its expansion at their next pod sync, without network traffic.
func (c *Cluster) grown(volume *corev1.PersistentVolume) {
	cause := c.Cause
	for _, m := range c.Machines {
		c.Loop.Push(c.Now()+1, func() {
			c.Because(cause, m.Actor(), func() {
				for _, key := range m.Kubelet.VolumeGrew(c.Time(), volume) {
					m.Sync(key)
				}
			})
		})
	}
}

// diskOf returns the disk behind a PersistentVolume: its handle, or its name for a volume that was not provisioned.
func (c *Cluster) diskOf(obj store.Object) string {
	pv := obj.(*corev1.PersistentVolume)
	if pv.Spec.CSI != nil {
		return pv.Spec.CSI.VolumeHandle
	}
	return c.unique(pv.Name)
}

// diskOf returns the disk that a volume is on this machine. Some are a directory of whichever node mounts them: the first one has the disk that faults of the volume
// hit, and each of the others an empty directory of its own. In truth a local volume may also lack it there, and is then not mounted.
func (m *Machine) diskOf(pv *corev1.PersistentVolume) string {
	c, disk, node := m.Cluster, m.Cluster.diskOf(pv), m.Place.Node
	if !volumes.PerNode(pv) {
		return disk
	}
	if c.directories[disk] == "" {
		c.directories[disk] = node
	}
	if c.directories[disk] == node {
		return disk
	}
	own := disk + " on " + node
	if !c.Disks.Has(own) {
		if err := c.Disks.Create(own); err != nil {
			c.Fail("directory of volume "+pv.Name, err)
		}
		c.Volumes[own] = pv.Name
	}
	return own
}

// Storage is the storage system behind the CSI driver: it creates and attaches disks. It implements attachdetach.Driver. Its errors have the
// codes of the CSI specification (ControllerPublishVolume Errors).
type Storage struct{ cluster *Cluster }

// StorageOf returns the storage system of a cluster.
func StorageOf(c *Cluster) Storage { return Storage{c} }

// Create returns an error if it cannot create a disk for a claim and its selected node. The disk itself is created with its PersistentVolume.
func (s Storage) Create(claim, node string) error {
	return cmp.Or(s.Failure("provision", node), s.cluster.found.Ailments.ProvisionError(claim, s.cluster.Store.View()))
}

// Provisions reports whether the CSI driver runs.
func (s Storage) Provisions() bool { return !s.cluster.ComponentOf(csiDriver).down }

// Attach attaches a disk to a node.
func (s Storage) Attach(handle, node string, exclusive bool) error {
	if err := s.Failure("attach", node); err != nil {
		return err
	}
	if s.full(node, handle) {
		// The code of the CSI specification, which sim why reads.
		return errors.New("rpc error: code = ResourceExhausted desc = no more volumes can be attached to node " + node)
	}
	err := s.cluster.Disks.Attach(handle, s.cluster.unique(node), !exclusive)
	switch {
	case err == nil:
		s.cluster.observer.DiskMoved(handle)
	case errors.Is(err, volume.ErrAttachedElsewhere):
		return fmt.Errorf("rpc error: code = FailedPrecondition desc = %w", err)
	case errors.Is(err, volume.ErrNotFound):
		return fmt.Errorf("rpc error: code = NotFound desc = %w", err)
	}
	return err
}

// full reports whether a machine has as many disks as it takes, other than the given one.
func (s Storage) full(node, handle string) bool {
	m := s.cluster.MachineOf[node]
	if m == nil || m.spec.Disks == 0 {
		return false
	}
	free := m.spec.Disks
	for disk := range s.cluster.Volumes {
		if disk != handle && slices.Contains(s.cluster.Disks.AttachedTo(disk), s.cluster.unique(node)) {
			free--
		}
	}
	return free <= 0
}

// Detach detaches a disk from a node. It succeeds if the disk no longer exists.
func (s Storage) Detach(handle, node string) error {
	if err := s.Failure("detach", node); err != nil {
		return err
	}
	if !s.cluster.Disks.Has(handle) {
		return nil
	}
	if err := s.cluster.Disks.Detach(handle, s.cluster.unique(node)); err != nil {
		s.cluster.Fail("detach", err)
	}
	s.cluster.observer.DiskMoved(handle)
	return nil
}
