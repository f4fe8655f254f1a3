package world

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// Pods with hostNetwork share the address of their node, where each has ports of its own: clients, members and operators reach the one that they look for.
func TestPodsThatShareANode(t *testing.T) {
	const set = `---
apiVersion: v1
kind: Service
metadata: {name: NAME}
spec: {HEADLESS selector: {app: NAME}, publishNotReadyAddresses: true, ports: [{port: PORT}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: NAME}
spec:
  serviceName: NAME
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec: {hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet, containers: [{name: NAME, image: "NAME:1", ports: [{containerPort: PORT}]}]}
`
	manifests := ""
	for _, is := range [][]string{{"NAME", "web", "PORT", "80", "HEADLESS", ""}, {"NAME", "votes", "PORT", "2379", "HEADLESS", "clusterIP: None,"}, {"NAME", "sql", "PORT", "5432", "HEADLESS", "clusterIP: None,"}, {"NAME", "api", "PORT", "8080", "HEADLESS", ""}} {
		manifests += strings.NewReplacer(is...).Replace(set)
	}
	s, err := scenarios.Parse("shared.yaml", []byte(`for: 4m
cluster: {nodes: [{name: one, zone: a}, {name: two, zone: b}, {name: three, zone: c}]}
manifests: [m.yaml]
runs: {votes: raft, sql: replicated}
clients: [{name: web, reads: web, from: 60s}, {name: votes, writes: votes, from: 60s}, {name: sql, writes: sql, from: 60s}, {name: api, reads: api, from: 60s}]
steps:
- {at: 80s, kill: web-0 and votes-0}
- {at: 100s, kubectl: delete pod sql-0 api-1}
- {at: 120s, for: 20s, crash: node two}
expect:
- {name: all are ready, finally: "sets.all(s, s.readyReplicas == 3)"}
- {name: all are served, finally: "clients.all(c, c.acknowledged > 170)"}
`), fstest.MapFS{"m.yaml": {Data: []byte(manifests)}})
	require.NoError(t, err)
	rec := run(t, s, 1)
	require.True(t, rec.Passed(), "%+v\n%+v\n%+v", rec.Violations, rec.Expectations, rec.Clients)
	for _, e := range rec.Events {
		if ack, is := e.Data.(trace.Ack); is {
			require.True(t, strings.HasPrefix(ack.Pod, ack.Request.Client+"-"), "%s is served by %s", ack.Request.Client, ack.Pod)
		}
	}
}
