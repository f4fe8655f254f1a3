package sidecar

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	groupv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumegroupsnapshot/v1"
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/addon/snapshot"
	"statefulsim/controller/internal/rig"
	"statefulsim/controller/store"
)

// disks is a storage that completes each copy after some time.
type disks struct {
	*rig.Rig
	completes time.Duration
	refuses   error
	copies    map[string]Snapshot
}

func (d *disks) Create(driver, volume, name string) (Snapshot, error) {
	if d.refuses != nil {
		return Snapshot{}, d.refuses
	}
	if _, there := d.copies[name]; !there {
		d.Note("storage: copies " + volume)
		d.copies[name] = Snapshot{Handle: name, Cut: d.Now(), Size: 10 << 30}
	}
	return d.Status(name)
}

func (d *disks) Status(handle string) (Snapshot, error) {
	one, there := d.copies[handle]
	if !there {
		return one, errors.New("can not find snapshot for snapshotID " + handle)
	}
	one.Ready = !d.Now().Before(one.Cut.Add(d.completes))
	return one, nil
}

func (d *disks) Delete(handle string) error {
	d.Note("storage: deletes a copy")
	delete(d.copies, handle)
	return nil
}

type world struct {
	*rig.Rig
	t     *testing.T
	disks *disks
}

// newWorld returns a world with two bound claims, data and wal, a default class for snapshots and one for groups.
func newWorld(t *testing.T, policy string) *world {
	d := &disks{completes: 5 * time.Second, copies: map[string]Snapshot{}}
	r := rig.New(snapshot.New(), New(func(string, string) time.Duration { return 2 * time.Second }, d))
	d.Rig = r
	w := &world{r, t, d}
	for _, name := range []string{"data", "wal"} {
		claim, volume := rig.Volume(name, "pvc-"+name, corev1.ReadWriteOnce)
		claim.Labels = map[string]string{"app": "db"}
		created := w.Create(t, claim)
		volume.Spec.ClaimRef.UID = created.GetUID()
		w.Create(t, volume)
	}
	w.apply("{kind: VolumeSnapshotClass, metadata: {name: disks, annotations: {" + snapshot.DefaultClass + ": 'true'}}, driver: disks.example, deletionPolicy: " + policy + "}")
	w.apply("{kind: VolumeGroupSnapshotClass, metadata: {name: disks, annotations: {" + snapshot.DefaultGroupClass + ": 'true'}}, driver: disks.example, deletionPolicy: " + policy + "}")
	w.Advance(time.Second)
	w.Watch = describe
	return w
}

func (w *world) apply(text string) {
	var named struct{ Kind string }
	require.NoError(w.t, yaml.Unmarshal([]byte(text), &named))
	for _, kind := range store.Kinds() {
		if kind.String() == named.Kind {
			obj := kind.New()
			require.NoError(w.t, yaml.Unmarshal([]byte(text), obj))
			if kind.Namespaced() {
				obj.SetNamespace("default")
			}
			_, err := w.API().Create(obj)
			require.NoError(w.t, err)
		}
	}
}

func (w *world) remove(kind store.Kind, name string) {
	key := store.Key{Kind: kind, Name: name}
	if kind.Namespaced() {
		key.Namespace = "default"
	}
	w.Note("user: deletes " + key.String())
	require.NoError(w.t, w.API().Delete(key, store.DeleteOptions{}))
}

// describe shows the finalizers of all objects, and whether snapshots are ready.
func describe(change store.Change) string {
	obj, verb := change.Object(), "is"
	switch {
	case change.New == nil:
		verb = "was"
	case change.Old == nil:
		verb = "new"
	}
	var notes []string
	for _, f := range obj.GetFinalizers() {
		notes = append(notes, f[strings.LastIndexByte(f, '/')+1:])
	}
	for _, note := range []string{snapshot.BeingCreated, snapshot.BeingDeleted} {
		if _, has := obj.GetAnnotations()[note]; has {
			notes = append(notes, note[strings.LastIndexByte(note, '/')+1:])
		}
	}
	ready := ""
	switch o := obj.(type) {
	case *volumesnapshotv1.VolumeSnapshot:
		ready = fmt.Sprintf(", ready %t", snapshot.Ready(o))
	case *volumesnapshotv1.VolumeSnapshotContent:
		ready = fmt.Sprintf(", ready %t", snapshot.ContentReady(o))
	case *groupv1.VolumeGroupSnapshotContent:
		ready = fmt.Sprintf(", ready %t", groupReady(o))
	}
	return fmt.Sprintf("%s %s: %v%s", verb, store.KeyOf(obj), notes, ready)
}

const ofData = "{kind: VolumeSnapshot, metadata: {name: s}, spec: {source: {persistentVolumeClaimName: data}}}"

// TestLife compares the lives of snapshots with the files in testdata.
func TestLife(t *testing.T) {
	for _, story := range []struct {
		name, policy string
		tell         func(*world)
	}{
		{"deleted-with-its-data", "Delete", func(w *world) { // the claim is protected until the snapshot is ready
			w.apply(ofData)
			w.Advance(30 * time.Second)
			w.remove(store.VolumeSnapshot, "s")
			w.Advance(30 * time.Second)
		}},
		{"retained", "Retain", func(w *world) { // the content stays, and another snapshot of that name cannot have it
			w.apply(ofData)
			w.Advance(30 * time.Second)
			w.remove(store.VolumeSnapshot, "s")
			w.Advance(30 * time.Second)
			for content := range store.All[*volumesnapshotv1.VolumeSnapshotContent](w.API().View()) {
				w.apply("{kind: VolumeSnapshot, metadata: {name: s}, spec: {source: {volumeSnapshotContentName: " + content.Name + "}}}")
			}
			w.Advance(2 * time.Second)
		}},
		{"bound-by-hand", "Retain", func(w *world) { // to a copy that the storage has
			w.disks.copies["old"] = Snapshot{Handle: "old", Cut: w.Now(), Size: 10 << 30}
			w.apply("{kind: VolumeSnapshot, metadata: {name: s}, spec: {source: {volumeSnapshotContentName: c}}}")
			w.Advance(time.Second)
			w.apply("{kind: VolumeSnapshotContent, metadata: {name: c}, spec: {driver: disks.example, deletionPolicy: Retain, source: {snapshotHandle: old}, volumeSnapshotRef: {namespace: default, name: s}}}")
			w.Advance(30 * time.Second)
		}},
		{"claim-in-deletion", "Delete", func(w *world) {
			rig.Change(w.t, w.Rig, "default", "data", func(claim *corev1.PersistentVolumeClaim) { claim.Finalizers = []string{"kubernetes.io/pvc-protection"} })
			w.remove(store.PersistentVolumeClaim, "data")
			w.apply(ofData)
			w.Advance(10 * time.Second)
		}},
		{"two-default-classes", "Delete", func(w *world) {
			w.apply("{kind: VolumeSnapshotClass, metadata: {name: other, annotations: {" + snapshot.DefaultClass + ": 'true'}}, driver: disks.example, deletionPolicy: Delete}")
			w.apply(ofData)
			w.Advance(5 * time.Second)
		}},
		{"storage-is-silent", "Delete", func(w *world) { // it may have made a copy, so the content cannot go
			w.disks.refuses = context.DeadlineExceeded
			w.apply(ofData)
			w.Advance(70 * time.Second)
			w.remove(store.VolumeSnapshot, "s")
			w.Advance(20 * time.Second)
			w.disks.refuses = nil
			w.Advance(2 * time.Minute)
		}},
		{"storage-refuses", "Delete", func(w *world) {
			w.disks.refuses = errors.New("rpc error: code = Internal desc = out of order")
			w.apply(ofData)
			w.Advance(20 * time.Second)
		}},
		{"group", "Delete", func(w *world) { // one of its snapshots cannot be deleted alone
			w.apply("{kind: VolumeGroupSnapshot, metadata: {name: g}, spec: {source: {selector: {matchLabels: {app: db}}}}}")
			w.Advance(30 * time.Second)
			for member := range store.All[*volumesnapshotv1.VolumeSnapshot](w.API().View()) {
				w.remove(store.VolumeSnapshot, member.Name)
				break
			}
			w.Advance(2 * time.Second)
			w.remove(store.VolumeGroupSnapshot, "g")
			w.Advance(time.Minute)
			require.Zero(w.t, w.API().View().Len(store.VolumeSnapshotContent))
		}},
	} {
		t.Run(story.name, func(t *testing.T) {
			w := newWorld(t, story.policy)
			story.tell(w)
			rig.Golden(t, story.name, w.Transcript())
		})
	}
}
