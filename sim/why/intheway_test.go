package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// Pods of a Deployment sit where the volume of a set's pod is: they make room, and no data is deleted for them.
func TestDeploymentInTheWay(t *testing.T) {
	rec := setting{class: "-", replicas: "1", length: "300s",
		cluster: `nodes: [{name: a1, zone: zone-a}, {name: b1, zone: zone-b}, {name: c1, zone: zone-c, taints: ["closed=yes:NoSchedule"]}]`,
		file: `{apiVersion: apps/v1, kind: Deployment, metadata: {name: agent}, spec: {replicas: 2, selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: {
 affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchExpressions: [{key: app, operator: In, values: [agent, web]}]}}]}},
 containers: [{name: agent, image: "agent:1"}]}}}}`,
		steps: `{at: 60s, kubectl: scale sts/web --replicas=0}, {at: 70s, kubectl: apply -f again.yaml}, {at: 90s, kubectl: 'taint nodes c1 closed-'}, {at: 91s, kubectl: scale sts/web --replicas=1}`}.run(t)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	require.Equal(t, "Pod web-0", found[0].Object, said(found))
	require.Equal(t, []string{"agent"}, found[0].Unscheduled.InTheWay)
	lines := why.Lines(found[0].Cure)
	requireInOrder(t, lines, []string{
		"kubectl scale deployment agent --replicas=0 && kubectl wait pod web-0 --for=condition=Ready --timeout=10m && kubectl scale deployment agent --replicas=2   # tried: web-0 is Ready",
		"kubectl patch deployment agent",
	})
	require.Contains(t, lines[0], "nothing lost; agent makes room for web-0")
	for _, tried := range found[0].Tried {
		require.False(t, strings.Contains(tried.Cure, "delete pvc"), tried.Cure)
	}
}
