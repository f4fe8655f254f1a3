package cluster

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
)

// duplicate reports whether the machine has mounted another volume with the same XFS file system: a copy has the UUID of its original. XFS
// mounts only one of them, unless the mount option nouuid is set (linux fs/xfs/xfs_mount.c:xfs_uuid_mount).
func (m *Machine) duplicate(volume *corev1.PersistentVolume) bool {
	if !checksUUID(volume) {
		return false
	}
	disks, disk := m.Cluster.Disks, m.Cluster.diskOf(volume)
	for _, s := range m.Pods {
		for _, other := range s.Volumes {
			pv, found := store.Get[*corev1.PersistentVolume](&m.Cache, "", m.Cluster.Volumes[other])
			if found && other != disk && disks.FileSystem(other) == disks.FileSystem(disk) && checksUUID(pv) {
				return true
			}
		}
	}
	return false
}

func checksUUID(volume *corev1.PersistentVolume) bool {
	return volume.Spec.CSI != nil && volume.Spec.CSI.FSType == "xfs" && !slices.Contains(volume.Spec.MountOptions, "nouuid")
}
