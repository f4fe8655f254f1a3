package world

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// A probe that asks all members of etcd fails on the healthy ones, too, as soon as one is away: they are restarted again and again.
func TestProbesThatAskAllMembers(t *testing.T) {
	for ask, restarts := range map[string]bool{
		"etcdctl --endpoints=http://db-0.db:2379,http://db-1.db:2379,http://db-2.db:2379 endpoint health": true,
		"etcdctl endpoint health --cluster":                         true,
		"etcdctl --endpoints=http://127.0.0.1:2379 endpoint health": false,
	} {
		s, err := scenarios.Parse("endpoints.yaml", []byte(`for: 10m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, publishNotReadyAddresses: true, ports: [{port: 2379}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, replicas: 3, podManagementPolicy: Parallel, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}},
    spec: {containers: [{name: etcd, image: "etcd:3.5", livenessProbe: {exec: {command: [sh, -c, "`+ask+`"]}, initialDelaySeconds: 60}}]}}}}
runs: {db: raft}
steps: [{at: 3m, crash: the node of db-2}]
`), fstest.MapFS{})
		require.NoError(t, err)
		kills := matching(run(t, s, 1), func(e *trace.Event) bool { return e.Kind == "Pod" && e.Reason == "Killing" && e.Name != "db-2" })
		require.Equal(t, restarts, len(kills) > 0, ask)
	}
}
