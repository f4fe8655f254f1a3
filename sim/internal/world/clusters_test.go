package world

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/record"
)

// twoClusters has the same database in east and in west, and an empty hub.
const twoClusters = `clusters: {east: {region: us-east}, west: {region: us-west}, hub: {region: us-west, inherits: false}}
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 7000}]}}
- {apiVersion: v1, kind: Service, metadata: {name: rw}, spec: {selector: {app: db, role: primary}, ports: [{port: 7000}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    replicas: 2
    serviceName: db
    podManagementPolicy: Parallel
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1", volumeMounts: [{name: data, mountPath: /data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {db: replicated}
`

func inTwoClusters(t *testing.T, text string, o Options, prepare func(east *watched)) *record.Recording {
	t.Helper()
	s, err := scenarios.Parse("two.yaml", []byte(twoClusters+text), fstest.MapFS{})
	require.NoError(t, err)
	rec, err := runWith(context.Background(), s, o, prepare)
	require.NoError(t, err)
	require.Empty(t, rec.Violations)
	for _, e := range rec.Expectations {
		require.True(t, e.Passed, "%s: %s", e.Name, e.Message)
	}
	return rec
}

func TestStepsHitOnlyTheirCluster(t *testing.T) {
	var trace bytes.Buffer
	rec := inTwoClusters(t, `for: 2m
steps:
- {at: 60s, in: west, kill: the primary of db}
- {at: 61s, kubectl: --context west scale sts db --replicas=3}
- {at: 62s, in: hub, kubectl: config get-contexts}
expect:
- {in: west, finally: set.db.readyReplicas == 3 && failovers.size() == 1}
- {finally: set.db.readyReplicas == 2 && failovers.size() == 0 && cluster.hub.pods.size() == 0}
- {never: 'cluster.east.pods.exists(a, cluster.west.pods.exists(b, a.uid == b.uid || a.ip != "" && a.ip == b.ip))'}
- {eventually: cluster.west.set.db.replicas == 3, by: 62s}
`, Options{Seed: 3, Trace: &trace}, func(*watched) {})
	require.Equal(t, len(story(rec, "west")), strings.Count(trace.String(), `"cluster":"west"`))
	require.Contains(t, trace.String(), "*         hub    hub       admin")
	require.Len(t, rec.Of("west").Failovers, 1)
	require.Empty(t, rec.Of("").Failovers)
	require.Equal(t, "us-west", rec.Of("west").Scenario.Region())
	require.Len(t, rec.Of("west").Pods, 3)
	require.Empty(t, rec.Of("hub").Scenario.Objects)
}

func TestLostRegion(t *testing.T) {
	rec := inTwoClusters(t, `for: 6m
recovers: 3m
clients:
- {name: auto, writes: rw, from: 50s, fallback: west, fallbackAfter: 10s}
- {name: moved, writes: rw, from: 50s, firstKey: 100}
- {name: inside, writes: rw, from: 50s, firstKey: 200, zone: zone-a, fallback: west, fallbackAfter: 5m}
steps:
- {at: 70s, for: 60s, crash: region us-east}
- {when: cluster.east.lost, after: 20s, moveClient: {client: moved, to: west}}
- {at: 80s, kubectl: get pods, fails: refused}
- {at: 80s, in: west, kubectl: get pods}
expect:
- {at: 85s, that: 'client.auto.cluster == "west" && client.moved.cluster == "east" && !cluster.west.lost && nodes.all(n, n.down)'}
- {finally: client.moved.cluster == "west" && client.moved.maxOutageSeconds < 25 && client.inside.cluster == "east"}
- {finally: client.auto.lost > 10 && client.moved.lost > 10 && client.inside.lost == 0}
`, Options{Seed: 3}, func(*watched) {})
	require.Positive(t, rec.RecoveredAt)
	require.False(t, slices.ContainsFunc(rec.Lost, func(w record.LostWrite) bool { return w.Cluster != "east" || w.At > 70*time.Second }))
}

// A pod sends twice as much as the link carries, until its cluster is lost.
func TestLinkQueues(t *testing.T) {
	var took []time.Duration
	rec := inTwoClusters(t, `for: 80s
clusterLinks: [{between: [west, east], latency: 50ms, bandwidth: 1M, pricePerGB: 10}]
steps:
- {at: 70s, crash: cluster east}
- {at: 75s, partition: {from: cluster east, to: region us-west}}
expect:
- {at: 69900ms, that: 'link["east-west"].queueSeconds > 9 && !link["east-west"].cut'}
- {at: 76s, that: 'link["east-west"].queueSeconds == 0.0 && links.map(l, l.cut) == [true, true, false]'}
`, Options{Seed: 3}, func(east *watched) {
		first := func(c *watched) *cluster.Sandbox { return c.podNamed("db-0") }
		for at := 60 * time.Second; at < 70*time.Second; at += 500 * time.Millisecond {
			east.Loop.Push(at, func() {
				to := east.SandboxAt(first(east.world.in("west")).IP())
				east.Carry(first(east).Place, to.Place, "log", 999_000, func() { took = append(took, east.Now()-at) })
			})
		}
	})
	require.Len(t, took, 10)
	require.InDelta(t, 1.05, took[0].Seconds(), 0.01)
	require.InDelta(t, 5.54, took[9].Seconds(), 0.01)
	require.InDelta(t, 10e6, rec.Links[0].Bytes, 1000)
	require.InDelta(t, 0.1, rec.Links[0].Cost, 0.001)
}

// The events of one cluster do not depend on another. (Only hashicorp/raft uses the random numbers of the process.)
func TestClustersAreIndependent(t *testing.T) {
	const east = "for: 2m\nsteps:\n- {at: 60s, for: 30s, crash: the node of db-1}\n"
	alone := inTwoClusters(t, east, Options{Seed: 3}, func(*watched) {})
	both := inTwoClusters(t, east+"- {at: 50s, in: west, kubectl: delete sts db}\n", Options{Seed: 3}, func(*watched) {})
	require.Equal(t, story(alone, "east"), story(both, "east"))
}

// story returns the events of one cluster without their times, which are unique in a world.
func story(rec *record.Recording, cluster string) (all []string) {
	for _, e := range rec.Events {
		if e.Cluster == cluster {
			all = append(all, fmt.Sprint(e.Actor, " ", e.Verb, " ", e.Kind, " ", e.Name, " ", e.Reason))
		}
	}
	return all
}
