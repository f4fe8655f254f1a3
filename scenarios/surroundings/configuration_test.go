package surroundings_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/surroundings"
)

const (
	needy = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      volumes: [{name: tls, secret: {secretName: tls, items: [{key: cert, path: cert}]}}]
      containers:
        - {name: db, image: "db:1", volumeMounts: [{name: tls, mountPath: /tls}], env: [{name: A, valueFrom: {secretKeyRef: {name: tls, key: pass}}}, {name: B, valueFrom: {secretKeyRef: {name: spare, key: b, optional: true}}}]}
`
	given = "  - {apiVersion: v1, kind: Secret, metadata: {name: other}}\n"
)

// Objects that the files of a scenario refer to but do not contain are assumed, with a warning, unless the scenario has others of that kind.
func TestAssumeConfiguration(t *testing.T) {
	read := func(manifests string) *lang.Scenario {
		s, err := parser.Parse("test.yaml", []byte("for: 1m\nmanifests:\n"+manifests), fstest.MapFS{"db.yaml": {Data: []byte(needy)}})
		require.NoError(t, err)
		s.Warnings = nil
		surroundings.AssumeConfiguration(s)
		return s
	}
	s := read("  - db.yaml\n")
	require.Len(t, s.Warnings, 1)
	require.Contains(t, s.Warnings[0].What, "no manifest contains the Secret tls")
	require.Equal(t, map[string]string{"cert": surroundings.AssumedValue, "pass": surroundings.AssumedValue}, s.Objects[1].Object.(*corev1.Secret).StringData)

	require.Empty(t, read("  - db.yaml\n"+given).Warnings, "there are other Secrets")
	inline := "  - |\n    " + strings.ReplaceAll(strings.TrimSpace(needy), "\n", "\n    ") + "\n"
	require.Empty(t, read(inline).Warnings, "nothing is assumed for a set in the scenario itself")
}

// A Service for which an init container waits is also assumed, unless the command names a host outside the cluster.
func TestAssumeAwaited(t *testing.T) {
	for command, warns := range map[string]string{"until nc -z mysql 3306": "the Service mysql", "until nslookup mysql-0.mysql": "the Service mysql", "until nslookup db.data.svc": "the Service data/db",
		"until nc -z db 1": "", "until nslookup example.com": "", "until nslookup db-0.db": ""} {
		set := strings.Replace(needy, "      containers:", `      initContainers: [{name: wait, image: "wait:1", command: [sh, -c, "`+command+`; do sleep 1; done"]}]
      containers:`, 1) + "---\n{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 1}]}}\n"
		s, err := parser.Parse("test.yaml", []byte("for: 1m\nmanifests:\n  - db.yaml\n"+given), fstest.MapFS{"db.yaml": {Data: []byte(set)}})
		require.NoError(t, err)
		s.Warnings = nil
		surroundings.AssumeConfiguration(s)
		if warns == "" {
			require.Empty(t, s.Warnings, command)
			continue
		}
		require.Len(t, s.Warnings, 1, command)
		require.Contains(t, s.Warnings[0].What, warns)

		s.Warnings, s.Runs = nil, map[string]lang.Process{"db": {Waits: map[string]lang.Wait{"wait": {}}}}
		surroundings.AssumeConfiguration(s)
		require.Empty(t, s.Warnings, "the scenario sets what the container waits for")
	}
}

// The same applies to objects without which the API server rejects pods. Then there is no warning of the rejection.
func TestAssumeAdmission(t *testing.T) {
	pod := `{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {serviceAccountName: db, priorityClassName: high, containers: [{name: p, image: p}]}}`
	s, err := parser.Parse("test.yaml", []byte("for: 1m\nmanifests: [p.yaml]\n"), fstest.MapFS{"p.yaml": {Data: []byte(pod)}})
	require.NoError(t, err)
	require.Len(t, s.Warnings, 2)
	surroundings.AssumeConfiguration(s)
	require.Len(t, s.Objects, 3)
	require.Len(t, s.Warnings, 2)
	require.Contains(t, s.Warnings[0].What, "no manifest contains the PriorityClass high; the run assumes that it exists")
	require.Contains(t, s.Warnings[1].What, "no manifest contains the ServiceAccount db; the run assumes that it exists")
}
