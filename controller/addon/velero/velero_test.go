package velero

import (
	"testing"
	"time"

	volumegroupsnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumegroupsnapshot/v1"
	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/internal/rig"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// TestTranscripts compares what happens in the cluster with the files in testdata.
func TestTranscripts(t *testing.T) {
	hook := func(moment, command string) func(*corev1.Pod) {
		return func(pod *corev1.Pod) {
			pod.Annotations = map[string]string{moment + ".hook.backup.velero.io/command": command}
		}
	}
	for _, story := range []struct {
		name string
		tell func(*world)
	}{
		{"snapshots", func(w *world) { // the volumes of two pods are cut 5 s apart
			w.pod("db-0", nil)
			w.pod("db-1", nil)
			w.backup("b", nil)
			w.Advance(time.Minute)
		}},
		{"group", func(w *world) { // the volumes of a group are cut at one instant, between the hooks of all its pods
			w.Create(t, &volumegroupsnapshotv1.VolumeGroupSnapshotClass{Driver: "disks.example", DeletionPolicy: volumesnapshotv1.VolumeSnapshotContentDelete,
				ObjectMeta: metav1.ObjectMeta{Name: "groups", Labels: map[string]string{velerov1.VolumeGroupSnapshotClassDefaultLabel: "true"}}})
			for _, name := range []string{"db-0", "db-1"} {
				w.pod(name, hook("pre", "lock"))
				rig.Change(t, w.Rig, "default", "data-"+name, func(c *corev1.PersistentVolumeClaim) { c.Labels = map[string]string{velerov1.DefaultVGSLabelKey: "db"} })
			}
			w.backup("b", nil)
			w.Advance(time.Minute)
		}},
		{"no-copies", func(w *world) { // Completed, although no data was copied
			w.pod("db-0", nil)
			w.backup("b", func(s *velerov1.BackupSpec) { s.SnapshotVolumes = new(bool) })
			w.Advance(time.Minute)
		}},
		{"hooks", func(w *world) { // the command takes too long; only the pod that says so is left out, and not its volume
			w.takes["sync"] = time.Hour
			annotate := func(key, value string) func(*corev1.Pod) {
				return func(pod *corev1.Pod) {
					hook("pre", "sync")(pod)
					pod.Annotations["pre.hook.backup.velero.io/"+key] = value
				}
			}
			w.pod("db-0", annotate("on-error", "Fail"))
			w.pod("db-1", hook("post", `["sh", "-c", "unlock"]`))
			w.pod("db-2", annotate("timeout", "300")) // no unit
			w.backup("b", nil)
			w.Advance(2 * time.Minute)
		}},
		{"files", func(w *world) { // and a volume whose pod does not run is only a warning
			w.pod("db-0", nil)
			w.pod("db-1", func(pod *corev1.Pod) { pod.Status.Phase = corev1.PodPending })
			w.backup("b", func(s *velerov1.BackupSpec) { s.DefaultVolumesToFsBackup = new(true) })
			w.Advance(time.Minute)
			w.restore("r", func(s *velerov1.RestoreSpec) { s.NamespaceMapping = map[string]string{"default": "copy"} })
			w.Advance(time.Minute)
		}},
		{"pod-gone", func(w *world) { // a restore waits in vain for its pod, and the next one waits for that restore
			w.pod("db-0", nil)
			w.backup("b", func(s *velerov1.BackupSpec) { s.DefaultVolumesToFsBackup = new(true) })
			w.Advance(time.Minute)
			w.delete(store.Pod, "db-0")
			w.restore("r", nil)
			w.Advance(0)
			w.delete(store.Pod, "db-0")
			w.Create(t, rig.Pod("db-0", "a")) // another pod of the same name is not the restore's
			w.Advance(time.Minute)
			w.Create(t, &velerov1.Restore{ObjectMeta: metav1.ObjectMeta{Namespace: "velero", Name: "impatient",
				Annotations: map[string]string{velerov1.PodVolumeOperationTimeoutAnnotation: "10m"}},
				Spec: velerov1.RestoreSpec{BackupName: "b", NamespaceMapping: map[string]string{"default": "copy"}}})
			w.Advance(4*time.Hour - time.Minute)
			require.NoError(t, w.API().Delete(store.Key{Kind: store.Pod, Namespace: "copy", Name: "db-0"}, store.DeleteOptions{GracePeriodSeconds: new(int64)}))
			w.Advance(time.Hour)
		}},
		{"over-existing", func(w *world) { // nothing changes, and the restore is Completed
			w.pod("db-0", nil)
			w.backup("b", nil)
			w.Advance(time.Minute)
			w.restore("r", nil)
			w.Advance(time.Minute)
		}},
		{"elsewhere", func(w *world) {
			w.pod("db-0", nil)
			w.backup("b", nil)
			w.Advance(time.Minute)
			w.restore("r", func(s *velerov1.RestoreSpec) { s.NamespaceMapping = map[string]string{"default": "copy"} })
			w.Advance(15 * time.Minute)
		}},
		{"retained", func(w *world) { // the volume is Released, so its claim cannot have it back; once that is deleted, another restore brings both back
			w.pod("db-0", nil)
			rig.Change(t, w.Rig, "", "pv-db-0", func(v *corev1.PersistentVolume) {
				v.Spec.PersistentVolumeReclaimPolicy = corev1.PersistentVolumeReclaimRetain
			})
			w.backup("b", func(s *velerov1.BackupSpec) { s.SnapshotVolumes = new(bool) })
			w.Advance(time.Minute)
			w.delete(store.Pod, "db-0")
			w.delete(store.PersistentVolumeClaim, "data-db-0")
			w.restore("r", nil)
			w.Advance(time.Minute)
			w.delete(store.PersistentVolumeClaim, "data-db-0")
			w.delete(store.PersistentVolume, "pv-db-0")
			w.restore("again", nil)
			w.Advance(time.Minute)
		}},
		{"schedule", func(w *world) { // the backup of each hour is kept for 90 minutes
			w.pod("db-0", nil)
			w.Create(t, &velerov1.Schedule{ObjectMeta: metav1.ObjectMeta{Namespace: "velero", Name: "hourly"}, Spec: velerov1.ScheduleSpec{
				Schedule: "0 * * * *", Template: velerov1.BackupSpec{IncludedNamespaces: []string{"default"}, TTL: metav1.Duration{Duration: 90 * time.Minute}}}})
			w.Advance(4 * time.Hour)
		}},
		{"terminating", func(w *world) { // the namespace has to be gone before objects are restored into it
			w.pod("db-0", nil)
			w.backup("b", func(s *velerov1.BackupSpec) { s.SnapshotVolumes = new(bool) })
			w.Create(t, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "copy", Finalizers: []string{"example/held"}}})
			require.NoError(t, w.API().Delete(store.Key{Kind: store.Namespace, Name: "copy"}, store.DeleteOptions{}))
			w.Advance(time.Second)
			w.restore("r", func(s *velerov1.RestoreSpec) { s.NamespaceMapping = map[string]string{"default": "copy"} })
			w.Advance(90 * time.Second)
			rig.Change(t, w.Rig, "", "copy", func(n *corev1.Namespace) { n.Finalizers = nil })
			w.Advance(time.Minute)
		}},
		{"restarted", func(w *world) { // a server that has just started finds what the last one has left unfinished
			w.backup("b", nil)
			w.restore("r", nil)
			for _, kind := range []store.Kind{kinds.Backup, kinds.Restore} {
				for obj := range w.API().View().Objects(kind) {
					interrupted := obj.DeepCopyObject().(store.Object)
					switch obj := interrupted.(type) {
					case *velerov1.Backup:
						obj.Status.Phase = velerov1.BackupPhaseInProgress
					case *velerov1.Restore:
						obj.Status.Phase = velerov1.RestorePhaseInProgress
					}
					_, err := w.API().UpdateStatus(interrupted)
					require.NoError(t, err)
				}
			}
			w.Advance(time.Second)
		}},
		{"moved", func(w *world) { // the data mover fills a claim of its own, and hands the volume over
			w.pod("db-0", nil)
			w.backup("b", func(s *velerov1.BackupSpec) { s.SnapshotMoveData = new(true) })
			w.Advance(time.Minute)
			w.restore("r", func(s *velerov1.RestoreSpec) { s.NamespaceMapping = map[string]string{"default": "copy"} })
			w.Advance(10 * time.Second)
			w.choose("copy", "data-db-0")
			w.Advance(10 * time.Second)
			w.bind("velero", "r-data-db-0")
			w.Advance(time.Minute)
		}},
		{"bucket-away", func(w *world) {
			w.backup("b", nil)
			w.Advance(30 * time.Second)
			w.away = errAway
			w.Advance(time.Minute)
			w.backup("c", nil)
			w.restore("r", nil)
			w.Advance(time.Minute)
			w.away = nil
			w.Advance(time.Minute)
		}},
	} {
		t.Run(story.name, func(t *testing.T) {
			w := newWorld(t)
			story.tell(w)
			rig.Golden(t, story.name, w.Transcript())
		})
	}
}
