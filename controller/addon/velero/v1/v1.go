// Package v1 has the four kinds of velero.io/v1 that are simulated, so that no program needs Velero's module to import the simulator.
//
// The structs have all fields of Velero 1.18, also those that nothing here reads: manifests are decoded strictly, and an object is served as it was
// written. The order of the fields and the names of the types show in output. conformance/velero compares all of that with Velero's own types.
package v1

import (
	"reflect"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// SchemeGroupVersion is the apiVersion of the kinds.
var SchemeGroupVersion = schema.GroupVersion{Group: "velero.io", Version: "v1"}

// What users set, to choose what is copied and how.
const (
	ExcludeFromBackupLabel              = "velero.io/exclude-from-backup"
	DefaultVGSLabelKey                  = "velero.io/volume-group"
	VolumesToBackupAnnotation           = "backup.velero.io/backup-volumes"
	VolumesToExcludeAnnotation          = "backup.velero.io/backup-volumes-excludes"
	PodVolumeOperationTimeoutAnnotation = "velero.io/pod-volume-timeout"
)

// What chooses the class of a snapshot or of a group of them: on a claim, on a Backup (followed by the driver), or on the class itself.
const (
	VolumeSnapshotClassDriverPVCAnnotation          = "velero.io/csi-volumesnapshot-class"
	VolumeSnapshotClassDriverBackupAnnotationPrefix = "velero.io/csi-volumesnapshot-class"
	VolumeSnapshotClassSelectorLabel                = "velero.io/csi-volumesnapshot-class"
	VolumeSnapshotClassKubernetesAnnotation         = "snapshot.storage.kubernetes.io/is-default-class"
	VolumeGroupSnapshotClassAnnotationPVC           = "velero.io/csi-volume-group-snapshot-class"
	VolumeGroupSnapshotClassAnnotationBackupPrefix  = "velero.io/csi-volumegroupsnapshot-class_"
	VolumeGroupSnapshotClassDefaultLabel            = "velero.io/csi-volumegroupsnapshot-class"
)

// What the server sets, to tell where an object comes from.
const (
	BackupNameLabel          = "velero.io/backup-name"
	BackupUIDLabel           = "velero.io/backup-uid"
	RestoreNameLabel         = "velero.io/restore-name"
	ScheduleNameLabel        = "velero.io/schedule-name"
	StorageLocationLabel     = "velero.io/storage-location"
	VolumeSnapshotLabel      = "velero.io/volume-snapshot-name"
	DynamicPVRestoreLabel    = "velero.io/dynamic-pv-restore"
	DataUploadNameAnnotation = "velero.io/data-upload-name"
)

func (b *Backup) DeepCopy() *Backup                               { return deepCopy(b) }
func (s *BackupSpec) DeepCopy() *BackupSpec                       { return deepCopy(s) }
func (r *Restore) DeepCopy() *Restore                             { return deepCopy(r) }
func (s *RestoreSpec) DeepCopy() *RestoreSpec                     { return deepCopy(s) }
func (s *Schedule) DeepCopy() *Schedule                           { return deepCopy(s) }
func (l *BackupStorageLocation) DeepCopy() *BackupStorageLocation { return deepCopy(l) }

func (b *Backup) DeepCopyObject() runtime.Object                { return deepCopy(b) }
func (r *Restore) DeepCopyObject() runtime.Object               { return deepCopy(r) }
func (s *Schedule) DeepCopyObject() runtime.Object              { return deepCopy(s) }
func (l *BackupStorageLocation) DeepCopyObject() runtime.Object { return deepCopy(l) }

func deepCopy[T any](p *T) *T {
	unshare(reflect.ValueOf(&p).Elem())
	return p
}

// unshare replaces all that v refers to with copies. It skips fields that are not exported, such as the zone of a time, which never change.
func unshare(v reflect.Value) {
	if !v.CanSet() || v.IsZero() {
		return
	}
	copyOf := func(shared reflect.Value) reflect.Value {
		own := reflect.New(shared.Type()).Elem()
		own.Set(shared)
		unshare(own)
		return own
	}
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(copyOf(v.Elem()).Addr())
	case reflect.Struct:
		for i := range v.NumField() {
			unshare(v.Field(i))
		}
	case reflect.Slice:
		v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v))
		for i := range v.Len() {
			unshare(v.Index(i))
		}
	case reflect.Map:
		own := reflect.MakeMapWithSize(v.Type(), v.Len())
		for key, value := range v.Seq2() {
			own.SetMapIndex(key, copyOf(value))
		}
		v.Set(own)
	}
}
