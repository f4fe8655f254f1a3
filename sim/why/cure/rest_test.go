package cure

import (
	"fmt"
	"strings"
	"testing"
	"time"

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

// Deleting the pod a second time does not make its volume answer.
func TestNothingUntriedFollowsTried(t *testing.T) {
	found := provedAtEnd(t, `for: 4m
manifests:
- {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: books}, spec: {instances: 2, storage: {size: 1Gi}}}
clients: [{name: till, writes: books-rw, from: 100s, rate: 1}]
steps: [{at: 2m, disk: {target: the primary of books, fault: slow, by: 2h}}]
`)
	lines := strings.Join(why.Lines(found[0].Cure), "\n")
	require.Contains(t, lines, "books-1 is Running, not Ready from then on")
	require.NotContains(t, lines, "until kubectl")
}

func TestPrintedLinesRunAsSteps(t *testing.T) {
	for name, scenario := range map[string]string{
		"pvc books-1": `manifests:
- {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: books}, spec: {instances: 1, storage: {size: 1Gi}}}
clients: [{name: till, writes: books-rw, from: 60s, rate: 1}]
steps:
- {at: 90s, disk: {target: books-1, fault: full}}`,
		"pod front-": `cluster: {nodes: [{name: a}]}
manifests:
- {apiVersion: apps/v1, kind: Deployment, metadata: {name: front}, spec: {selector: {matchLabels: {app: front}},
   template: {metadata: {labels: {app: front}}, spec: {containers: [{name: a, image: "front:1"}]}}}}
steps:
- {at: 30s, crash: node a}
- {at: 40s, kubectl: delete pod -l app=front --wait=false}`,
	} {
		t.Run(name, func(t *testing.T) {
			var lines []string
			for _, f := range provedAtEnd(t, "for: 4m\n"+scenario) {
				for _, tried := range f.Tried {
					if strings.Contains(tried.Cure, name) {
						lines = append(lines, strings.TrimPrefix(tried.Cure, "kubectl "))
					}
				}
			}
			require.NotEmpty(t, lines)
			s, err := scenarios.Parse("fixed.yaml",
				fmt.Appendf(nil, "for: 5m\n%s\n- {at: 4m, kubectl: %q}", scenario, lines[0]), nil)
			require.NoError(t, err)
			rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
			require.NoError(t, err)
			last := rec.Steps[len(rec.Steps)-1]
			require.True(t, last.Over)
			require.Empty(t, last.Failed)
		})
	}
}

func TestASuccessorStandsForThePodOfADaemonSet(t *testing.T) {
	s, err := scenarios.Parse("agent.yaml", []byte(`for: 2m
cluster: {nodes: [{name: a}]}
manifests:
- {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: {matchLabels: {app: agent}},
   template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: a, image: "agent:1"}]}}}}
steps: [{at: 1m, kubectl: delete pod -l app=agent}]
`), nil)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	before := originAt(rec, 50*time.Second)
	require.Len(t, before.wellPods(), 1)
	require.Empty(t, before.worse(originAt(rec, rec.Virtual).View))
}
