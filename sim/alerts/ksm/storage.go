package ksm

import (
	"cmp"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
)

func claims() source {
	type claim = *corev1.PersistentVolumeClaim
	return sourceOf("kube_persistentvolumeclaim", named("persistentvolumeclaim"), metrics[claim]{
		"_access_mode":        func(c claim, o *out) { accessModes(o, c.Spec.AccessModes) },
		"_created":            created[claim],
		"_deletion_timestamp": deleted[claim],
		"_status_phase":       func(c claim, o *out) { o.oneOf("phase", string(c.Status.Phase), "Pending", "Bound", "Lost") },
		"_info": func(c claim, o *out) {
			class, annotated := c.Annotations[corev1.BetaStorageClassAnnotation]
			if !annotated {
				class = text(c.Spec.StorageClassName)
			}
			o.info("storageclass", class, "volumename", c.Spec.VolumeName, "volumemode", text(c.Spec.VolumeMode))
		},
		"_resource_requests_storage_bytes": func(c claim, o *out) {
			if size, ok := c.Spec.Resources.Requests[corev1.ResourceStorage]; ok {
				o.value(float64(size.Value()))
			}
		},
		"_status_condition": func(c claim, o *out) {
			for _, condition := range c.Status.Conditions {
				o.status("status", condition.Status, "condition", string(condition.Type))
			}
		},
	})
}

func accessModes(o *out, modes []corev1.PersistentVolumeAccessMode) {
	for _, mode := range modes {
		o.info("access_mode", string(mode))
	}
}

func volumes() source {
	type volume = *corev1.PersistentVolume
	return sourceOf("kube_persistentvolume", named("persistentvolume"), metrics[volume]{
		"_access_mode":        func(v volume, o *out) { accessModes(o, v.Spec.AccessModes) },
		"_capacity_bytes":     func(v volume, o *out) { o.value(float64(v.Spec.Capacity.Storage().Value())) },
		"_created":            created[volume],
		"_deletion_timestamp": deleted[volume],
		"_volume_mode":        func(v volume, o *out) { o.info("volumemode", cmp.Or(text(v.Spec.VolumeMode), "Filesystem")) },
		"_claim_ref": func(v volume, o *out) {
			if ref := v.Spec.ClaimRef; ref != nil {
				o.info("claim_namespace", ref.Namespace, "name", ref.Name)
			}
		},
		"_info": func(v volume, o *out) {
			o.info(append(backing(&v.Spec.PersistentVolumeSource), "storageclass", v.Spec.StorageClassName, "reclaim_policy", string(v.Spec.PersistentVolumeReclaimPolicy))...)
		},
		"_status_phase": func(v volume, o *out) {
			o.oneOf("phase", string(v.Status.Phase), "Pending", "Available", "Bound", "Released", "Failed")
		},
	})
}

// backing returns the labels that say where a volume's data is.
func backing(s *corev1.PersistentVolumeSource) []string {
	switch {
	case s.CSI != nil:
		return []string{"csi_driver", s.CSI.Driver, "csi_volume_handle", s.CSI.VolumeHandle}
	case s.Local != nil:
		return []string{"local_path", s.Local.Path, "local_fs", text(s.Local.FSType)}
	case s.HostPath != nil:
		return []string{"host_path", s.HostPath.Path, "host_path_type", text(s.HostPath.Type)}
	case s.NFS != nil:
		return []string{"nfs_server", s.NFS.Server, "nfs_path", s.NFS.Path}
	case s.ISCSI != nil:
		return []string{"iscsi_target_portal", s.ISCSI.TargetPortal, "iscsi_iqn", s.ISCSI.IQN, "iscsi_lun", digits(&s.ISCSI.Lun), "iscsi_initiator_name", text(s.ISCSI.InitiatorName)}
	case s.FC != nil:
		return []string{"fc_lun", digits(s.FC.Lun), "fc_target_wwns", strings.Join(s.FC.TargetWWNs, ","), "fc_wwids", strings.Join(s.FC.WWIDs, ",")}
	case s.AWSElasticBlockStore != nil:
		return []string{"ebs_volume_id", s.AWSElasticBlockStore.VolumeID}
	case s.AzureDisk != nil:
		return []string{"azure_disk_name", s.AzureDisk.DiskName}
	case s.GCEPersistentDisk != nil:
		return []string{"gce_persistent_disk_name", s.GCEPersistentDisk.PDName}
	}
	return nil
}

func storageClasses() source {
	type class = *storagev1.StorageClass
	return sourceOf("kube_storageclass", named("storageclass"), metrics[class]{
		"_created": created[class],
		"_info": func(c class, o *out) {
			o.info("provisioner", c.Provisioner, "reclaim_policy", text(c.ReclaimPolicy), "volume_binding_mode", text(c.VolumeBindingMode))
		},
	})
}

func attachments() source {
	type attachment = *storagev1.VolumeAttachment
	return sourceOf("kube_volumeattachment", named("volumeattachment"), metrics[attachment]{
		"_created":         created[attachment],
		"_info":            func(a attachment, o *out) { o.info("attacher", a.Spec.Attacher, "node", a.Spec.NodeName) },
		"_status_attached": func(a attachment, o *out) { o.flag(a.Status.Attached) },
		"_spec_source_persistentvolume": func(a attachment, o *out) {
			if name := a.Spec.Source.PersistentVolumeName; name != nil {
				o.info("volumename", *name)
			}
		},
	})
}
