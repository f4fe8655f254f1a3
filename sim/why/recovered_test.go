package why_test

import (
	"testing"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A database that recovers to a time after the end of its archive does not open, and its probe says only that it has not caught up.
func TestRecoveryBeyondTheArchive(t *testing.T) {
	rec := setting{class: "-", replicas: "1", length: "120s", process: "{process: replicated, recoverFrom: backups/web, recoverUntil: 10m}"}.run(t)
	requireFinding(t, why.At(rec, rec.Virtual), expected{"Pod web-0", "", "the database does not open. Nothing is archived in backups/web", "", "", "# recover into an empty volume, either without a target"})
}

// A claim cannot use a snapshot of another namespace. The cure makes one of the same data in its own.
func TestSnapshotInAnotherNamespace(t *testing.T) {
	const (
		spec = "}, spec: {storageClassName: disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}"
		more = `- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks}, provisioner: disk.csi.statefulsim}
- {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: {name: copies}, driver: disk.csi.statefulsim, deletionPolicy: Delete}
- {apiVersion: v1, kind: Namespace, metadata: {name: old}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: first, namespace: old` + spec + `}}
- {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: nightly, namespace: old}, spec: {volumeSnapshotClassName: copies, source: {persistentVolumeClaimName: first}}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-web-0` + spec + `, dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: nightly}}}`
	)
	rec := setting{class: "disks", replicas: "1", length: "120s", more: more}.run(t)
	requireFinding(t, cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual)),
		expected{"PersistentVolumeClaim data-web-0", "Pending", "The snapshot nightly is in namespace old", "", "", "tried: data-web-0 is Bound"})
}
