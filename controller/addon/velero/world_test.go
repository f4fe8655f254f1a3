package velero

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	volumegroupsnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumegroupsnapshot/v1"
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/internal/rig"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

var errAway = errors.New("RequestError: send request failed")

// world is a cluster with Velero's server, an object store, and a driver that makes snapshots.
type world struct {
	*rig.Rig
	t       *testing.T
	objects map[string][]byte
	away    error                    // why the object store fails
	takes   map[string]time.Duration // how long commands take
	fails   map[string]error
	copies  map[string]time.Time // when copies of files end
}

func newWorld(t *testing.T) *world {
	w := &world{t: t, objects: map[string][]byte{}, takes: map[string]time.Duration{}, fails: map[string]error{}, copies: map[string]time.Time{}}
	w.Rig = rig.New(New(w), driver{})
	w.Watch = watch
	w.Create(t, &storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: "standard"}, Provisioner: "disks.example",
		VolumeBindingMode: new(storagev1.VolumeBindingWaitForFirstConsumer)})
	w.Create(t, &volumesnapshotv1.VolumeSnapshotClass{ObjectMeta: metav1.ObjectMeta{Name: "snapshots"}, Driver: "disks.example", DeletionPolicy: volumesnapshotv1.VolumeSnapshotContentDelete})
	w.Create(t, &velerov1.BackupStorageLocation{ObjectMeta: metav1.ObjectMeta{Namespace: "velero", Name: "default"},
		Spec: velerov1.BackupStorageLocationSpec{StorageType: velerov1.StorageType{ObjectStorage: &velerov1.ObjectStorageLocation{Bucket: "b"}}}})
	w.Advance(time.Second)
	return w
}

// watch describes what happens to objects, and the phases of Velero's.
func watch(change store.Change) string {
	name := change.Key().String()
	status := statusOf(change.Object())
	switch {
	case change.Old == nil:
		return "create " + name
	case change.New == nil:
		return "delete " + name
	case status != "" && status != statusOf(change.Old):
		return name + ": " + strings.TrimSpace(status)
	}
	return ""
}

func statusOf(obj store.Object) string {
	switch obj := obj.(type) {
	case *velerov1.Backup:
		s := &obj.Status
		return counted(string(s.Phase), s.Warnings, s.Errors, s.ValidationErrors, s.FailureReason)
	case *velerov1.Restore:
		s := &obj.Status
		return counted(string(s.Phase), s.Warnings, s.Errors, s.ValidationErrors, s.FailureReason)
	case *velerov1.Schedule:
		return string(obj.Status.Phase) + " " + strings.Join(obj.Status.ValidationErrors, "; ")
	case *velerov1.BackupStorageLocation:
		return string(obj.Status.Phase) + " " + obj.Status.Message
	}
	return ""
}

func counted(phase string, warnings, errors int, problems []string, why string) string {
	if warnings+errors > 0 {
		phase += fmt.Sprintf(", %d warnings, %d errors", warnings, errors)
	}
	return phase + " " + strings.Join(problems, "; ") + why
}

func (w *world) Log(about store.Object, line Line) {
	note := []string{"log: ", "log, warning: ", "log, error: "}[line.Level] + line.Text
	for _, claim := range line.Without {
		note += " [without the data of " + claim.Name + "]"
	}
	w.Note(note)
}

func (w *world) Exec(pod *corev1.Pod, container string, command []string) (time.Duration, error) {
	line := strings.Join(command, " ")
	w.Note("in " + pod.Name + "/" + container + ": " + line)
	return w.takes[line], w.fails[line]
}

func (w *world) Script(*corev1.Pod, string, []string) func() (bool, error) { return nil }

func (w *world) Bucket(name string) Bucket { return bucket{w} }

type bucket struct{ *world }

func (b bucket) Put(name string, content []byte) error {
	if b.away == nil {
		b.objects[name] = content
	}
	return b.away
}

func (b bucket) Get(name string) ([]byte, error) {
	content, found := b.objects[name]
	if b.away == nil && !found {
		return nil, errors.New("NoSuchKey")
	}
	return content, b.away
}

func (b bucket) List(prefix string) (names []string, err error) {
	for _, name := range slices.Sorted(maps.Keys(b.objects)) {
		if strings.HasPrefix(name, prefix) {
			names = append(names, name)
		}
	}
	return names, b.away
}

func (b bucket) Delete(prefix string) error {
	if b.away == nil {
		maps.DeleteFunc(b.objects, func(name string, _ []byte) bool { return strings.HasPrefix(name, prefix) })
		b.Note("bucket: delete " + prefix)
	}
	return b.away
}

// copying takes 8 s.
func (b bucket) copying(what, name string) bool {
	if _, began := b.copies[what+name]; !began {
		b.copies[what+name] = b.Now().Add(8 * time.Second)
		b.Note(what + " " + name)
	}
	return !b.Now().Before(b.copies[what+name])
}

func (b bucket) Save(name string, from Source) (bool, error) {
	if !b.copying("save "+from.Claim.String()+" "+from.Snapshot+" as", name) {
		return false, nil
	}
	return true, b.Put(name, nil)
}

func (b bucket) Load(name string, to Place, mark string) (bool, error) {
	return b.copying("load to "+to.Claim.String(), name), b.away
}

// driver makes snapshots as the external-snapshotter does: they are cut after 2 s, and ready after 12 s.
type driver struct{}

func (driver) Keys(change store.Change, _ *store.View) []store.Key {
	if (change.Kind == kinds.VolumeSnapshot || change.Kind == kinds.VolumeGroupSnapshot) && change.New != nil {
		return []store.Key{change.Key()}
	}
	return nil
}

func (driver) Reconcile(key store.Key, _ *store.View, api *store.Client) (time.Duration, error) {
	if key.Kind == kinds.VolumeGroupSnapshot {
		return 0, cutGroup(key, api)
	}
	snapshot, found := store.Get[*volumesnapshotv1.VolumeSnapshot](api.View(), key.Namespace, key.Name)
	if !found || snapshot.Spec.Source.PersistentVolumeClaimName == nil {
		return 0, nil
	}
	age, name := api.Now.Sub(snapshot.CreationTimestamp.Time), "content-"+key.Name
	switch {
	case age < 2*time.Second:
		return 2*time.Second - age, nil
	case snapshot.Status == nil || snapshot.Status.BoundVolumeSnapshotContentName == nil:
		handle := "handle-of-" + *snapshot.Spec.Source.PersistentVolumeClaimName
		made, err := api.Create(&volumesnapshotv1.VolumeSnapshotContent{ObjectMeta: metav1.ObjectMeta{Name: name},
			Spec: volumesnapshotv1.VolumeSnapshotContentSpec{Driver: "disks.example", DeletionPolicy: volumesnapshotv1.VolumeSnapshotContentDelete,
				Source:            volumesnapshotv1.VolumeSnapshotContentSource{VolumeHandle: &handle},
				VolumeSnapshotRef: corev1.ObjectReference{Namespace: key.Namespace, Name: key.Name, UID: snapshot.UID}}})
		if err != nil {
			return 0, err
		}
		if _, err = update(api, made.(*volumesnapshotv1.VolumeSnapshotContent), func(c *volumesnapshotv1.VolumeSnapshotContent) {
			c.Status = &volumesnapshotv1.VolumeSnapshotContentStatus{SnapshotHandle: &handle, RestoreSize: new(int64(12 << 30))}
		}); err != nil {
			return 0, err
		}
	}
	_, err := update(api, snapshot, func(s *volumesnapshotv1.VolumeSnapshot) {
		if s.Status == nil {
			s.Status = &volumesnapshotv1.VolumeSnapshotStatus{}
		}
		s.Status.BoundVolumeSnapshotContentName, s.Status.ReadyToUse = &name, new(age >= 12*time.Second)
	})
	return max(12*time.Second-age, 0), err
}

// cutGroup makes the snapshots of a group.
func cutGroup(key store.Key, api *store.Client) error {
	group, found := store.Get[*volumegroupsnapshotv1.VolumeGroupSnapshot](api.View(), key.Namespace, key.Name)
	if !found || group.Status != nil {
		return nil
	}
	selector, err := labelledBy(group.Spec.Source.Selector, nil)
	if err != nil {
		return err
	}
	for claim := range store.In[*corev1.PersistentVolumeClaim](api.View(), key.Namespace) {
		if !selector.matches(claim) {
			continue
		}
		made, err := api.Create(&volumesnapshotv1.VolumeSnapshot{
			ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: "member-" + claim.Name, Finalizers: []string{"snapshot.storage.kubernetes.io/volumesnapshot-in-group-protection"},
				OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(group, key.Kind.GroupVersionKind())}},
			Spec: volumesnapshotv1.VolumeSnapshotSpec{Source: volumesnapshotv1.VolumeSnapshotSource{PersistentVolumeClaimName: &claim.Name}},
		})
		if err != nil {
			return err
		}
		if _, err := update(api, made.(*volumesnapshotv1.VolumeSnapshot), func(s *volumesnapshotv1.VolumeSnapshot) {
			s.Status = &volumesnapshotv1.VolumeSnapshotStatus{VolumeGroupSnapshotName: &group.Name}
		}); err != nil {
			return err
		}
	}
	if _, err := api.Create(&volumegroupsnapshotv1.VolumeGroupSnapshotContent{ObjectMeta: metav1.ObjectMeta{Name: "group"}, Spec: volumegroupsnapshotv1.VolumeGroupSnapshotContentSpec{
		Driver: "disks.example", DeletionPolicy: volumesnapshotv1.VolumeSnapshotContentDelete, VolumeGroupSnapshotRef: corev1.ObjectReference{Namespace: key.Namespace, Name: key.Name},
		Source: volumegroupsnapshotv1.VolumeGroupSnapshotContentSource{VolumeHandles: []string{"a", "b"}}}}); err != nil {
		return err
	}
	_, err = update(api, group, func(g *volumegroupsnapshotv1.VolumeGroupSnapshot) {
		g.Status = &volumegroupsnapshotv1.VolumeGroupSnapshotStatus{BoundVolumeGroupSnapshotContentName: new("group")}
	})
	return err
}

// pod creates a running pod with its claim and volume.
func (w *world) pod(name string, change func(*corev1.Pod)) {
	claim, volume := rig.Volume("data-"+name, "pv-"+name, corev1.ReadWriteOnce)
	w.Create(w.t, volume)
	w.Create(w.t, claim)
	pod := rig.Mount(rig.Pod(name, "a"), "data-"+name)
	pod.Spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "data", MountPath: "/data"}}
	if change != nil {
		change(pod)
	}
	w.Create(w.t, pod)
}

func (w *world) backup(name string, change func(*velerov1.BackupSpec)) {
	b := &velerov1.Backup{ObjectMeta: metav1.ObjectMeta{Namespace: "velero", Name: name}, Spec: velerov1.BackupSpec{IncludedNamespaces: []string{"default"}}}
	if change != nil {
		change(&b.Spec)
	}
	w.Create(w.t, b)
}

func (w *world) restore(name string, change func(*velerov1.RestoreSpec)) {
	r := &velerov1.Restore{ObjectMeta: metav1.ObjectMeta{Namespace: "velero", Name: name}, Spec: velerov1.RestoreSpec{BackupName: "b"}}
	if change != nil {
		change(&r.Spec)
	}
	w.Create(w.t, r)
}

// delete removes an object with its finalizers.
func (w *world) delete(kind store.Kind, name string) {
	key := store.Key{Kind: kind, Namespace: "default", Name: name}
	if !kind.Namespaced() {
		key.Namespace = ""
	}
	obj, found := w.API().View().Object(key)
	require.True(w.t, found, name)
	next := obj.DeepCopyObject().(store.Object)
	next.SetFinalizers(nil)
	_, err := w.API().Update(next)
	require.NoError(w.t, err)
	require.NoError(w.t, w.API().Delete(key, store.DeleteOptions{GracePeriodSeconds: new(int64)}))
}

// choose does what the scheduler does for a claim that waits for a pod, and bind what the binder does.
func (w *world) choose(namespace, claim string) {
	rig.Change(w.t, w.Rig, namespace, claim, func(c *corev1.PersistentVolumeClaim) {
		metav1.SetMetaDataAnnotation(&c.ObjectMeta, pv.SelectedNode, "a")
	})
}

func (w *world) bind(namespace, claim string) {
	_, volume := rig.Volume(claim, "pv-"+claim, corev1.ReadWriteOnce)
	w.Create(w.t, volume)
	rig.Change(w.t, w.Rig, namespace, claim, func(c *corev1.PersistentVolumeClaim) {
		c.Spec.VolumeName, c.Status.Phase = volume.Name, corev1.ClaimBound
	})
}
