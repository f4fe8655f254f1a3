package v1

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// BackupStorageLocation is a bucket that holds Backups.
type BackupStorageLocation struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`
	Spec              BackupStorageLocationSpec   `json:"spec,omitempty"`
	Status            BackupStorageLocationStatus `json:"status,omitempty"`
}

// BackupStorageLocationSpec says which bucket, and how often the server looks into it.
type BackupStorageLocationSpec struct {
	Provider            string                    `json:"provider"`
	Config              map[string]string         `json:"config,omitempty"`
	Credential          *corev1.SecretKeySelector `json:"credential,omitempty"`
	StorageType         `json:",inline"`
	Default             bool                            `json:"default,omitempty"`
	AccessMode          BackupStorageLocationAccessMode `json:"accessMode,omitempty"`
	BackupSyncPeriod    *metav1.Duration                `json:"backupSyncPeriod,omitempty"`
	ValidationFrequency *metav1.Duration                `json:"validationFrequency,omitempty"`
}

// StorageType wraps the only sort of storage that there is.
type StorageType struct {
	ObjectStorage *ObjectStorageLocation `json:"objectStorage"`
}

// ObjectStorageLocation is the address of the bucket.
type ObjectStorageLocation struct {
	Bucket    string                    `json:"bucket"`
	Prefix    string                    `json:"prefix,omitempty"`
	CACert    []byte                    `json:"caCert,omitempty"`
	CACertRef *corev1.SecretKeySelector `json:"caCertRef,omitempty"`
}

// BackupStorageLocationAccessMode says whether the server may write there.
type BackupStorageLocationAccessMode string

const BackupStorageLocationAccessModeReadOnly BackupStorageLocationAccessMode = "ReadOnly"

// BackupStorageLocationStatus says what the server found when it last looked.
type BackupStorageLocationStatus struct {
	Phase              BackupStorageLocationPhase      `json:"phase,omitempty"`
	LastSyncedTime     *metav1.Time                    `json:"lastSyncedTime,omitempty"`
	LastValidationTime *metav1.Time                    `json:"lastValidationTime,omitempty"`
	Message            string                          `json:"message,omitempty"`
	LastSyncedRevision types.UID                       `json:"lastSyncedRevision,omitempty"`
	AccessMode         BackupStorageLocationAccessMode `json:"accessMode,omitempty"`
}

// BackupStorageLocationPhase says whether the bucket answered.
type BackupStorageLocationPhase string

const (
	BackupStorageLocationPhaseAvailable   BackupStorageLocationPhase = "Available"
	BackupStorageLocationPhaseUnavailable BackupStorageLocationPhase = "Unavailable"
)
