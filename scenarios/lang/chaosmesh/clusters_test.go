package chaosmesh

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

func TestStepsOfOtherClustersAreGaps(t *testing.T) {
	s, err := scenarios.Parse("two.yaml", []byte(`for: 1m
clusters: {east: {}, west: {}}
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {ports: [{port: 80}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: db}, spec: {containers: [{name: db, image: db}]}}
clients: [{name: writer, writes: db}]
steps:
- {at: 1s, in: west, kill: db}
- {at: 2s, partition: {from: cluster east, to: cluster west}}
- {at: 3s, moveClient: {client: writer, to: west}}
`), fstest.MapFS{})
	require.NoError(t, err)
	text, gaps := exported(t, s)
	require.Empty(t, kindsAndActions(t, text))
	require.Len(t, gaps, 3)
	require.Equal(t, "the Workflow is for the cluster east", gaps[0].Why)
}
