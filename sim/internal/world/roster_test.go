package world

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// A set that another one has asked for while it had no replicas lists the members with which it begins later.
func TestANeededSetThatBeginsLater(t *testing.T) {
	s, err := scenarios.Parse("later.yaml", []byte(`for: 6m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: keeper}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: keeper}, ports: [{port: 2379}]}}
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 9000}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: keeper}, spec: {replicas: 0, serviceName: keeper, selector: {matchLabels: {app: keeper}},
    template: {metadata: {labels: {app: keeper}}, spec: {containers: [{name: keeper, image: "keeper:1"}]}}}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, selector: {matchLabels: {app: db}},
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1"}]}}}}
runs: {keeper: etcd, db: {process: single, needs: keeper}}
clients: [{name: app, writes: db, from: 1m}]
steps: [{at: 2m, kubectl: scale statefulset keeper --replicas=3}]
expect:
- {at: 2m, that: client.app.acknowledged == 0}
- {finally: client.app.acknowledged > 100}
`), fstest.MapFS{})
	require.NoError(t, err)
	rec := run(t, s, 1)
	require.True(t, rec.Passed(), "%+v %+v", rec.Expectations, rec.Violations)
}
