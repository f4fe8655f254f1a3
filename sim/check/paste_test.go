package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// peered is a set whose first port is for its members alone, and a pod that only "helm test" creates.
const peered = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 3
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - name: db
          image: "example.com/db"
          ports: [{name: grpc-int, containerPort: 7080}, {name: http, containerPort: 8080}]
          livenessProbe: {httpGet: {path: /, port: 8080}}
          readinessProbe: {httpGet: {path: /, port: 8080}}
---
apiVersion: v1
kind: Pod
metadata: {name: db-test, labels: {app: db}, annotations: {helm.sh/hook: test}}
spec: {containers: [{name: test, image: "curl:8"}]}
`

// What is advised can be pasted: it asks a port for clients, says which mapping is there already, and separates a new object.
func TestPaste(t *testing.T) {
	pasted := func(manifest, rule string) string {
		for _, a := range advised(t, manifest, "") {
			if a.Rule == rule {
				return a.Parts()[0].YAML
			}
		}
		return ""
	}
	require.Equal(t, "livenessProbe:    # edit the existing one\n  failureThreshold: 9", pasted(peered, "liveness-as-readiness"))
	require.Contains(t, pasted(peered, "no-budget"), "---\napiVersion: policy/v1\n")
	require.Contains(t, pasted(strings.Replace(peered, "readinessProbe", "startupProbe", 1), "no-readiness"), "port: 8080")
}

// The pods that "helm test" creates are not there: a database would take them for members.
func TestHelmTests(t *testing.T) {
	base, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(peered)}}, "check", []string{"m.yaml"}, usual(Options{}))
	require.NoError(t, err)
	require.Len(t, base.Objects, 1)
}
