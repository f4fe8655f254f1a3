package cluster

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// Software that has a model is not simulated as raft without a word, unless the scenario needs that.
func TestWarnOfStandIns(t *testing.T) {
	const scenario = `for: 1m
manifests:
  - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 3, serviceName: db, selector: {matchLabels: {app: db}},
     template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, MAIN}]}}}}
runs: {db: RUNS}
`
	const etcd = `image: "etcd:3.6", args: ["--initial-cluster=$(ALL)"]`
	for _, c := range []struct{ main, runs, cure string }{
		{etcd, "raft", "write db: etcd under runs"},
		{`image: "mariadb:11", args: [--wsrep-on=ON]`, "replicated", "write db: galera under runs"},
		{`image: "spilo:3", env: [{name: SCOPE, value: db}]`, "replicated", "write db: patroni under runs"},
		{`image: "spilo:3", env: [{name: SCOPE, value: db}]`, "{process: replicated, archive: backups/db}", ""},
		{etcd, "etcd", ""},
		{`image: "etcd:3.6", command: [sh, -c, "etcdutl snapshot restore /f; etcd --initial-cluster=$ALL"]`, "raft", ""},
		{`image: "etcd:3.6"`, "raft", ""},
		{`image: "consul:1.20", args: [agent, -server]`, "raft", ""},
		{`image: "postgres:17", env: [{name: POSTGRES_PASSWORD, value: x}]`, "replicated", ""},
	} {
		s, err := scenarios.Parse("s.yaml", []byte(strings.NewReplacer("MAIN", c.main, "RUNS", c.runs).Replace(scenario)), fstest.MapFS{})
		require.NoError(t, err, c)
		cure := ""
		for _, w := range warnOfStandIns(s) {
			cure += w.Cure
		}
		require.Equal(t, c.cure, cure, c)
	}
}
