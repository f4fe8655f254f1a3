package world

import (
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// lonely is a database whose data is lost while clients write to it.
const lonely = `for: 5m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, publishNotReadyAddresses: true, ports: [{port: 80}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    replicas: REPLICAS
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "IMAGE", PROBEvolumeMounts: [{name: data, mountPath: DIR}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {db: {process: replicated, OPTIONS}}
clients: [{name: app, writes: db, from: 1m}]
steps: [STEPS]
`

// A database that nobody looks after starts empty at once when its data is gone, as official images do: clients go on with that, and no operator has a part in it.
func TestNobodyLooksAfterADatabase(t *testing.T) {
	const newClaim = "{at: 2m, kubectl: delete pvc data-db-0 --wait=false}, {at: 2m, kubectl: delete pod db-0}"
	for name, c := range map[string]struct{ replicas, options, dir, steps string }{
		"its only member has a new claim":                 {"1", "data: 1Mi", "/data", newClaim},
		"its only member is restarted, and has no volume": {"1", "data: 1Mi", "/data}], env: [{name: PGDATA, value: /database", "{at: 2m, kill: db-0}"},
		"start scripts decide who leads":                  {"2", "failover: never", "/data", newClaim},
	} {
		t.Run(name, func(t *testing.T) {
			text := strings.NewReplacer("REPLICAS", c.replicas, ", OPTIONS", ", "+c.options, "IMAGE", "db:1", "PROBE", "", "DIR", c.dir, "STEPS", c.steps).Replace(lonely)
			s, err := scenarios.Parse("alone.yaml", []byte(text), fstest.MapFS{})
			require.NoError(t, err)
			rec := run(t, s, 1)
			empty := matching(rec, func(e *trace.Event) bool { return e.Kind == trace.KindInstance && e.Verb == trace.VerbBootstrap })
			require.Len(t, empty, 1)
			require.Equal(t, "database/db-0", empty[0].Actor)
			require.Len(t, rec.Failovers, 1)
			require.True(t, rec.Failovers[0].Recovered)
			require.Less(t, rec.Failovers[0].Recovery, 30*time.Second)
			require.NotEmpty(t, rec.Lost)
			require.Empty(t, matching(rec, func(e *trace.Event) bool {
				return e.Verb == trace.VerbHalt || e.Level == trace.Headline && e.Actor == "database-operator"
			}))
		})
	}
}

// A set whose members have all lost their data begins an empty database, also if it creates one pod after the other. Patroni does not: it remembers the cluster.
func TestAllDataIsGone(t *testing.T) {
	for name, c := range map[string]struct {
		replicas, image string
		starts          int
	}{
		"a database":                 {"3", "db:1", 1},
		"Patroni":                    {"3", "spilo-16:3.2", 0},
		"Patroni with one member":    {"1", "spilo-16:3.2", 0},
		"a database with one member": {"1", "db:1", 1},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := scenarios.Parse("gone.yaml", []byte(strings.NewReplacer("REPLICAS", c.replicas, ", OPTIONS", "", "IMAGE", c.image, "PROBE", "readinessProbe: {tcpSocket: {port: 80}}, ", "DIR", "/data",
				"STEPS", "{at: 2m, kubectl: delete pvc --all --wait=false}, {at: 2m, kubectl: delete pod --all}").Replace(lonely)), fstest.MapFS{})
			require.NoError(t, err)
			rec := run(t, s, 1)
			require.Len(t, matching(rec, func(e *trace.Event) bool { return e.Kind == trace.KindInstance && e.Verb == trace.VerbBootstrap }), c.starts)
			require.Len(t, rec.Failovers, 1)
			require.Equal(t, c.starts == 1, rec.Failovers[0].Recovered)
		})
	}
}
