package world

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/world/validation"
)

// A claim that is mounted beside the directory of a known image holds none of its data, which end with the container. A warning says so. What nobody can be sure of
// stays on the claim.
func TestClaimsBesideTheData(t *testing.T) {
	const world = `for: 90s
cluster: {nodes: [{name: one, zone: a}]}
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 80}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec: {containers: [{name: db, image: "IMAGE"MORE}]}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {db: replicated}
clients: [{name: writer, writes: db, from: 30s, until: 50s}]
steps: [{at: 55s, kubectl: delete pod db-0}]
`
	at := func(path string) string {
		return ", env: [{name: ZONE, value: a}], volumeMounts: [{name: data, mountPath: " + path + "}]"
	}
	for _, c := range []struct {
		image, more string
		home        string // where the data are if not on the claim
	}{
		{"postgres:17", at("/var/lib/postgresql"), "/var/lib/postgresql/data"}, // where the image has a volume of its own
		{"mirror.gcr.io/postgres:17", at("/var/data"), "/var/lib/postgresql/data"},
		{"mysql:8.4", at("/data"), "/var/lib/mysql"},
		{"mongo:8", at("/data"), "/data/db"},
		{"postgres:17", at("/var/lib/postgresql/data"), ""},
		{"postgres:18", at("/var/lib/postgresql"), ""},
		{"postgres:17", strings.Replace(at("/var/lib/postgresql"), "ZONE, value: a", "PGDATA, value: /var/lib/postgresql/17", 1), ""},
		{"mysql:8.4", at("/data") + ", args: [--datadir=/data]", ""},
		{"bitnami/mysql:8.4", at("/data"), ""},
		{"store:1", at("/data"), ""},
		{"mysql:8.4", "", ""},                                                 // left out for brevity
		{"mysql:8.4", ", volumeMounts: [{name: data, mountPath: /data}]", ""}, // a sketch: it would not start
	} {
		s, err := scenarios.Parse("db.yaml", []byte(strings.NewReplacer("IMAGE", c.image, "MORE", c.more).Replace(world)), nil)
		require.NoError(t, err)
		rec, warned := run(t, s, 1), ""
		for _, w := range validation.Warnings(s) {
			warned += w.String()
		}
		if c.home == "" {
			require.Empty(t, rec.Lost, "%s%s", c.image, c.more)
			require.NotContains(t, warned, "begins without data", "%s%s", c.image, c.more)
			continue
		}
		require.Len(t, rec.Lost, rec.Clients[0].Acknowledged, "%s%s", c.image, c.more)
		require.Contains(t, warned, c.image+" keeps its data in "+c.home+", and the claim is mounted at ")
	}
}
