package store

import (
	"statefulsim/controller/kinds"
)

// Object is any API object that the store holds.
type Object = kinds.Object

// Kind is one of the API kinds that the store holds: those registered in package kinds.
type Kind = kinds.Kind

// The kinds that are named in the simulator's code. Others need no constant here.
const (
	Node                       = kinds.Node
	Namespace                  = kinds.Namespace
	StorageClass               = kinds.StorageClass
	PriorityClass              = kinds.PriorityClass
	ResourceQuota              = kinds.ResourceQuota
	LimitRange                 = kinds.LimitRange
	ConfigMap                  = kinds.ConfigMap
	Secret                     = kinds.Secret
	ServiceAccount             = kinds.ServiceAccount
	Service                    = kinds.Service
	NetworkPolicy              = kinds.NetworkPolicy
	PodDisruptionBudget        = kinds.PodDisruptionBudget
	HorizontalPodAutoscaler    = kinds.HorizontalPodAutoscaler
	StatefulSet                = kinds.StatefulSet
	ControllerRevision         = kinds.ControllerRevision
	Deployment                 = kinds.Deployment
	ReplicaSet                 = kinds.ReplicaSet
	DaemonSet                  = kinds.DaemonSet
	CronJob                    = kinds.CronJob
	Job                        = kinds.Job
	Pod                        = kinds.Pod
	PersistentVolumeClaim      = kinds.PersistentVolumeClaim
	PersistentVolume           = kinds.PersistentVolume
	VolumeSnapshotClass        = kinds.VolumeSnapshotClass
	VolumeSnapshot             = kinds.VolumeSnapshot
	VolumeSnapshotContent      = kinds.VolumeSnapshotContent
	VolumeGroupSnapshotClass   = kinds.VolumeGroupSnapshotClass
	VolumeGroupSnapshot        = kinds.VolumeGroupSnapshot
	VolumeGroupSnapshotContent = kinds.VolumeGroupSnapshotContent
	VolumeAttachment           = kinds.VolumeAttachment
	CSINode                    = kinds.CSINode
	CSIDriver                  = kinds.CSIDriver
	EndpointSlice              = kinds.EndpointSlice
	Lease                      = kinds.Lease
)

// KindOf returns the kind of an object. It panics for a type that the store does not hold, which is a bug in the caller.
func KindOf(obj Object) Kind { return kinds.Of(obj) }

// KindFor returns the kind for the names in a manifest or an owner reference, and false if the store does not hold it.
func KindFor(apiVersion, kind string) (Kind, bool) { return kinds.For(apiVersion, kind) }

// Kinds returns all kinds, in the order of a listing.
func Kinds() []Kind { return kinds.All() }

// Key identifies an object by its kind, namespace and name. It does not include the UID: successive objects with the same name
// have the same key.
type Key struct {
	Kind      Kind
	Namespace string // empty for a kind that is not namespaced
	Name      string
}

// KeyOf returns the key of an object.
func KeyOf(obj Object) Key {
	return Key{Kind: KindOf(obj), Namespace: obj.GetNamespace(), Name: obj.GetName()}
}

// String returns "Pod default/web-0", or "Node a" for a kind without namespaces.
func (k Key) String() string {
	if k.Namespace == "" {
		return k.Kind.String() + " " + k.Name
	}
	return k.Kind.String() + " " + k.Namespace + "/" + k.Name
}
