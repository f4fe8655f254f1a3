package world

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// The pods of a Deployment and of a DaemonSet serve clients, use resources, respect anti-affinity, and are drained like real ones.
func TestDeploymentsBesideASet(t *testing.T) {
	s, err := scenarios.Parse("beside.yaml", []byte(`title: Beside a set
for: 5m
manifests:
  - |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers: [{name: web, image: "nginx:1"}]
          affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    ---
    {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}}
    ---
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: agent}
    spec:
      selector: {matchLabels: {app: agent}}
      template:
        metadata: {labels: {app: agent}}
        spec: {containers: [{name: agent, image: "agent:1"}]}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers: [{name: db, image: "db:1"}]
          affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}
clients:
  - {name: visitor, reads: web, rate: 1, from: 1m}
steps:
  - {at: 1m, kubectl: drain -l topology.kubernetes.io/zone --ignore-daemonsets --timeout=5s, fails: global timeout reached}
  - {at: 70s, kubectl: uncordon --selector=topology.kubernetes.io/zone}
  - {at: 80s, kubectl: delete pdb web}
  - {at: 90s, kubectl: set image deployment/web web=nginx:2}
  - {at: 91s, kubectl: rollout status deployment/web}
  - {at: 3m, kubectl: scale deployment/web --replicas=1}
expect:
  - {at: 59s, that: 'service.web.endpoints.size() == 2 && pods.filter(p, p.name.startsWith("agent-")).all(p, p.ready) && pods.size() == 6'}
  - {at: 59s, that: 'pods.all(p, pods.all(q, !p.name.startsWith("web-") || !(q.name.startsWith("web-") || q.name == "db-0") || p.name == q.name || p.node != q.node))'}
  - {at: 69s, that: 'pods.filter(p, p.name.startsWith("web-") && p.ready).size() == 2'}
  - {finally: 'pods.filter(p, p.name.startsWith("web-")).all(p, p.image == "nginx:2") && service.web.endpoints.size() == 1'}
  - {finally: client.visitor.failed == 0}
`), nil)
	require.NoError(t, err)
	rec, err := Run(t.Context(), s, Options{Seed: 1})
	require.NoError(t, err)
	require.Empty(t, said(rec))
	require.Empty(t, rec.Violations)
}
