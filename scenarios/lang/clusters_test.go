package lang_test

import (
	"bytes"
	"reflect"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/lang/printer"
)

const severalClusters = `for: 2m
vars: {more: 4}
cluster: {nodesPerZone: 2}
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 7000}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec: {replicas: 2, serviceName: db, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1"}]}}}
runs: {db: raft}
clusters:
  east:
  west:
    region: us
    zones: [zone-x]
    manifests: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: "${more}"}}]
    runs: {db: {electionTimeout: 3s}}
  hub: {region: us, inherits: false}
clusterLinks: [{between: [west, east], bandwidth: 1Mi, loss: 0.01}]
clients: [{name: writer, writes: db, in: west, zone: zone-x, fallback: east, fallbackAfter: 5s}]
steps:
- {in: west, when: set.db.readyReplicas == 4, sequence: [{kill: db-3}, {in: east, kill: db-1}, {moveClient: {client: writer, to: east}}]}
- {at: 10s, kubectl: --context=west delete pod db-3}
- {at: 20s, for: 5s, partition: {from: region us, to: cluster east}}
expect: [{in: west, finally: 'pod["db-3"].ready && cluster.east.set.db.replicas == 2'}]
variants:
  plain: {}
  changed:
    manifests: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {minReadySeconds: 5}}]
    clusters: {west: {manifests: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {minReadySeconds: 9}}]}}
`

func changedClusters(t *testing.T) *scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Single(parser.ParseRuns("several.yaml", []byte(severalClusters), fstest.MapFS{}, scenarios.Choice{Variants: []string{"changed"}}))
	require.NoError(t, err)
	return s
}

func TestClustersChangeWhatTheyInherit(t *testing.T) {
	s := changedClusters(t)
	spec := func(cluster string) [2]int32 {
		set := s.In(cluster).Objects[1].Object.(*appsv1.StatefulSet)
		return [2]int32{*set.Spec.Replicas, set.Spec.MinReadySeconds}
	}
	require.Equal(t, [2]int32{2, 5}, spec("east"))
	require.Equal(t, [2]int32{4, 9}, spec("west"))
	require.Len(t, s.Cluster.Nodes, 6)
	require.Len(t, s.In("west").Cluster.Nodes, 2)
	require.Equal(t, scenarios.Raft, s.In("west").Runs["db"].Kind)
	require.Equal(t, 3*time.Second, s.In("west").Runs["db"].ElectionTimeout)
	require.Empty(t, s.In("hub").Objects)
	require.Equal(t, []scenarios.Link{
		{Between: [2]string{"east", "west"}, Latency: 36 * time.Millisecond, Bandwidth: 1 << 20, PricePerGB: 0.02, Loss: 0.01},
		{Between: [2]string{"east", "hub"}, Latency: 36 * time.Millisecond, PricePerGB: 0.02},
		{Between: [2]string{"west", "hub"}, Latency: time.Millisecond, PricePerGB: 0.01},
	}, s.AllLinks())

	west := *s.In("west")
	west.Objects = nil
	require.Empty(t, west.In("").In("west").Objects, "a change to a view lasts")
	require.NotEmpty(t, s.In("west").Objects)
}

func TestClustersAreWrittenAndReadBack(t *testing.T) {
	s := changedClusters(t)
	var text bytes.Buffer
	require.NoError(t, printer.Write(&text, s.In("west")))
	again, err := scenarios.Parse("several.yaml", text.Bytes(), fstest.MapFS{})
	require.NoError(t, err, "%s", &text)
	again.Variant = s.Variant
	for i := range s.Steps { // default names follow the position
		again.Steps[i].Name = s.Steps[i].Name
	}
	require.Equal(t, essence(reflect.ValueOf(s)), essence(reflect.ValueOf(again)))
}

func TestAddedStepsKnowTheirCluster(t *testing.T) {
	s := changedClusters(t)
	steps, err := scenarios.ParseStep(s, "{at: 1s, kubectl: delete pod db-3 --context west}")
	require.NoError(t, err)
	require.Equal(t, "west", steps[0].Cluster())
	_, err = scenarios.ParseStep(s.In("west"), "{at: 1s, kill: db-3}")
	require.ErrorContains(t, err, `there is never a pod named "db-3"`)
}

func TestStepNeedsASetThatFollows(t *testing.T) {
	const text = `for: 1m
manifests: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg}, spec: {storage: {size: 1Gi}}}]
`
	for more, want := range map[string]string{
		"steps: [{at: 1s, promote: pg}]": "pg follows no set, and none follows it",
		"clusters: {a: {}, b: {}, c: {runs: {pg: {process: replicated, follows: {cluster: b}}}}}\nsteps: [{at: 1s, demote: pg}]": "add in: b",
		"clusters: {a: {}, b: {runs: {pg: {process: replicated, follows: a}}}}":                                                  "follows: {cluster: a}",
	} {
		_, err := scenarios.Parse("s.yaml", []byte(text+more), nil)
		require.ErrorContains(t, err, want)
	}
}
