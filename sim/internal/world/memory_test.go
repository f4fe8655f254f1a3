package world

import (
	"context"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// using runs two sets of one pod each on a node with 4Gi. memory is the memory of the first one; that of the second is fixed.
func using(t *testing.T, memory, resources string, more ...string) *record.Recording {
	const world = `for: 10m
cluster: {nodes: [{name: one, zone: a, memory: 4Gi}]}
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1", resources: {RESOURCES}}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: quiet}
  spec:
    serviceName: db
    selector: {matchLabels: {app: quiet}}
    template: {metadata: {labels: {app: quiet}}, spec: {containers: [{name: quiet, image: "quiet:1", resources: {requests: {memory: 2Gi}}}]}}
runs: {db: {process: plain, memory: MEMORY}, quiet: {process: plain, memory: 1Gi}}
`
	text := strings.NewReplacer("RESOURCES", resources, "MEMORY", memory).Replace(world) + strings.Join(more, "\n")
	s, err := scenarios.Parse("memory.yaml", []byte(text), fstest.MapFS{})
	require.NoError(t, err)
	rec, err := Run(context.Background(), s, Options{Seed: 1})
	require.NoError(t, err)
	require.Empty(t, rec.Violations)
	again, err := Run(context.Background(), s, Options{Seed: 1})
	require.NoError(t, err)
	requireSameTrace(t, rec, again)
	return rec
}

// lives returns the run times of a container's processes that were killed for their memory.
func lives(rec *record.Recording, container string) (all []time.Duration) {
	var began time.Duration
	for _, e := range matching(rec, func(e *trace.Event) bool { return e.Kind == "Container" && e.Name == container }) {
		switch {
		case e.Verb == "start":
			began = e.At
		case e.Reason == "OOMKilled":
			all = append(all, e.At-began)
		}
	}
	return all
}

// A container is killed exactly when it exceeds its limit, and restarts with little memory.
func TestMemoryLimit(t *testing.T) {
	rec := using(t, "{start: 100Mi, grows: 100Mi, every: 20s}", "limits: {memory: 300Mi}")
	killed := lives(rec, "db-0/db")
	require.GreaterOrEqual(t, len(killed), 4)
	for _, age := range killed {
		require.InDelta(t, time.Minute, age, float64(time.Microsecond), "300Mi are allowed, 400Mi are not")
	}
	require.Positive(t, told(rec, "db-0", "BackOff", ""))
	require.Zero(t, told(rec, "one", "EvictionThresholdMet", ""))

	require.Empty(t, lives(using(t, "{start: 100Mi, grows: 100Mi, every: 20s, most: 300Mi}", "limits: {memory: 300Mi}"), "db-0/db"))
}

// If the node runs out of memory before its kubelet checks, the kernel kills the process with the highest score.
func TestNodeOutOfMemory(t *testing.T) {
	rec := using(t, "{start: 200Mi, grows: 1Gi, every: 100s}", "")
	require.Len(t, lives(rec, "db-0/db"), 1)
	require.InDelta(t, 300*time.Second, lives(rec, "db-0/db")[0], float64(time.Microsecond), "1Gi + 3272Mi are more than 4Gi + 100Mi")
	require.Empty(t, lives(rec, "quiet-0/quiet"))
}

// A restarted kubelet checks the memory of its node as before.
func TestMemoryPressure(t *testing.T) {
	for _, steps := range []string{"", "steps: [{at: 150s, restartKubelet: node one}]"} {
		rec := using(t, "{start: 100Mi, grows: 10Mi, every: 1s}", "requests: {memory: 1Gi}", steps)
		evicted := matching(rec, func(e *trace.Event) bool { return e.Verb == "event" && e.Reason == "Evicted" })
		require.NotEmpty(t, evicted)
		require.Equal(t, "db-0", evicted[0].Name)
		require.Contains(t, evicted[0].Detail, "The node was low on resource: memory. Threshold quantity: 100Mi, available: ")
		require.Contains(t, evicted[0].Detail, "request is 1Gi, has larger consumption of memory. ")
		require.Less(t, evicted[0].At, 320*time.Second, "3Gi are left, which last 298 s, and the kubelet checks every 10 s")
		require.Equal(t, 1, told(rec, "one", "NodeHasInsufficientMemory", ""))
		require.Positive(t, told(rec, "one", "", "taints [] → [node.kubernetes.io/memory-pressure:NoSchedule]"))
	}
}

// The memory use of a Deployment's pods determines its replicas.
func TestAutoscaledByMemory(t *testing.T) {
	s, err := scenarios.Parse("hpa.yaml", []byte(`for: 10m
manifests:
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: web}
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
    maxReplicas: 9
    metrics: [{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 200Mi}}}]
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    selector: {matchLabels: {app: web}}
    template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}
runs: {deployment/web: {process: plain, memory: {start: 200Mi, grows: 100Mi, every: 2m, most: 300Mi}}}
`), fstest.MapFS{})
	require.NoError(t, err)
	rec, err := Run(context.Background(), s, Options{Seed: 1})
	require.NoError(t, err)
	require.Equal(t, 1, told(rec, "web", "SuccessfulRescale", "New size: 2; reason: memory resource above target"))
	require.Positive(t, told(rec, "web", "SuccessfulRescale", "New size: 3"), "the new pods come to use as much memory")
}

// A limit that is resized holds from then on, but is not lowered below what is in use: that has to wait for the container's next start.
func TestResizedMemoryLimit(t *testing.T) {
	resize := func(limit string) string {
		return `steps:
- {at: 30s, kubectl: 'patch pod db-0 --subresource=resize -p ''{"spec":{"containers":[{"name":"db","resources":{"requests":{"memory":"` + limit + `"},"limits":{"memory":"` + limit + `"}}}]}}'''}`
	}
	said := func(rec *record.Recording, reason string) int {
		return len(matching(rec, func(e *trace.Event) bool { return e.Kind == "Pod" && e.Name == "db-0" && e.Reason == reason }))
	}
	const grows, limit = "{start: 100Mi, grows: 100Mi, every: 20s, most: 500Mi}", "requests: {memory: 300Mi}, limits: {memory: 300Mi}"
	require.Empty(t, lives(using(t, grows, limit, resize("600Mi")), "db-0/db"), "the higher limit is enough")

	rec := using(t, grows, strings.ReplaceAll(limit, "300Mi", "1Gi"), resize("400Mi"))
	require.NotEmpty(t, lives(rec, "db-0/db"), "it fits when the limit is lowered, and not later")
	require.Equal(t, 0, said(rec, "ResizeError"))

	rec = using(t, "500Mi", strings.ReplaceAll(limit, "300Mi", "1Gi"), resize("400Mi"), "- {at: 5m, kill: db-0}")
	require.Equal(t, 1, said(rec, "ResizeError"))
	killed := matching(rec, func(e *trace.Event) bool { return e.Reason == "OOMKilled" && e.Kind == "Container" })
	require.NotEmpty(t, killed)
	require.Greater(t, killed[0].At, 5*time.Minute, "until then it keeps its old limit")
}
