package why_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A claim that exists before its pod, and whose data source is not copied, holds up the pod. It is cured with another claim of its name: the set
// would make an empty one.
func TestDataSourcesThatAreNotCopied(t *testing.T) {
	const (
		class = "- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks}, provisioner: disk.csi.statefulsim}\n"
		claim = "- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: "
		spec  = "}, spec: {storageClassName: disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: "
		first = claim + "first" + spec + "2Gi}}}}\n" + claim + "data-web-0" + spec
	)
	for _, c := range []struct{ name, source, rule, cure string }{
		{"smaller", "1Gi}}, dataSource: {kind: PersistentVolumeClaim, name: first}}}", "cannot request less than its source",
			"kubectl scale statefulset web --replicas=0 && kubectl delete pvc data-web-0 --ignore-not-found && kubectl apply -f data-web-0.yaml && " +
				"kubectl scale statefulset web --replicas=1   # tried: data-web-0 is Bound"},
		{"no such snapshot", "1Gi}}, dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: gone}}}", "does not exist in the claim's namespace", "# create the data source"},
		{"no populator", "1Gi}}, dataSourceRef: {apiGroup: example.com, kind: Book, name: b}}}", "to a volume populator, but none is installed", "# install the populator for Book"},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := setting{class: "disks", replicas: "1", more: class + first + c.source}.run(t)
			requireFinding(t, cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual)),
				expected{"PersistentVolumeClaim data-web-0", "Pending", c.rule, "", "", c.cure})
		})
	}
}

// The scheduler waits for a claim that is provisioned for the pod's node, and says nothing for ten minutes. More nodes would not help.
func TestAPodWaitsForItsVolume(t *testing.T) {
	const more = "- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks}, provisioner: disk.csi.statefulsim, volumeBindingMode: WaitForFirstConsumer}\n" +
		"- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-web-0}, spec: {storageClassName: disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, " +
		"dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: gone}}}"
	rec := setting{class: "disks", replicas: "1", length: "700s", more: more}.run(t)
	for _, at := range []float64{200, 700} {
		requireFinding(t, why.At(rec, seconds(at)), expected{"Pod web-0", "Pending", "only once its claim data-web-0 has a volume", "", "", "# create the data source"})
	}
}

// A snapshot that is being deleted is still on the storage: another one with its handle saves the data.
func TestADeletedSnapshotIsSaved(t *testing.T) {
	runs, err := scenarios.Find("snapshot-deleted-too-early")
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), runs[0], sim.Options{Seed: 1})
	require.NoError(t, err)
	findings := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	requireFinding(t, findings, expected{"PersistentVolumeClaim data-shop-0", "Pending", "The snapshot waits for the claim", "", "the step clean-up",
		"tried: data-shop-0 is Bound 3 s later, nothing lost; data-shop-0.yaml is the same claim, but with another snapshot of the same data, nightly-saved"})
}
