package world

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// Members find each other by a Service that may lead to other programs as well. Those answer something else, and the members go on without them.
func TestDifferentDatabasesBehindOneService(t *testing.T) {
	manifests := `apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 3306}]}
`
	for _, name := range []string{"a", "b", "c"} {
		manifests += `---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ` + name + `}
spec:
  serviceName: db
  replicas: 2
  selector: {matchLabels: {set: ` + name + `}}
  template:
    metadata: {labels: {app: db, set: ` + name + `}}
    spec: {containers: [{name: db, image: "db:1"}]}
`
	}
	for _, runs := range []string{"{a: raft, b: replicated, c: plain}", "{a: plain, b: raft, c: replicated}", "{a: replicated, b: plain, c: raft}"} {
		s, err := scenarios.Parse("shared.yaml", []byte(`for: 90s
manifests: [m.yaml]
runs: `+runs+`
expect: [{name: all are ready, finally: "sets.all(s, s.readyReplicas == 2)"}]
`), fstest.MapFS{"m.yaml": {Data: []byte(manifests)}})
		require.NoError(t, err)
		require.True(t, run(t, s, 1).Passed(), runs)
	}
}

// A Service that also leads to another database sends some of its clients there, where nobody serves them.
func TestServiceOfTwoDatabases(t *testing.T) {
	const set = "- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: NAME}, spec: {serviceName: NAME, selector: {matchLabels: {app: NAME}}, template: {metadata: {labels: {app: NAME, tier: db}}, spec: {containers: [{name: db, image: 'db:1'}]}}}}\n"
	for selector, finds := range map[string]bool{"{tier: db}": false, "{app: orders}": true} {
		s, err := scenarios.Parse("two.yaml", []byte("for: 5m\nmanifests:\n- {apiVersion: v1, kind: Service, metadata: {name: orders}, spec: {selector: "+selector+", ports: [{port: 5432}]}}\n"+
			strings.ReplaceAll(set, "NAME", "orders")+strings.ReplaceAll(set, "NAME", "users")+
			"runs: {orders: replicated, users: replicated}\nclients: [{name: a, writes: orders, from: 1m}, {name: b, writes: orders, from: 1m}, {name: c, writes: orders, from: 1m}, {name: d, writes: orders, from: 1m}]\n"), fstest.MapFS{})
		require.NoError(t, err)
		require.Equal(t, finds, !slices.ContainsFunc(s.Warnings, func(p scenarios.Problem) bool { return strings.Contains(p.What, "also to that of") }))
		rec := run(t, s, 1)
		require.Empty(t, matching(rec, func(e *trace.Event) bool {
			ack, is := e.Data.(trace.Ack)
			return is && ack.Pod != "orders-0"
		}))
		require.Equal(t, finds, len(matching(rec, func(e *trace.Event) bool { return e.Verb == trace.VerbRefuse && e.Kind == "Pod" })) == 0)
	}
}
