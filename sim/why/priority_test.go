package why_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A pod that made room for one of a higher priority gets its place back with a priority of its own: a class that exists, or else a new one.
func TestOutranked(t *testing.T) {
	batch := `- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1000}
- {apiVersion: apps/v1, kind: Deployment, metadata: {name: batch}, spec: {replicas: 0, selector: {matchLabels: {app: batch}},
   template: {metadata: {labels: {app: batch}}, spec: {priorityClassName: high, containers: [{name: b, image: "b:1", resources: {requests: {cpu: "3500m"}}}]}}}}`
	for more, want := range map[string]string{"": "kubectl apply -f priorityclass-web-first.yaml && ", "\n- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: db}, value: 2000}": `"value":"db"`} {
		rec := setting{replicas: "1", cluster: "zones: [zone-a]", container: "resources: {requests: {cpu: 1}}", more: batch + more,
			steps: `{at: 60s, name: batch, kubectl: scale deployment batch --replicas=1}`}.run(t)
		found := cure.Prove(context.Background(), rec, rec.Virtual, why.At(rec, rec.Virtual))
		require.NotEmpty(t, found)
		require.Equal(t, "Pod web-0", found[0].Object)
		require.Contains(t, found[0].Rule, "does not evict pods with a higher priority: these have 1000, while web-0 has 0")
		helps := ""
		for _, trial := range found[0].Tried {
			if trial.Helps {
				helps += trial.Cure + "\n"
			}
		}
		require.Contains(t, helps, want)
		require.Contains(t, helps, "priorityClassName")
	}
}
