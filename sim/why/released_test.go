package why_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

const (
	byHand = `- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: manual}, provisioner: kubernetes.io/no-provisioner}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: nfs-0}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: manual, persistentVolumeReclaimPolicy: Retain, nfs: {server: nas, path: /0}}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: nfs-1}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: manual, persistentVolumeReclaimPolicy: Retain, nfs: {server: nas, path: /1}}}`
	cleaned = `{at: 60s, name: away, kubectl: scale statefulset web --replicas=0}, {at: 80s, name: cleanup, kubectl: delete pvc --all}, {at: 100s, name: back, kubectl: scale statefulset web --replicas=2}`
)

// A claim that was deleted leaves its data on a volume that nobody binds again: an empty one is no cure.
func TestReleasedVolumes(t *testing.T) {
	for _, c := range []struct{ name, policy, volumes, cure string }{
		{"one claim waits", "", "nfs-0 (of default/data-web-0), nfs-1 (of default/data-web-1)", `kubectl patch pv nfs-0 -p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'`},
		{"several wait, and would take each other's", "Parallel", "nfs-0 (of default/data-web-0), nfs-1 (of default/data-web-1)", `kubectl patch pv nfs-0 -p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'`},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := setting{class: "manual", replicas: "2", policy: c.policy, more: byHand, steps: cleaned}.run(t)
			findings := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
			requireFinding(t, findings, expected{"Pod web-0", "Pending", "A claim has to be Bound before", "", "the step cleanup at 80 s", "PersistentVolumeClaim data-web-0"})
			requireFinding(t, findings, expected{"PersistentVolumeClaim data-web-0", "Pending", c.volumes, "", "the step cleanup at 80 s",
				c.cure + "   # tried: data-web-0 is Bound"})
		})
	}
}

// Where a class makes new volumes nothing is stuck, but the database is empty.
func TestLeftBehind(t *testing.T) {
	retain := `- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: kept}, provisioner: disk.csi.statefulsim, reclaimPolicy: Retain}`
	rec := setting{class: "kept", replicas: "2", more: retain, steps: cleaned}.run(t)
	require.Empty(t, said(why.At(rec, rec.Virtual)))
	require.Empty(t, why.LeftBehind(rec, seconds(70), nil))
	lines := why.LeftBehind(rec, rec.Virtual, nil)
	require.Len(t, lines, 2)
	require.Regexp(t, `^data-web-0 started empty at 100 s: the data of the previous claim of that name is on the volume pvc-\S+, which is Released because of the step cleanup at 80 s$`, lines[0])
}
