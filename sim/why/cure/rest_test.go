package cure

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/why"
)

func provedAtEnd(t *testing.T, scenario string) []why.Finding {
	t.Helper()
	s, err := scenarios.Parse("full.yaml", []byte(scenario), nil)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	return Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
}

// The container's next restart is minutes away. The Service gets that time, as the pod does.
func TestOneFixHasOneVerdict(t *testing.T) {
	found := provedAtEnd(t, `for: 9m
manifests:
- {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: books}, spec: {instances: 2, storage: {size: 1Gi}}}
clients: [{name: till, writes: books-rw, from: 100s, rate: 1}]
steps: [{at: 2m, disk: {target: the primary of books, fault: full}}]
`)
	require.Len(t, found, 2)
	for _, f := range found {
		require.NotEmpty(t, f.Cure, f.Object)
		require.Regexp(t, `^kubectl patch pvc .*# tried`, f.Cure[0].Line())
	}
}

// The server exits only when it has something to write, so it looks healthy if the clients of a trial stop.
func TestAFullDiskStaysFull(t *testing.T) {
	found := provedAtEnd(t, `for: 8m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 27017}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec: {containers: [{name: db, image: "mongo:7", volumeMounts: [{name: data, mountPath: /data/db}]}]}
    volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
runs: {db: single}
clients: [{name: till, writes: db, from: 40s, rate: 1}]
steps: [{at: 1m, disk: {target: db-0, fault: full}}]
`)
	require.NotEmpty(t, found)
	require.True(t, found[0].Forever, found[0].Until)
}
