package sim

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/volume"
)

// withWest runs a scenario in a world with a second cluster that has the same manifests.
func withWest(t *testing.T, s *scenarios.Scenario, trace io.Writer, do func(west *watched)) *Recording {
	t.Helper()
	disks, err := volume.Open(t.TempDir(), true)
	require.NoError(t, err)
	defer disks.Close()
	rec, err := runWith(context.Background(), s, Options{Seed: 3, Trace: trace}, func(w *watched) {
		west := w.world.addCluster(w.Run.In("west"), disks)
		west.addNodes()
		west.apply()
		do(west)
	})
	require.NoError(t, err)
	return rec
}

// Two clusters of one world can have the same names. They share only the network.
func TestTwoClusters(t *testing.T) {
	s, err := scenarios.Parse("two.yaml", []byte("for: 2m\n"+head("OrderedReady", 3)+"- {at: 1s, heal: all}\n"), fstest.MapFS{})
	require.NoError(t, err)
	var trace bytes.Buffer
	rec := withWest(t, s, &trace, func(west *watched) {
		west.Loop.Push(90*time.Second, func() {
			west.Network.Cut("west", network.Side{Cluster: "west", Pods: []string{"default/db-0"}}, network.Side{}.Rest(), network.Side{}, false)
		})
	})
	require.Empty(t, rec.Violations)
	require.Contains(t, story(rec, "west"), "raft/db-0 lose Primary db PrimaryLost")
	require.NotContains(t, story(rec, ""), "raft/db-0 lose Primary db PrimaryLost")
	require.Equal(t, len(story(rec, "west")), strings.Count(trace.String(), `"cluster":"west"`))
	for _, name := range []string{"", "west"} {
		at := slices.IndexFunc(rec.Frames, func(f Frame) bool { return f.Cluster == name && f.At > 80*time.Second })
		require.Len(t, slices.Collect(store.In[*corev1.Pod](rec.Frames[at].Store, "default")), 3, "cluster %q", name)
		require.Len(t, rec.Frames[at].Members, 3, "cluster %q", name)
	}
	require.Len(t, rec.Of("west").Failovers, 1)
	require.Empty(t, rec.Of("").Failovers)
	require.Len(t, rec.Of("west").Events, len(story(rec, "west")))
	require.Len(t, rec.Of("").Processes, len(rec.Processes)/2)
}

// The events of one cluster do not depend on another. (Only hashicorp/raft uses the random numbers of the process.)
func TestClustersAreIndependent(t *testing.T) {
	s, err := scenarios.Parse("apart.yaml", []byte(`for: 3m
manifests:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: web}
  spec:
    replicas: 3
    selector: {matchLabels: {app: web}}
    template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1", volumeMounts: [{name: data, mountPath: /data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
steps:
- {at: 60s, for: 30s, crash: the node of web-1}
- {at: 100s, kubectl: delete pod web-2}
`), fstest.MapFS{})
	require.NoError(t, err)
	alone, err := Run(context.Background(), s, Options{Seed: 3})
	require.NoError(t, err)
	both := withWest(t, s, nil, func(west *watched) {
		west.Loop.Push(50*time.Second, func() {
			west.must(nil, west.API().Delete(store.Key{Kind: store.StatefulSet, Namespace: "default", Name: "web"}, store.DeleteOptions{}))
		})
	})
	require.Equal(t, story(alone, ""), story(both, ""))
}

// story returns the events of one cluster without their times, which are unique in a world.
func story(rec *Recording, cluster string) (all []string) {
	for _, e := range rec.Events {
		if e.Cluster == cluster {
			all = append(all, fmt.Sprint(e.Actor, " ", e.Verb, " ", e.Kind, " ", e.Name, " ", e.Reason))
		}
	}
	return all
}
