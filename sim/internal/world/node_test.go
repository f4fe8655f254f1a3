package world

import (
	"context"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// A node without a zone has no label for one. Pods that must be spread over zones do not fit there.
func TestNodeWithoutZone(t *testing.T) {
	s, err := scenarios.Parse("zone.yaml", []byte(`for: 30s
cluster: {nodes: [{name: bare}, {name: named, zone: a, taints: ["only=x:NoSchedule"]}]}
manifests:
- apiVersion: v1
  kind: Pod
  metadata: {name: web, labels: {app: web}}
  spec:
    containers: [{name: web, image: "web:1"}]
    topologySpreadConstraints:
    - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}
`), fstest.MapFS{})
	require.NoError(t, err)
	rec, err := Run(context.Background(), s, Options{Seed: 1})
	require.NoError(t, err)
	refused := matching(rec, func(e *trace.Event) bool { return e.Reason == "FailedScheduling" })
	require.NotEmpty(t, refused)
	require.Contains(t, refused[0].Detail, "1 node(s) didn't match pod topology spread constraints (missing required label), 1 node(s) had untolerated taint(s).")
}

// A Node has the address that its pods report as that of their host.
func TestNodeAddress(t *testing.T) {
	s, err := scenarios.Parse("address.yaml", []byte("for: 30s\nmanifests:\n- {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: \"web:1\"}]}}\n"), fstest.MapFS{})
	require.NoError(t, err)
	_, err = runWith(t.Context(), s, Options{Seed: 1}, func(w *watched) {
		w.Loop.Push(20*time.Second, func() {
			pod, _ := store.Get[*corev1.Pod](w.Store.View(), "default", "web")
			node, _ := store.Get[*corev1.Node](w.Store.View(), "", pod.Spec.NodeName)
			require.Contains(t, node.Status.Addresses, corev1.NodeAddress{Type: corev1.NodeInternalIP, Address: pod.Status.HostIP})
		})
	})
	require.NoError(t, err)
}

// A pod that its node refuses is replaced at once, as often as the controller's client may call the API server.
func TestRefusedPodsAreReplacedAtOnce(t *testing.T) {
	s, err := scenarios.Parse("refused.yaml", []byte(`for: 1m
manifests:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: web}
  spec:
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec: {nodeName: node-a, nodeSelector: {disk: ssd}, containers: [{name: web, image: "web:1"}]}
`), fstest.MapFS{})
	require.NoError(t, err)
	created := matching(run(t, s, 1), func(e *trace.Event) bool { return e.Verb == trace.VerbCreate && e.Kind == "Pod" })
	require.InDelta(t, 300, len(created), 60, "20 calls a second, and 4 for each pod")
}
