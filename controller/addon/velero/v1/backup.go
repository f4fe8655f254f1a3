package v1

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Backup asks for one copy of objects and their volumes.
type Backup struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`
	Spec              BackupSpec   `json:"spec,omitempty"`
	Status            BackupStatus `json:"status,omitempty"`
}

// BackupSpec says what to copy, how, and where to.
type BackupSpec struct {
	Metadata                         `json:"metadata,omitempty"`
	IncludedNamespaces               []string                          `json:"includedNamespaces,omitempty"`
	ExcludedNamespaces               []string                          `json:"excludedNamespaces,omitempty"`
	IncludedResources                []string                          `json:"includedResources,omitempty"`
	ExcludedResources                []string                          `json:"excludedResources,omitempty"`
	IncludedClusterScopedResources   []string                          `json:"includedClusterScopedResources,omitempty"`
	ExcludedClusterScopedResources   []string                          `json:"excludedClusterScopedResources,omitempty"`
	IncludedNamespaceScopedResources []string                          `json:"includedNamespaceScopedResources,omitempty"`
	ExcludedNamespaceScopedResources []string                          `json:"excludedNamespaceScopedResources,omitempty"`
	LabelSelector                    *metav1.LabelSelector             `json:"labelSelector,omitempty"`
	OrLabelSelectors                 []*metav1.LabelSelector           `json:"orLabelSelectors,omitempty"`
	SnapshotVolumes                  *bool                             `json:"snapshotVolumes,omitempty"`
	TTL                              metav1.Duration                   `json:"ttl,omitempty"`
	VolumeGroupSnapshotLabelKey      string                            `json:"volumeGroupSnapshotLabelKey,omitempty"`
	IncludeClusterResources          *bool                             `json:"includeClusterResources,omitempty"`
	Hooks                            BackupHooks                       `json:"hooks,omitempty"`
	StorageLocation                  string                            `json:"storageLocation,omitempty"`
	VolumeSnapshotLocations          []string                          `json:"volumeSnapshotLocations,omitempty"`
	DefaultVolumesToRestic           *bool                             `json:"defaultVolumesToRestic,omitempty"`
	DefaultVolumesToFsBackup         *bool                             `json:"defaultVolumesToFsBackup,omitempty"`
	OrderedResources                 map[string]string                 `json:"orderedResources,omitempty"`
	CSISnapshotTimeout               metav1.Duration                   `json:"csiSnapshotTimeout,omitempty"`
	ItemOperationTimeout             metav1.Duration                   `json:"itemOperationTimeout,omitempty"`
	ResourcePolicy                   *corev1.TypedLocalObjectReference `json:"resourcePolicy,omitempty"`
	SnapshotMoveData                 *bool                             `json:"snapshotMoveData,omitempty"`
	DataMover                        string                            `json:"datamover,omitempty"`
	UploaderConfig                   *UploaderConfigForBackup          `json:"uploaderConfig,omitempty"`
}

// Metadata has the labels that a Schedule gives its Backups.
type Metadata struct {
	Labels map[string]string `json:"labels,omitempty"`
}

// UploaderConfigForBackup is only stored.
type UploaderConfigForBackup struct {
	ParallelFilesUpload int `json:"parallelFilesUpload,omitempty"`
}

// BackupHooks lists commands to run in pods.
type BackupHooks struct {
	Resources []BackupResourceHookSpec `json:"resources,omitempty"`
}

// BackupResourceHookSpec selects pods, and says what runs before and after each is copied.
type BackupResourceHookSpec struct {
	Name               string                `json:"name"`
	IncludedNamespaces []string              `json:"includedNamespaces,omitempty"`
	ExcludedNamespaces []string              `json:"excludedNamespaces,omitempty"`
	IncludedResources  []string              `json:"includedResources,omitempty"`
	ExcludedResources  []string              `json:"excludedResources,omitempty"`
	LabelSelector      *metav1.LabelSelector `json:"labelSelector,omitempty"`
	PreHooks           []BackupResourceHook  `json:"pre,omitempty"`
	PostHooks          []BackupResourceHook  `json:"post,omitempty"`
}

// BackupResourceHook is one step of those.
type BackupResourceHook struct {
	Exec *ExecHook `json:"exec"`
}

// ExecHook is a command in a container.
type ExecHook struct {
	Container string          `json:"container,omitempty"`
	Command   []string        `json:"command"`
	OnError   HookErrorMode   `json:"onError,omitempty"`
	Timeout   metav1.Duration `json:"timeout,omitempty"`
}

// HookErrorMode says what follows when a command fails.
type HookErrorMode string

const HookErrorModeFail HookErrorMode = "Fail"

// BackupStatus says how far a Backup got.
type BackupStatus struct {
	Version                       int             `json:"version,omitempty"`
	FormatVersion                 string          `json:"formatVersion,omitempty"`
	Expiration                    *metav1.Time    `json:"expiration,omitempty"`
	Phase                         BackupPhase     `json:"phase,omitempty"`
	QueuePosition                 int             `json:"queuePosition,omitempty"`
	ValidationErrors              []string        `json:"validationErrors,omitempty"`
	StartTimestamp                *metav1.Time    `json:"startTimestamp,omitempty"`
	CompletionTimestamp           *metav1.Time    `json:"completionTimestamp,omitempty"`
	VolumeSnapshotsAttempted      int             `json:"volumeSnapshotsAttempted,omitempty"`
	VolumeSnapshotsCompleted      int             `json:"volumeSnapshotsCompleted,omitempty"`
	FailureReason                 string          `json:"failureReason,omitempty"`
	Warnings                      int             `json:"warnings,omitempty"`
	Errors                        int             `json:"errors,omitempty"`
	Progress                      *BackupProgress `json:"progress,omitempty"`
	CSIVolumeSnapshotsAttempted   int             `json:"csiVolumeSnapshotsAttempted,omitempty"`
	CSIVolumeSnapshotsCompleted   int             `json:"csiVolumeSnapshotsCompleted,omitempty"`
	BackupItemOperationsAttempted int             `json:"backupItemOperationsAttempted,omitempty"`
	BackupItemOperationsCompleted int             `json:"backupItemOperationsCompleted,omitempty"`
	BackupItemOperationsFailed    int             `json:"backupItemOperationsFailed,omitempty"`
	HookStatus                    *HookStatus     `json:"hookStatus,omitempty"`
}

// BackupProgress counts objects.
type BackupProgress struct {
	TotalItems    int `json:"totalItems,omitempty"`
	ItemsBackedUp int `json:"itemsBackedUp,omitempty"`
}

// HookStatus counts commands.
type HookStatus struct {
	HooksAttempted int `json:"hooksAttempted,omitempty"`
	HooksFailed    int `json:"hooksFailed,omitempty"`
}

// BackupPhase is a stage of a Backup.
type BackupPhase string

const (
	BackupPhaseNew                                       BackupPhase = "New"
	BackupPhaseQueued                                    BackupPhase = "Queued"
	BackupPhaseReadyToStart                              BackupPhase = "ReadyToStart"
	BackupPhaseFailedValidation                          BackupPhase = "FailedValidation"
	BackupPhaseInProgress                                BackupPhase = "InProgress"
	BackupPhaseWaitingForPluginOperations                BackupPhase = "WaitingForPluginOperations"
	BackupPhaseWaitingForPluginOperationsPartiallyFailed BackupPhase = "WaitingForPluginOperationsPartiallyFailed"
	BackupPhaseFinalizing                                BackupPhase = "Finalizing"
	BackupPhaseFinalizingPartiallyFailed                 BackupPhase = "FinalizingPartiallyFailed"
	BackupPhaseCompleted                                 BackupPhase = "Completed"
	BackupPhasePartiallyFailed                           BackupPhase = "PartiallyFailed"
	BackupPhaseFailed                                    BackupPhase = "Failed"
	BackupPhaseDeleting                                  BackupPhase = "Deleting"
)

// Schedule makes Backups at the times of a cron expression.
type Schedule struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Spec              ScheduleSpec   `json:"spec,omitempty"`
	Status            ScheduleStatus `json:"status,omitempty"`
}

// ScheduleSpec says when, and which.
type ScheduleSpec struct {
	Template                   BackupSpec `json:"template"`
	Schedule                   string     `json:"schedule"`
	UseOwnerReferencesInBackup *bool      `json:"useOwnerReferencesInBackup,omitempty"`
	Paused                     bool       `json:"paused,omitempty"`
	SkipImmediately            *bool      `json:"skipImmediately,omitempty"`
}

// ScheduleStatus says when a Schedule was last due.
type ScheduleStatus struct {
	Phase            SchedulePhase `json:"phase,omitempty"`
	LastBackup       *metav1.Time  `json:"lastBackup,omitempty"`
	LastSkipped      *metav1.Time  `json:"lastSkipped,omitempty"`
	ValidationErrors []string      `json:"validationErrors,omitempty"`
}

// SchedulePhase says whether the server accepted a Schedule.
type SchedulePhase string

const (
	SchedulePhaseEnabled          SchedulePhase = "Enabled"
	SchedulePhaseFailedValidation SchedulePhase = "FailedValidation"
)
