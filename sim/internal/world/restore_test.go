package world

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/record"
)

// restoreWorld has three pods of a database. Their claims are cloned between the writes of two clients.
const restoreWorld = `for: 200s
manifests:
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disks}, provisioner: disk.csi.statefulsim}
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, publishNotReadyAddresses: true, ports: [{port: 80}]}}
- {apiVersion: v1, kind: Service, metadata: {name: db-primary}, spec: {selector: {app: db, role: primary}, ports: [{port: 80}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    replicas: 3
    podManagementPolicy: Parallel
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec: {containers: [{name: db, image: "db:1", readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1}, volumeMounts: [{name: data, mountPath: /data}]}]}
    volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: disks, resources: {requests: {storage: 1Gi}}}}
runs: {db: PROCESS}
clients:
- {name: before, writes: db-primary, from: 30s, until: 45s}
- {name: after, writes: db-primary, from: 65s, until: 80s}
- {name: restored, writes: db-primary, from: 180s, rate: 5}
steps:
- {at: 50s, kubectl: apply -f copies.yaml}
`

// claimsFrom returns the manifests of claims for the ordinals, each with the claim of another prefix as its source.
func claimsFrom(name, source string, ordinals ...int) *fstest.MapFile {
	var b strings.Builder
	for _, i := range ordinals {
		fmt.Fprintf(&b, "---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s-%d}, spec: {accessModes: [ReadWriteOnce], storageClassName: disks, "+
			"resources: {requests: {storage: 1Gi}}, dataSource: {kind: PersistentVolumeClaim, name: %s-%d}}}\n", name, i, source, i)
	}
	return &fstest.MapFile{Data: []byte(b.String())}
}

// restoring returns the scenario with more steps, and with claims that bring these ordinals back from their copies.
func restoring(t *testing.T, process, steps string, back ...int) *scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Parse("restore.yaml", []byte(strings.Replace(restoreWorld, "PROCESS", process, 1)+steps), fstest.MapFS{
		"copies.yaml": claimsFrom("copy", "data-db", 0, 1, 2), "back.yaml": claimsFrom("data-db", "copy", back...), "unknown.yaml": {Data: []byte(unknownHandle)},
	})
	require.NoError(t, err)
	return s
}

// Restored claims find their ordinals by name. The database opens the files as after a loss of power, although its leases and its agents
// know of a later primary. It has the writes from before the copies, and not those from after them.
func TestARestoredDatabase(t *testing.T) {
	const steps = `- {at: 70s, kill: the primary of db}
- {at: 85s, kubectl: scale sts/db --replicas=0}
- {at: 100s, kubectl: delete pvc data-db-0 data-db-1 data-db-2}
- {at: 110s, kubectl: apply -f back.yaml}
- {at: 111s, kubectl: scale sts/db --replicas=3}
expect:
- {finally: set.db.readyReplicas == 3}
- {finally: client.before.acknowledged > 10 && client.before.lost == 0}
- {finally: client.after.acknowledged > 5 && client.after.lost == client.after.acknowledged}
- {finally: client.restored.acknowledged > 50 && client.restored.lost == 0}
`
	for process, back := range map[string][]int{
		"{process: replicated, replication: async, fencing: lease}": {0}, // the others get empty claims, and copy from the primary
		"{process: raft, leaves: false}":                            {0, 1, 2},
	} {
		t.Run(process, func(t *testing.T) {
			requireMet(t, run(t, restoring(t, process, steps, back...), 1))
		})
	}
}

// A copy that is made during writes has every write that was acknowledged before it.
func TestACopyDuringWrites(t *testing.T) {
	const steps = `- {at: 85s, kubectl: scale sts/db --replicas=0}
- {at: 100s, kubectl: delete pvc data-db-0 data-db-1 data-db-2}
- {at: 110s, kubectl: apply -f back.yaml}
- {at: 111s, kubectl: scale sts/db --replicas=3}
`
	for process, back := range map[string][]int{"{process: replicated, replication: sync}": {0}, "{process: raft, leaves: false}": {0, 1, 2}} {
		t.Run(process, func(t *testing.T) {
			s := restoring(t, process, steps, back...)
			s.Clients = s.Clients[:1]
			s.Clients[0].Until, s.Clients[0].Rate = 80*time.Second, 20
			rec := run(t, s, 1)
			require.NotEmpty(t, rec.Lost)
			for _, lost := range rec.Lost {
				require.Greater(t, lost.At, 50*time.Second)
			}
		})
	}
}

// The storage copies as much data as the process has. The provisioner gives up after 10 s, and finds the finished volume later.
func TestCopyingTakesAsLongAsTheData(t *testing.T) {
	s := restoring(t, "{process: plain, data: 20Gi}", "expect:\n"+
		"- {at: 85s, that: 'claim[\"copy-0\"].phase == \"Pending\"'}\n"+
		"- {eventually: 'claim[\"copy-0\"].phase == \"Bound\"', by: 110s}\n"+
		"- {finally: 'events.exists(e, e.object == \"PersistentVolumeClaim/copy-0\" && e.message.contains(\"DeadlineExceeded\"))'}\n", 0)
	requireMet(t, run(t, s, 1))
}

// The storage does not know every handle that somebody writes into a content.
func TestUnknownSnapshotHandle(t *testing.T) {
	s := restoring(t, "{process: plain}", `- {at: 60s, kubectl: apply -f unknown.yaml}
expect:
- {finally: 'events.exists(e, e.reason == "SnapshotContentCheckandUpdateFailed")'}
- {finally: 'events.exists(e, e.object == "PersistentVolumeClaim/unknown" && e.message.endsWith("snapshot unknown is not Ready"))'}
`, 0)
	requireMet(t, run(t, s, 1))
}

func requireMet(t *testing.T, rec *record.Recording) {
	t.Helper()
	for _, o := range rec.Expectations {
		require.True(t, o.Passed, "%s: %s", o.Name, o.Message)
	}
}

const unknownHandle = `{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshotContent, metadata: {name: unknown}, spec: {driver: disk.csi.statefulsim, deletionPolicy: Retain,
  source: {snapshotHandle: nobody-knows-it}, volumeSnapshotRef: {namespace: default, name: unknown}}}
---
{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: unknown}, spec: {source: {volumeSnapshotContentName: unknown}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: unknown}, spec: {accessModes: [ReadWriteOnce], storageClassName: disks, resources: {requests: {storage: 1Gi}},
  dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: unknown}}}
`
