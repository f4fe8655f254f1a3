package world

import (
	"context"
	"fmt"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/engine"
)

// A server that ends closes its connections. With a preStop hook, kube-proxy has stopped routing to it by then. So an orderly end costs
// clients no more than a kill, and nothing with the hook.
func TestOrderlyEndsCostClientsLittle(t *testing.T) {
	outage := func(hook, step string) time.Duration {
		s, err := scenarios.Parse("web.yaml", []byte(`for: 100s
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: web}
  spec:
    replicas: 3
    podManagementPolicy: Parallel
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec: {containers: [{name: web, image: "web:1"`+hook+`}]}
clients: [{name: app, reads: web, stale: true, zone: zone-a, rate: 50, from: 30s}]
steps: [{at: 60s, `+step+`}, {at: 75s, `+step+`}]
`), fstest.MapFS{})
		require.NoError(t, err)
		rec, err := Run(context.Background(), s, Options{Seed: 1})
		require.NoError(t, err)
		require.Zero(t, rec.Clients[0].Failed)
		var longest time.Duration
		for i := 1; i < len(rec.Requests); i++ {
			longest = max(longest, rec.Requests[i].Until-rec.Requests[i-1].Until)
		}
		return longest
	}
	const little = 300 * time.Millisecond // two tries
	require.Less(t, outage("", "kill: web-0 and web-1"), little)
	require.Less(t, outage("", "kubectl: 'delete pod web-0 web-1'"), little)
	require.Less(t, outage(`, lifecycle: {preStop: {sleep: {seconds: 5}}}`, "kubectl: 'delete pod web-0 web-1'"), 50*time.Millisecond)
}

// An idle kube-proxy syncs at once, but at most once per second.
func TestProxySyncs(t *testing.T) {
	s := load(t, "ordered-start")
	var routed []time.Duration
	require.NoError(t, engine.Bubble(context.Background(), 1, func() {
		w := New(s, Options{Seed: 1}, nil).clusters[0]
		w.world.clients.Add(w.Cluster, scenarios.Client{Name: "app", From: time.Hour})
		app := w.world.clients.All()[0]
		for _, at := range []time.Duration{10 * time.Second, 10*time.Second + 200*time.Millisecond, 20 * time.Second} {
			w.Loop.Push(at, func() {
				w.Create(&corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: fmt.Sprint("web-", at.Milliseconds())},
					Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 80}}}})
			})
		}
		for known := 0; len(routed) < 3; {
			at, _ := w.Loop.Head()
			w.Loop.Sleep(at)
			w.Loop.Apply()
			n := 0
			for service := range store.In[*corev1.Service](w.Store.View(), "default") {
				if app.KnowsService(service.Spec.ClusterIP) {
					n++
				}
			}
			if n > known {
				known, routed = n, append(routed, w.Now().Round(time.Second))
			}
		}
	}))
	require.Equal(t, []time.Duration{10 * time.Second, 11 * time.Second, 20 * time.Second}, routed)
}
