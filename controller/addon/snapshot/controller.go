// Package snapshot is the snapshot controller of kubernetes-csi/external-snapshotter: it makes a VolumeSnapshotContent for each
// VolumeSnapshot, binds the two to each other, and disposes of them. The snapshot itself is up to package sidecar, which talks to
// the storage.
//
// The periodic resync is left out: everything that it would find triggers a reconcile here, or is retried.
package snapshot

import (
	"time"

	groupv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumegroupsnapshot/v1"
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"

	"statefulsim/controller/internal/csi"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

// The finalizers with which the objects of a snapshot hold each other back (pkg/utils/util.go).
const (
	ClaimFinalizer   = "snapshot.storage.kubernetes.io/pvc-as-source-protection"               // on a claim, while a snapshot of it is not ready
	SourceFinalizer  = "snapshot.storage.kubernetes.io/volumesnapshot-as-source-protection"    // on a snapshot, while a claim is made from it
	BoundFinalizer   = "snapshot.storage.kubernetes.io/volumesnapshot-bound-protection"        // on a snapshot, until its content is deleted
	ContentFinalizer = "snapshot.storage.kubernetes.io/volumesnapshotcontent-bound-protection" // on a content, until the storage has deleted its snapshot
)

// The annotations with which the controller and the sidecar communicate. Only their presence counts.
const (
	BeingCreated = "snapshot.storage.kubernetes.io/volumesnapshot-being-created" // on a content: the storage may be making its snapshot
	BeingDeleted = "snapshot.storage.kubernetes.io/volumesnapshot-being-deleted" // on a content: its VolumeSnapshot is being deleted
)

// The same for groups of snapshots.
const (
	MemberFinalizer       = "snapshot.storage.kubernetes.io/volumesnapshot-in-group-protection"               // on a snapshot, until its group is deleted
	GroupFinalizer        = "groupsnapshot.storage.kubernetes.io/volumegroupsnapshot-bound-protection"        // on a group, until its content is deleted
	GroupContentFinalizer = "groupsnapshot.storage.kubernetes.io/volumegroupsnapshotcontent-bound-protection" // on its content, until the storage has deleted its snapshots
	GroupBeingCreated     = "groupsnapshot.storage.kubernetes.io/volumegroupsnapshot-being-created"           // on its content: the storage may be making the snapshots
	GroupBeingDeleted     = "groupsnapshot.storage.kubernetes.io/volumegroupsnapshot-being-deleted"           // on its content: the group is being deleted
	GroupHandle           = "groupsnapshot.storage.k8s.io/volumeGroupSnapshotHandle"                          // on the content of a snapshot in a group: the storage has it already
	DefaultGroupClass     = "groupsnapshot.storage.kubernetes.io/is-default-class"
)

// DefaultClass marks the class for snapshots without one.
const DefaultClass = "snapshot.storage.kubernetes.io/is-default-class"

// Controller reconciles VolumeSnapshots and VolumeSnapshotContents (pkg/common-controller). Create it with New.
type Controller struct {
	written  pv.Written
	failures map[store.Key]*csi.Retry
}

// New returns a controller.
func New() *Controller {
	return &Controller{written: pv.Written{}, failures: map[store.Key]*csi.Retry{}}
}

// Keys returns the snapshot or the content that has changed, and the other side of its binding: a snapshot follows the status of its content,
// and each notices when the other is gone (snapshot_controller_base.go:deleteSnapshot, deleteContent).
func (c *Controller) Keys(change store.Change, _ *store.View) []store.Key {
	switch obj := change.Object().(type) {
	case *volumesnapshotv1.VolumeSnapshot:
		c.written.Forget(change)
		if change.New == nil && BoundTo(obj) != "" {
			return []store.Key{{Kind: store.VolumeSnapshotContent, Name: BoundTo(obj)}}
		}
		return []store.Key{change.Key()}
	case *volumesnapshotv1.VolumeSnapshotContent:
		c.written.Forget(change)
		ref := obj.Spec.VolumeSnapshotRef
		keys := []store.Key{{Kind: store.VolumeSnapshot, Namespace: ref.Namespace, Name: ref.Name}}
		if change.New != nil {
			keys = append(keys, change.Key())
		}
		return keys
	case *groupv1.VolumeGroupSnapshot:
		return []store.Key{change.Key()}
	case *groupv1.VolumeGroupSnapshotContent:
		ref := obj.Spec.VolumeGroupSnapshotRef
		return []store.Key{change.Key(), {Kind: store.VolumeGroupSnapshot, Namespace: ref.Namespace, Name: ref.Name}}
	}
	return nil
}

// Reconcile takes the next step towards what a snapshot or a content needs. After a failure, again is how long the controller waits before it
// tries again: from 1 s up to 5 min (the defaults of --retry-interval-start and --retry-interval-max). There is no last attempt.
func (c *Controller) Reconcile(key store.Key, cache *store.View, api *store.Client) (again time.Duration, err error) {
	s := sync{c, cache, api}
	if err = s.sync(key); err == nil {
		delete(c.failures, key)
		return 0, nil
	}
	if c.failures[key] == nil {
		c.failures[key] = &csi.Retry{}
	}
	return c.failures[key].After(api.Now), nil
}

func (s sync) sync(key store.Key) error {
	switch key.Kind {
	case store.VolumeSnapshotContent:
		if content, ok := s.content(key.Name); ok {
			return s.syncContent(content)
		}
	case store.VolumeSnapshot:
		if snapshot, ok := pv.Latest[*volumesnapshotv1.VolumeSnapshot](s.written, s.cache, key.Namespace, key.Name); ok {
			return s.syncSnapshot(snapshot)
		}
	case store.VolumeGroupSnapshotContent:
		if content, ok := store.Get[*groupv1.VolumeGroupSnapshotContent](s.api.View(), "", key.Name); ok {
			return s.protectGroupContent(content)
		}
	case store.VolumeGroupSnapshot:
		if group, ok := store.Get[*groupv1.VolumeGroupSnapshot](s.api.View(), key.Namespace, key.Name); ok {
			return s.syncGroup(group)
		}
	}
	return nil
}

// sync is one call of Reconcile, with what it reads and where it writes.
type sync struct {
	*Controller
	cache *store.View
	api   *store.Client
}

func (s sync) content(name string) (*volumesnapshotv1.VolumeSnapshotContent, bool) {
	return pv.Latest[*volumesnapshotv1.VolumeSnapshotContent](s.written, s.cache, "", name)
}

// keep writes an object, and returns the server's version of it.
func keep[T store.Object](s sync, write func(store.Object) (store.Object, error), obj T) (T, error) {
	written, err := write(obj)
	if err != nil {
		return obj, err
	}
	s.written.Keep(written)
	return written.(T), nil
}

// patch changes the present version of a content, whatever the cache has.
func (s sync) patch(content *volumesnapshotv1.VolumeSnapshotContent, change func(*volumesnapshotv1.VolumeSnapshotContent)) (*volumesnapshotv1.VolumeSnapshotContent, error) {
	next := content.DeepCopy()
	if live, ok := store.Get[*volumesnapshotv1.VolumeSnapshotContent](s.api.View(), "", content.Name); ok {
		next = live.DeepCopy()
	}
	change(next)
	return keep(s, s.api.Update, next)
}
