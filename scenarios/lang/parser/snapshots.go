package parser

import (
	"cmp"
	"maps"
	"slices"

	volumegroupsnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumegroupsnapshot/v1"
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
)

// warnOfSnapshots warns of snapshots that nobody will take: their class is missing, or the cluster has no volumes of its driver. Kubernetes accepts
// both, and in the second case not even the snapshot's status has an error, because only the sidecar of that driver would look at it
// (external-snapshotter pkg/sidecar-controller/snapshot_controller_base.go:isDriverMatch).
func (r *reader) warnOfSnapshots() {
	all := slices.Clone(r.Objects)
	for _, file := range slices.Sorted(maps.Keys(r.named)) {
		all = append(all, r.named[file]...)
	}
	classes, drivers := snapshotClasses(all), driversOf(all)
	for _, m := range all {
		kind, class, path := classOfSnapshot(m.Object)
		if class == "" || r.Partial {
			continue
		}
		driver, there := classes[kind+" "+class]
		switch {
		case !there:
			r.Warnings = append(r.Warnings, m.Problem(path, "no manifest has the "+kind+" "+words.Quoted(class)+", so the snapshot is never taken", "add it"))
		case !drivers[driver]:
			r.Warnings = append(r.Warnings, m.Problem(path, "the "+kind+" "+words.Quoted(class)+" is for the driver "+words.Quoted(driver)+
				", which no StorageClass uses, so the snapshot is never taken, without an error", "use the driver of the claim's StorageClass: "+
				words.OneOf(slices.Sorted(maps.Keys(drivers)))))
		}
	}
}

// classOfSnapshot returns the class that a snapshot names, with its kind and where the snapshot names it, or "".
func classOfSnapshot(obj lang.Object) (kind, class, path string) {
	var name *string
	switch o := obj.(type) {
	case *volumesnapshotv1.VolumeSnapshot:
		kind, name, path = "VolumeSnapshotClass", o.Spec.VolumeSnapshotClassName, "spec.volumeSnapshotClassName"
	case *volumegroupsnapshotv1.VolumeGroupSnapshot:
		kind, name, path = "VolumeGroupSnapshotClass", o.Spec.VolumeGroupSnapshotClassName, "spec.volumeGroupSnapshotClassName"
	}
	if name == nil {
		return "", "", ""
	}
	return kind, *name, path
}

// snapshotClasses returns the driver of each class for snapshots, by its kind and name.
func snapshotClasses(all []lang.Manifest) map[string]string {
	driver := map[string]string{}
	for _, m := range all {
		switch o := m.Object.(type) {
		case *volumesnapshotv1.VolumeSnapshotClass:
			driver["VolumeSnapshotClass "+o.Name] = o.Driver
		case *volumegroupsnapshotv1.VolumeGroupSnapshotClass:
			driver["VolumeGroupSnapshotClass "+o.Name] = o.Driver
		}
	}
	return driver
}

// successors are the CSI drivers that have replaced Kubernetes' own plugins and can take snapshots (k8s.io/csi-translation-lib/plugins).
var successors = map[string]string{
	"kubernetes.io/aws-ebs": "ebs.csi.aws.com", "kubernetes.io/azure-disk": "disk.csi.azure.com", "kubernetes.io/azure-file": "file.csi.azure.com",
	"kubernetes.io/cinder": "cinder.csi.openstack.org", "kubernetes.io/gce-pd": "pd.csi.storage.gke.io",
	"kubernetes.io/portworx-volume": "pxd.portworx.com", "kubernetes.io/vsphere-volume": "csi.vsphere.vmware.com",
}

// driversOf returns the CSI drivers of a cluster: those of its classes and volumes, and that of the class that every cluster has.
func driversOf(all []lang.Manifest) map[string]bool {
	drivers := map[string]bool{"disk.csi.statefulsim": true}
	for _, m := range all {
		switch o := m.Object.(type) {
		case *storagev1.StorageClass:
			drivers[cmp.Or(successors[o.Provisioner], o.Provisioner)] = true
		case *corev1.PersistentVolume:
			if o.Spec.CSI != nil {
				drivers[o.Spec.CSI.Driver] = true
			}
		}
	}
	return drivers
}
