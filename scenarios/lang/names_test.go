package lang_test

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// The objects of a manifest with a mistake are not reported as missing: one mistake gives one error.
func TestAMistakeIsToldOnce(t *testing.T) {
	const rest = `
runs: {db: raft}
clients: [{name: visitor, reads: web}]
steps:
  - {at: 5s, kill: db-2}
  - {at: 6s, kubectl: scale statefulset/db --replicas=2}
  - {at: 7s, kubectl: delete pvc data-db-1}
  - {at: 8s, kill: {target: db-1, container: db}}
  - {at: 9s, kill: "pods with app=db"}
expect:
  - finally: set.db.readyReplicas == 2 && pod['db-0'].ready && claim['data-db-0'].phase == 'Bound' && service.web.endpoints.size() > 0
`
	const set = `
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      serviceName: web
      replicas: "3"
      selector: {matchLabels: {app: db}}
      template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1"}]}}
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: db}, ports: [{port: 80}]}}`
	for manifests, want := range map[string]string{
		set:               `spec.replicas must be a whole number, not "3"`,
		" [missing.yaml]": `there is no file "missing.yaml" in the scenario's directory`,
		" [broken.yaml]":  "this is not YAML",
	} {
		files := fstest.MapFS{"broken.yaml": {Data: []byte("kind: [\n")}}
		_, err := scenarios.Parse("s.yaml", []byte("for: 60s\nmanifests:"+manifests+rest), files)
		var problems scenarios.Problems
		require.ErrorAs(t, err, &problems)
		require.Len(t, problems, 1, "%v", err)
		require.Contains(t, problems[0].String(), want)
	}
}

// kubectl set image changes init containers, too (k8s.io/kubectl pkg/cmd/set/set_image.go:Run).
func TestImageOfAnInitContainer(t *testing.T) {
	_, err := scenarios.Parse("test.yaml", []byte(`for: 1m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}},
    spec: {initContainers: [{name: prepare, image: "p:1"}], containers: [{name: db, image: "db:1"}]}}}}
steps: [{at: 1s, kubectl: set image sts/db prepare=p:2}]
`), fstest.MapFS{})
	require.NoError(t, err)
}
