package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
)

// A server ends if it is given an option that it does not have. One that any version has is none of these.
func TestUnknownOptions(t *testing.T) {
	for _, c := range []struct{ main, says, args string }{
		{`image: "nats:2.11", args: [--jetstream, --store_dir=/data, --max_payload=1048576, -m, "8222"]`, "nats-server does not know --max_payload", `args: [--jetstream, --store_dir=/data, -m, "8222"]`},
		{`image: "nats:2.11", args: [-js, -sd, /data, -DV, --port, "-1"]`, "", ""},
		{`image: "nats:2.11", command: [nats-server, "--name one", --js]`, `does not accept "--name one" as a single argument`, "command: [nats-server, --name, one, --js]"},
		{`image: "redis:7", args: [--appendonly=yes, --save, ""]`, `redis-server does not accept "--appendonly=yes" as a single argument`, `args: [--appendonly, "yes", --save, ""]`},
		{`image: "redis:7", args: ["--appendonly yes", --slaveof, "no", one, --replicaof, db-0.db, "6379"]`, "", ""},
		{`image: "redis:8", args: [--max-memory, 100mb, --search-workers, "2"]`, "redis-server does not know --max-memory", `args: [--search-workers, "2"]`},
		{`image: "redis:7", command: [sh, -c, exec redis-server /conf/redis.conf --maxmemry 100mb]`, "redis-server does not know --maxmemry", ""},
		{`image: "mongo:7", args: [--replSetName, rs0, --bindIpAll]`, "mongod does not know --bindIpAll", "args: [--replSetName, rs0]"},
		{`image: "mongo:7", command: [mongod, "--replSet rs0", --bind_ip_all, --tlsMode, requireTLS]`, `"--replSet rs0"`, "command: [mongod, --replSet, rs0, --bind_ip_all, --tlsMode, requireTLS]"},
		{`image: "postgres:17", args: [-c, max_connections=200, -c, wal_keep_segments=8]`, "postgres does not know wal_keep_segments", "args: [-c, max_connections=200]"},
		{`image: "postgres:12", args: [-c, wal_keep_segments=8, -c, my.own=1, --work-mem=8MB]`, "", ""},
		{`image: "postgres:17", args: ["-c max_connections=200"]`, `"-c max_connections=200" as a single argument`, "args: [-c, max_connections=200]"},
		{`image: "quay.io/coreos/etcd:v3.5.9", command: [etcd, --name=$(POD), --quota-bytes=1, --experimental-new=1]`, "etcd does not know --quota-bytes", `command: [etcd, "--name=$(POD)", --experimental-new=1]`},
		{`image: "example.com/redis:7", args: [--cache-for, us]`, "", ""},
	} {
		a := found(t, memberOf("1", c.main), "does-not-start")
		if c.says == "" {
			require.True(t, a == nil || !strings.Contains(a.What, "does not"), c.main)
			continue
		}
		require.NotNil(t, a, c.main)
		require.Contains(t, a.What, c.says)
		require.Contains(t, a.YAML, c.args)
	}
}

// Images that make settings of variables get some that are none.
func TestVariablesThatAreNoSettings(t *testing.T) {
	for main, says := range map[string]string{
		`image: "neo4j:5.17", env: [{name: NEO4J_PASSWORD, value: x}, {name: NEO4J_AUTH, value: neo4j/x}, {name: NEO4J_dbms_memory_pagecache_size, value: 1G}]`:                "none for NEO4J_PASSWORD:",
		`image: "neo4j:5.17", env: [{name: NEO4J_PASSWORD, value: x}, {name: NEO4J_server_config_strict__validation_enabled, value: "false"}]`:                                 "",
		`image: "neo4j:4.4", env: [{name: NEO4J_PASSWORD, value: x}]`:                                                                                                          "",
		`image: "elasticsearch:8.12.0", env: [{name: discovery.type, value: single-node}, {name: xpack.security.enabled, value: "false"}, {name: node.master, value: "true"}]`: "has no node.master",
		`image: "elasticsearch:7.17.0", env: [{name: discovery.type, value: single-node}, {name: node.master, value: "true"}]`:                                                 "",
	} {
		a := found(t, memberOf("1", main), "does-not-start")
		require.Equal(t, says != "", a != nil, main)
		if a != nil {
			require.Contains(t, a.What, says)
		}
	}
	linked := memberOf("1", `image: "neo4j:5.17"`) + "---\n" + serviceOf("neo4j", "selector: {app: db}, ports: [{port: 7687}]") + "\n"
	require.Contains(t, found(t, linked, "does-not-start").YAML, "enableServiceLinks: false")
}

// No member of Cassandra takes the address of a Service for its own, so nobody begins.
func TestSeedThatIsAService(t *testing.T) {
	const main = `image: "cassandra:4.1", env: [{name: CASSANDRA_SEEDS, value: cql}]`
	ring := func(replicas, ip string) string {
		return memberOf(replicas, main) + "---\n" + serviceOf("cql", ip+"selector: {app: db}, ports: [{port: 9042}]") + "\n"
	}
	require.Contains(t, found(t, ring("1", ""), "does-not-start").YAML, `{name: CASSANDRA_SEEDS, value: ""}`)
	require.Empty(t, found(t, ring("1", ""), "one-replica").YAML)
	require.Contains(t, found(t, ring("3", ""), "does-not-start").What, "db-0.NAME as the seed")
	require.Nil(t, found(t, ring("1", "clusterIP: None, "), "does-not-start"))
}

// What a probe does without its password depends on its program, and one piece of YAML says all of it.
func TestProbeWithoutItsPassword(t *testing.T) {
	const env = `env: [{name: SECRET_PASSWORD, valueFrom: {secretKeyRef: {name: s, key: k}}}], readinessProbe: {exec: {command: `
	manifest := memberOf("1", `image: "neo4j:5.17", `+env+`[cypher-shell, -u, neo4j, -p, $(SECRET_PASSWORD), RETURN 1]}}`)
	a := found(t, manifest, "command-words")
	require.Equal(t, rules.Must, a.Severity)
	require.Contains(t, a.YAML, `exec: {command: [sh, -c, "cypher-shell -u neo4j -p \"$SECRET_PASSWORD\" \"RETURN 1\""]}`)
	require.Contains(t, a.YAML, "timeoutSeconds: 10")
	require.Nil(t, found(t, manifest, "probe-too-quick"))
	require.Equal(t, No, cardOf(t, manifest, "kill").Results[0].Verdict)

	manifest = strings.Replace(memberOf("1", `image: "redis:7", args: [--appendonly, "yes"], `+env+`[redis-cli, -a, $(SECRET_PASSWORD), ping]}}`), "port: 1000", "port: 6379", 1)
	require.Nil(t, found(t, manifest, "command-words"), "the whole probe is written anew")
	require.Contains(t, found(t, manifest, "no-readiness").YAML, "grep -q PONG")
}

// A set that does not start is none that is survived, and the drills are those of the others.
func TestOneOfTwoStarts(t *testing.T) {
	other := strings.NewReplacer("name: db", "name: two", "app: db", "app: two", "serviceName: db", "serviceName: two").Replace(memberOf("1", `image: "nats:2.11", args: [--js, --max_payload=1]`))
	c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(memberOf("1", `image: "postgres:17"`) + "---\n" + other)}}, "m.yaml", Options{Drills: []string{"kill"}})
	require.Equal(t, No, c.Results[0].Verdict)
	require.Regexp(t, "failed: .*start", c.Verdict)
	require.Len(t, c.Results, 2)
	require.Contains(t, c.Results[1].Target, "db")
	for _, a := range c.Advice {
		if a.Rule == "does-not-start" {
			require.Contains(t, a.Proof, "passes (start)")
		}
	}
}

// Another unit of a CPU hides nothing, and makes no larger cluster.
func TestMoreThanAnyMachine(t *testing.T) {
	const deployment = "---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'web:1', resources: {requests: {cpu: 500Mi}, limits: {cpu: 1Gi}}}]}}}}\n"
	c := cardOf(t, memberOf("1", `image: "postgres:17"`)+deployment, "kill")
	require.Contains(t, strings.Join(c.Assumed, "\n"), "with 4 CPUs")
	require.Equal(t, Yes, c.Results[0].Verdict)
	a := found(t, memberOf("1", `image: "postgres:17"`)+deployment, "cpu-unit")
	require.Equal(t, "Deployment web", a.Object)
	require.Contains(t, a.YAML, `requests: {cpu: 500m}`)
	require.Contains(t, a.YAML, `limits: {cpu: "1"}`)
}

// Connections to a second server with the same labels do not fail.
func TestSecondServerBehindAService(t *testing.T) {
	const deployment = "---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: other}, spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: r, image: 'redis:7'}]}}}}\n"
	base := baseOf(t, strings.Replace(memberOf("1", `image: "redis:7", ports: [{containerPort: 6379}]`), "port: 1000", "port: 6379", 1)+deployment)
	require.Contains(t, base.warnings[0].What, "connections that go there reach another server")
}

// Who is given a password for root keeps the data where its image has them, whoever built that.
func TestVolumeBesideAnUnknownImage(t *testing.T) {
	for at, says := range map[string]bool{"/var/lib/mariadb": true, "/var/lib/mysql": false, "/bitnami/mariadb": false} {
		deployment := "---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: sql}, spec: {selector: {matchLabels: {app: sql}}, template: {metadata: {labels: {app: sql}}, spec: {volumes: [{name: files, persistentVolumeClaim: {claimName: files}}], containers: [{name: sql, image: 'example.com/users:1', env: [{name: MARIADB_ROOT_PASSWORD, value: x}], volumeMounts: [{name: files, mountPath: " + at + "}]}]}}}}\n"
		a := found(t, memberOf("1", `image: "postgres:17"`)+deployment, "data-beside")
		require.Equal(t, says, a != nil, at)
	}
}
