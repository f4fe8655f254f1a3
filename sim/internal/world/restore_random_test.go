package world

import (
	"context"
	"flag"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/invariants"
)

var restores = flag.Int("restores", 12, "how many random restores of a database are tried")

// randomRestore is a database whose volume is snapshotted at a random time between writes and faults, lost, and restored.
const randomRestore = `for: 260s
manifests:
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks}, provisioner: disk.csi.statefulsim}
- {apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotClass, metadata: {name: kept}, driver: disk.csi.statefulsim, deletionPolicy: Retain}
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, publishNotReadyAddresses: true, ports: [{port: 80}]}}
- {apiVersion: v1, kind: Service, metadata: {name: db-primary}, spec: {selector: {app: db, role: primary}, ports: [{port: 80}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    replicas: %[1]d
    podManagementPolicy: Parallel
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec: {containers: [{name: db, image: "db:1", readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1}, volumeMounts: [{name: data, mountPath: /data}]}]}
    volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: disks, resources: {requests: {storage: 1Gi}}}}
runs: {db: %[2]s}
clients:
- {name: writer, writes: db-primary, from: 20s, until: %[6]dms, rate: 20}
- {name: judge, reads: db-primary, from: 215s, rate: 20}
steps:
- {at: %[3]dms, kubectl: apply -f snapshot.yaml}
- {at: %[4]dms, %[5]s}
- {name: heal, at: %[6]dms, heal: all}
- {name: stop, follows: heal, kubectl: scale sts/db --replicas=0}
- {name: lose, follows: stop, after: 40s, kubectl: delete pvc --all}
- {name: claim, follows: lose, after: 1s, kubectl: apply -f restored.yaml}
- {follows: claim, after: 1s, kubectl: scale sts/db --replicas=%[1]d}
`

// A restored database has each write that was acknowledged before the snapshot was cut, and none that began later, whatever happened around
// that time.
func TestRandomRestores(t *testing.T) {
	for seed := range *restores {
		drawn := rapid.Custom(drawRestore).Example(seed)
		s, err := scenarios.Parse("restore.yaml", []byte(drawn.text), fstest.MapFS{
			"snapshot.yaml": {Data: []byte("{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: s}, spec: {volumeSnapshotClassName: kept, source: {persistentVolumeClaimName: " + drawn.source + "}}}")},
			"restored.yaml": {Data: []byte("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-0}, spec: {accessModes: [ReadWriteOnce], storageClassName: disks, " +
				"resources: {requests: {storage: 1Gi}}, dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: s}}}")},
		})
		require.NoError(t, err, "%s", drawn.text)
		var w *watched
		_, err = runWith(context.Background(), s, Options{Seed: uint64(seed)}, func(began *watched) { w = began })
		require.NoError(t, err, "%s", drawn.text)
		snapshot, there := store.Get[*volumesnapshotv1.VolumeSnapshot](w.Store.View(), "default", "s")
		require.True(t, there && snapshot.Status != nil && snapshot.Status.CreationTime != nil, "%s", drawn.text)
		cut := snapshot.Status.CreationTime.Sub(w.Time()) + w.Now()
		read := 0
		for _, op := range w.world.clients.All()[1].History() {
			if op.Outcome == invariants.Acknowledged {
				read++
				require.NoError(t, promised(w.world.clients.All()[0].History(), &op, cut), "seed %d: cut at %s\n%s", seed, cut, drawn.text)
			}
		}
		require.Greater(t, read, 100, "seed %d: the restored database does not serve\n%s", seed, drawn.text)
	}
}

// restore is a random world, and the claim that it takes a snapshot of.
type restore struct{ text, source string }

// drawRestore draws a database whose volumes all have each acknowledged write, so that any of them will do.
func drawRestore(t *rapid.T) restore {
	replicas, process := 1, rapid.SampledFrom([]string{"raft", "replicated", "{process: replicated, replication: sync, syncReplicas: 3}"}).Draw(t, "process")
	if strings.Contains(process, "sync") {
		replicas = 3
	}
	source := fmt.Sprintf("data-db-%d", rapid.IntRange(0, replicas-1).Draw(t, "source"))
	snapshot := rapid.IntRange(25_000, 60_000).Draw(t, "snapshot")
	fault := snapshot + rapid.IntRange(-4000, 4000).Draw(t, "fault")
	what := rapid.SampledFrom([]string{"kill: db-0", "for: 5s, crash: the node of db-0", "for: 3s, hang: db-0",
		"for: 10s, disk: {target: db-0, fault: slow, by: 300ms}", "for: 5s, partition: {from: db-0}", "kubectl: delete pod db-0 --wait=false"}).Draw(t, "what")
	end := snapshot + rapid.IntRange(6000, 40_000).Draw(t, "end")
	return restore{fmt.Sprintf(randomRestore, replicas, process, snapshot, fault, what, end), source}
}

// promised returns an error if a restored database must not return what was read: the newest write that was acknowledged before the cut, or one
// that was under way.
func promised(history []invariants.Operation, read *invariants.Operation, cut time.Duration) error {
	var since time.Duration // when the write whose value was read was acknowledged
	found := read.Value == ""
	for i := range history {
		if w := &history[i]; w.Key == read.Key && w.Value == read.Value {
			found = true
			if w.Call > cut {
				return fmt.Errorf("%s has %s, which began %s after the cut", w.Key, w.Value, w.Call-cut)
			}
			if w.Outcome != invariants.Acknowledged {
				return nil // it can have taken effect at any time
			}
			since = w.Return
		}
	}
	if !found {
		return fmt.Errorf("%s has %s, which was never written", read.Key, read.Value)
	}
	for i := range history {
		if w := &history[i]; w.Key == read.Key && w.Outcome == invariants.Acknowledged && w.Call > since && w.Return <= cut {
			return fmt.Errorf("%s has %q, but %s was acknowledged %s before the cut", w.Key, read.Value, w.Value, cut-w.Return)
		}
	}
	return nil
}
