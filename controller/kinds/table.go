package kinds

import (
	volumegroupsnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumegroupsnapshot/v1"
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	batchv1 "k8s.io/api/batch/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	velerov1 "statefulsim/controller/addon/velero/v1"
)

// The kinds, in the order of a listing of the cluster.
const (
	Node Kind = iota
	Namespace
	StorageClass
	PriorityClass
	ResourceQuota
	LimitRange
	ConfigMap
	Secret
	ServiceAccount
	Service
	NetworkPolicy
	PodDisruptionBudget
	HorizontalPodAutoscaler
	StatefulSet
	ControllerRevision
	Deployment
	ReplicaSet
	DaemonSet
	CronJob
	Job
	Pod
	PersistentVolumeClaim
	PersistentVolume
	VolumeSnapshotClass
	VolumeSnapshot
	VolumeSnapshotContent
	VolumeGroupSnapshotClass
	VolumeGroupSnapshot
	VolumeGroupSnapshotContent
	BackupStorageLocation
	Schedule
	Backup
	Restore
	VolumeAttachment
	CSINode
	CSIDriver
	EndpointSlice
	Lease

	Count = iota // the number of kinds
)

// registration describes a kind for the API server, the scenario language and kubectl.
type registration struct {
	kind  Kind
	group schema.GroupVersion
	make  func() Object

	short      string // kubectl's short name; may be empty
	all        bool   // `kubectl get all` includes it
	cluster    bool   // not namespaced
	generation bool   // the API server sets metadata.generation
	custom     bool   // a CustomResourceDefinition defines it, so its columns do too
	manifest   bool   // a scenario's manifests may contain it; objects of other kinds are created only by components of the cluster
}

// registrations has every kind once, in the order in which messages suggest them. Special table columns of a kind are in package printers.
var registrations = []registration{
	{kind: Pod, group: corev1.SchemeGroupVersion, make: empty[corev1.Pod], short: "po", all: true, generation: true, manifest: true},
	{kind: StatefulSet, group: appsv1.SchemeGroupVersion, make: empty[appsv1.StatefulSet], short: "sts", all: true, generation: true, manifest: true},
	{kind: Deployment, group: appsv1.SchemeGroupVersion, make: empty[appsv1.Deployment], short: "deploy", all: true, generation: true, manifest: true},
	{kind: ReplicaSet, group: appsv1.SchemeGroupVersion, make: empty[appsv1.ReplicaSet], short: "rs", all: true, generation: true, manifest: true},
	{kind: DaemonSet, group: appsv1.SchemeGroupVersion, make: empty[appsv1.DaemonSet], short: "ds", all: true, generation: true, manifest: true},
	{kind: PersistentVolumeClaim, group: corev1.SchemeGroupVersion, make: empty[corev1.PersistentVolumeClaim], short: "pvc", manifest: true},
	{kind: PersistentVolume, group: corev1.SchemeGroupVersion, make: empty[corev1.PersistentVolume], short: "pv", cluster: true, manifest: true},
	{kind: Service, group: corev1.SchemeGroupVersion, make: empty[corev1.Service], short: "svc", all: true, manifest: true},
	{kind: Node, group: corev1.SchemeGroupVersion, make: empty[corev1.Node], short: "no", cluster: true},
	{kind: PodDisruptionBudget, group: policyv1.SchemeGroupVersion, make: empty[policyv1.PodDisruptionBudget], short: "pdb", generation: true, manifest: true},
	{kind: HorizontalPodAutoscaler, group: autoscalingv2.SchemeGroupVersion, make: empty[autoscalingv2.HorizontalPodAutoscaler], short: "hpa", all: true, generation: true, manifest: true},
	{kind: CronJob, group: batchv1.SchemeGroupVersion, make: empty[batchv1.CronJob], short: "cj", all: true, generation: true, manifest: true},
	{kind: Job, group: batchv1.SchemeGroupVersion, make: empty[batchv1.Job], all: true, generation: true, manifest: true},
	{kind: ControllerRevision, group: appsv1.SchemeGroupVersion, make: empty[appsv1.ControllerRevision]},
	{kind: ConfigMap, group: corev1.SchemeGroupVersion, make: empty[corev1.ConfigMap], short: "cm", manifest: true},
	{kind: Secret, group: corev1.SchemeGroupVersion, make: empty[corev1.Secret], manifest: true},
	{kind: ServiceAccount, group: corev1.SchemeGroupVersion, make: empty[corev1.ServiceAccount], short: "sa", manifest: true},
	{kind: NetworkPolicy, group: networkingv1.SchemeGroupVersion, make: empty[networkingv1.NetworkPolicy], short: "netpol", generation: true, manifest: true},
	{kind: Namespace, group: corev1.SchemeGroupVersion, make: empty[corev1.Namespace], short: "ns", cluster: true, manifest: true},
	{kind: StorageClass, group: storagev1.SchemeGroupVersion, make: empty[storagev1.StorageClass], short: "sc", cluster: true, manifest: true},
	{kind: PriorityClass, group: schedulingv1.SchemeGroupVersion, make: empty[schedulingv1.PriorityClass], short: "pc", cluster: true, generation: true, manifest: true},
	{kind: ResourceQuota, group: corev1.SchemeGroupVersion, make: empty[corev1.ResourceQuota], short: "quota", manifest: true},
	{kind: LimitRange, group: corev1.SchemeGroupVersion, make: empty[corev1.LimitRange], short: "limits", manifest: true},
	{kind: VolumeSnapshot, group: volumesnapshotv1.SchemeGroupVersion, make: empty[volumesnapshotv1.VolumeSnapshot], short: "vs", generation: true, custom: true, manifest: true},
	{kind: VolumeSnapshotClass, group: volumesnapshotv1.SchemeGroupVersion, make: empty[volumesnapshotv1.VolumeSnapshotClass], short: "vsclass", cluster: true, generation: true, custom: true, manifest: true},
	{kind: VolumeSnapshotContent, group: volumesnapshotv1.SchemeGroupVersion, make: empty[volumesnapshotv1.VolumeSnapshotContent], short: "vsc", cluster: true, generation: true, custom: true, manifest: true},
	{kind: VolumeGroupSnapshot, group: volumegroupsnapshotv1.SchemeGroupVersion, make: empty[volumegroupsnapshotv1.VolumeGroupSnapshot], short: "vgs", generation: true, custom: true, manifest: true},
	{kind: VolumeGroupSnapshotClass, group: volumegroupsnapshotv1.SchemeGroupVersion, make: empty[volumegroupsnapshotv1.VolumeGroupSnapshotClass], short: "vgsclass", cluster: true, generation: true, custom: true, manifest: true},
	{kind: VolumeGroupSnapshotContent, group: volumegroupsnapshotv1.SchemeGroupVersion, make: empty[volumegroupsnapshotv1.VolumeGroupSnapshotContent], short: "vgsc", cluster: true, generation: true, custom: true, manifest: true},
	{kind: Backup, group: velerov1.SchemeGroupVersion, make: empty[velerov1.Backup], generation: true, custom: true, manifest: true},
	{kind: Schedule, group: velerov1.SchemeGroupVersion, make: empty[velerov1.Schedule], generation: true, custom: true, manifest: true},
	{kind: Restore, group: velerov1.SchemeGroupVersion, make: empty[velerov1.Restore], generation: true, custom: true, manifest: true},
	{kind: BackupStorageLocation, group: velerov1.SchemeGroupVersion, make: empty[velerov1.BackupStorageLocation], short: "bsl", generation: true, custom: true, manifest: true},
	{kind: VolumeAttachment, group: storagev1.SchemeGroupVersion, make: empty[storagev1.VolumeAttachment], cluster: true},
	{kind: CSINode, group: storagev1.SchemeGroupVersion, make: empty[storagev1.CSINode], cluster: true, manifest: true},
	{kind: CSIDriver, group: storagev1.SchemeGroupVersion, make: empty[storagev1.CSIDriver], cluster: true, manifest: true},
	{kind: EndpointSlice, group: discoveryv1.SchemeGroupVersion, make: empty[discoveryv1.EndpointSlice], generation: true},
	{kind: Lease, group: coordinationv1.SchemeGroupVersion, make: empty[coordinationv1.Lease]},
}
