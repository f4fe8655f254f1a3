// Package sidecar is the csi-snapshotter that runs beside a CSI driver (kubernetes-csi/external-snapshotter pkg/sidecar-controller). It has the
// storage make and delete the snapshots behind VolumeSnapshotContents, and writes what the storage answers to their status.
package sidecar

import (
	"maps"
	"time"

	groupv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumegroupsnapshot/v1"
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/addon/snapshot"
	"statefulsim/controller/internal/csi"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

// timeout is how long the sidecar waits for the answer to each call (its flag --timeout).
const timeout = time.Minute

// Driver is the storage. Its errors have the form that gRPC gives them; context.DeadlineExceeded means that it does not answer.
type Driver interface {
	// Create copies a volume of a driver as it is at this instant. If there is a copy of that name already, it returns that one.
	Create(driver, volume, name string) (Snapshot, error)
	// Status returns the state of a copy.
	Status(handle string) (Snapshot, error)
	// Delete removes a copy, if it exists.
	Delete(handle string) error
}

// Snapshot is a copy of a volume on the storage.
type Snapshot struct {
	Handle string
	Cut    time.Time // the moment of its data
	Size   int64     // the least size of a volume that is made from it
	Ready  bool      // the storage has completed it, and can make volumes from it
}

// Snapshotter reconciles VolumeSnapshotContents, of all CSI drivers of the cluster. Create it with New.
type Snapshotter struct {
	latency func(name, about string) time.Duration
	driver  Driver
	calls   map[store.Key]*call
}

// call is a call to the driver that is not answered yet, or the pause before the next one.
type call struct {
	csi.Call
	csi.Retry
	uid   types.UID
	asked bool
}

// ask makes a call that takes the storage some time, unless that is zero.
func (c *call) ask(now time.Time, takes time.Duration, answer func() error) (wait time.Duration, err error) {
	if !c.asked {
		c.asked, c.Began, c.Due = true, now, now.Add(takes)
		if takes > 0 {
			return takes, nil
		}
	}
	if wait, err = c.Outcome(now, timeout, answer); wait == 0 {
		c.asked = false
	}
	return wait, err
}

// New returns a snapshotter. It draws the latency "snapshot" for a content.
func New(latency func(name, about string) time.Duration, driver Driver) *Snapshotter {
	return &Snapshotter{latency: latency, driver: driver, calls: map[store.Key]*call{}}
}

// Keys returns a content that has changed in anything but what the sidecar writes itself, or whose copy is complete now
// (pkg/utils/util.go:ShouldEnqueueContentChange). A driver that is installed takes up the contents that wait for it.
func (r *Snapshotter) Keys(change store.Change, cache *store.View) (keys []store.Key) {
	switch {
	case change.Kind == store.StorageClass && change.Old == nil:
		for _, kind := range []store.Kind{store.VolumeSnapshotContent, store.VolumeGroupSnapshotContent} {
			for content := range cache.Objects(kind) {
				keys = append(keys, store.KeyOf(content))
			}
		}
	case change.Kind != store.VolumeSnapshotContent && change.Kind != store.VolumeGroupSnapshotContent:
	case change.Old == nil || change.New == nil || !equality.Semantic.DeepEqual(orders(change.Old), orders(change.New)):
		keys = append(keys, change.Key())
	}
	return keys
}

// orders returns a content without what the sidecar writes itself, except whether the copy is complete. For groups that is simpler than upstream's
// sidecar, which calls the driver again after each write of its own.
func orders(obj store.Object) store.Object {
	obj = obj.DeepCopyObject().(store.Object)
	switch content := obj.(type) {
	case *volumesnapshotv1.VolumeSnapshotContent:
		content.Status = &volumesnapshotv1.VolumeSnapshotContentStatus{ReadyToUse: new(snapshot.ContentReady(content))}
	case *groupv1.VolumeGroupSnapshotContent:
		content.Status = &groupv1.VolumeGroupSnapshotContentStatus{ReadyToUse: new(groupReady(content))}
	}
	obj.SetResourceVersion("")
	obj.SetFinalizers(nil)
	notes := maps.Clone(obj.GetAnnotations())
	delete(notes, snapshot.BeingCreated)
	delete(notes, snapshot.GroupBeingCreated)
	obj.SetAnnotations(notes)
	return obj
}

// installed reports whether the cluster has a CSI driver of this name: one that a class or a volume uses. The sidecar of no other driver would
// ever look at the content.
func installed(driver string, view *store.View) bool {
	for class := range store.All[*storagev1.StorageClass](view) {
		if pv.DriverOf(class.Provisioner) == driver {
			return true
		}
	}
	for volume := range store.All[*corev1.PersistentVolume](view) {
		if volume.Spec.CSI != nil && volume.Spec.CSI.Driver == driver {
			return true
		}
	}
	return false
}

// Reconcile takes the next step for a content. again is more than zero while the storage is working, and until the copy is complete: then the
// sidecar asks again after 1, 2, 4 … s up to 5 min. It reads from and writes to the server, so that it sees its own writes.
func (r *Snapshotter) Reconcile(key store.Key, cache *store.View, api *store.Client) (again time.Duration, err error) {
	obj, ok := api.View().Object(key)
	if !ok || !installed(driverOf(obj), cache) {
		delete(r.calls, key)
		return 0, nil
	}
	c := r.calls[key]
	if c == nil || c.uid != obj.GetUID() {
		c = &call{uid: obj.GetUID()}
		r.calls[key] = c
	}
	if wait := c.Due.Sub(api.Now); c.asked && wait > 0 {
		return wait, nil
	}
	var wait time.Duration
	var done bool
	switch content := obj.(type) {
	case *volumesnapshotv1.VolumeSnapshotContent:
		s := sync{Snapshotter: r, call: c, key: key, content: content, api: api, cache: cache}
		wait, done, err = s.step()
	case *groupv1.VolumeGroupSnapshotContent:
		s := groupSync{Snapshotter: r, call: c, key: key, content: content, api: api}
		wait, done, err = s.step()
	}
	switch {
	case wait > 0:
		return wait, nil
	case err != nil || !done:
		return c.After(api.Now), nil
	}
	delete(r.calls, key)
	return 0, nil
}

func driverOf(obj store.Object) string {
	if content, is := obj.(*groupv1.VolumeGroupSnapshotContent); is {
		return content.Spec.Driver
	}
	return obj.(*volumesnapshotv1.VolumeSnapshotContent).Spec.Driver
}
