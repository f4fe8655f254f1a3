package world

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// A Service can lead to pods that have the labels of a database by mistake. Nothing in them takes its writes.
func TestStrangersBehindAService(t *testing.T) {
	const deployment = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: other}, spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: other, image: 'other:1'$with}]}}}}"
	for _, c := range []struct {
		name, other, process, target string
		refuses                      string // why the other pod does not serve; "" if it does
		routed                       bool   // whether connections go there at all
	}{
		{"a Job", "{apiVersion: batch/v1, kind: Job, metadata: {name: other}, spec: {template: {metadata: {labels: {app: db}}, spec: {restartPolicy: Never, containers: [{name: other, image: 'db:1', command: [configure]}]}}}}",
			"replicated", "5432", "nothing in it listens on port 5432", true},
		{"an exporter that names no port", deployment, "replicated", "5432", "nothing in it listens on port 5432", true},
		{"an exporter with another port", strings.Replace(deployment, "$with", ", ports: [{containerPort: 9187}]", 1), "replicated", "5432", "nothing in it listens on port 5432", true},
		{"an exporter without the port of that name", deployment, "replicated", "sql", "", false},
		{"a proxy on the same port", strings.Replace(deployment, "$with", ", ports: [{containerPort: 5432}]", 1), "replicated", "5432", "it does not run the database", true},
		{"an agent of the same program", strings.NewReplacer("$with", ", ports: [{containerPort: 5432}]", "other:1", "db:2").Replace(deployment), "replicated", "5432", "", true},
		{"an exporter beside a plain server", deployment, "plain", "5432", "nothing in it listens on port 5432", true},
		{"a second server", strings.Replace(deployment, "$with", ", ports: [{containerPort: 5432}]", 1), "plain", "5432", "", true},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := scenarios.Parse("strangers.yaml", []byte(`for: 3m
latencies: {jobRun: 10m}
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 5432, targetPort: `+c.target+`}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}},
   spec: {containers: [{name: db, image: 'db:1', ports: [{name: sql, containerPort: 5432}]}]}}}}
- `+strings.Replace(c.other, "$with", "", 1)+`
runs: {db: `+c.process+`}
clients: [{name: a, writes: db, from: 1m, timeout: 100ms}, {name: b, writes: db, from: 1m}, {name: c, writes: db, from: 1m}, {name: d, writes: db, from: 1m}, {name: e, writes: db, from: 1m}]
`), fstest.MapFS{})
			require.NoError(t, err)
			rec := run(t, s, 1)
			elsewhere := matching(rec, func(e *trace.Event) bool {
				ack, is := e.Data.(trace.Ack)
				return is && ack.Pod != "db-0"
			})
			require.Equal(t, c.refuses == "" && c.routed, len(elsewhere) > 0, "writes that other pods acknowledge")
			turned := matching(rec, func(e *trace.Event) bool { return e.Verb == trace.VerbRefuse && e.Kind == "Pod" })
			require.Equal(t, c.refuses != "", len(turned) == 1, "the trace says once that the pod refuses clients")
			if c.refuses != "" {
				require.Contains(t, turned[0].Detail, c.refuses)
			}
			require.Positive(t, rec.Clients[0].Acknowledged)
		})
	}
}
