package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
)

// Nobody is told that nothing is lost where nothing is known of what runs, and its data may go with the pod.
func TestUnknownServerInAnEmptyDir(t *testing.T) {
	manifest := storedIn("CONTAINER", `image: "example.com/own:1"`, "POD", "volumes: [{name: data, emptyDir: {}}]")
	base, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(manifest[:strings.Index(manifest, "  volumeClaimTemplates")])}}, "check", []string{"m.yaml"}, Options{})
	require.NoError(t, err)
	s := &base.Sets[0]
	require.Equal(t, "data", base.Scratch(s))
	require.True(t, base.Unwritten(s))
}

// A Service can ask for one pod by its name, and the set is known by that.
func TestServiceForOnePod(t *testing.T) {
	const to = "---\napiVersion: v1\nkind: Service\nmetadata: {name: first}\nspec: {selector: {statefulset.kubernetes.io/pod-name: POD}, ports: [{port: 3306}]}\n"
	manifest := strings.Replace(storedIn("CONTAINER", `image: "mysql:8"`), "spec:\n", "spec:\n  replicas: 2\n", 1)
	for pod, verb := range map[string]string{"db-0": "writes", "db-1": "reads", "db-2": ""} {
		base, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(manifest + strings.Replace(to, "POD", pod, 1))}}, "check", []string{"m.yaml"}, Options{Runs: []string{"db=replicated"}})
		require.NoError(t, err)
		found := ""
		for _, c := range base.clients {
			if c.name == "first" {
				found = map[bool]string{true: "writes", false: "reads"}[c.writes]
			}
		}
		require.Equal(t, verb, found, pod)
	}
}

// Another question does not leave a server less time to start.
func TestAsLongAsBefore(t *testing.T) {
	const member = `image: "quay.io/coreos/etcd:v3.5.17", ports: [{containerPort: 2379}], args: [etcd, --initial-cluster=$(ALL), "--listen-client-urls=http://0.0.0.0:2379"], livenessProbe: {initialDelaySeconds: 60, periodSeconds: 15, failureThreshold: 8, httpGet: {path: /health, port: 2379}}`
	a := found(t, strings.Replace(asking, "CONTAINER", member, 1), "liveness-needs-quorum")
	require.Equal(t, rules.Should, a.Severity)
	for _, setting := range []string{"path: /livez", "initialDelaySeconds: 60", "periodSeconds: 15", "failureThreshold: 8"} {
		require.Contains(t, a.YAML, setting)
	}
}

// A file that a ConfigMap mounts says where the data is.
func TestDirectoryInAMountedFile(t *testing.T) {
	const conf = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: conf}\ndata: {nats.conf: \"jetstream { store_dir: DIR }\"}\n"
	manifest := storedIn("CONTAINER", `image: "nats:2.10", args: [-c, /etc/nats/nats.conf]`, "POD", "volumes: [{name: conf, configMap: {name: conf}}]")
	manifest = strings.Replace(manifest, "volumeMounts: [", "volumeMounts: [{name: conf, mountPath: /etc/nats}, ", 1)
	for dir, hidden := range map[string]bool{"/data": false, "/tmp/streams": true} {
		require.Equal(t, hidden, found(t, manifest+strings.Replace(conf, "DIR", dir, 1), "data-hidden") != nil, dir)
	}
}

// In a probe the kubelet writes nothing in place of a variable that comes from a Secret.
func TestVariablesOfProbes(t *testing.T) {
	const server = `image: "postgres:17", env: [{name: PGUSER, valueFrom: {secretKeyRef: {name: a, key: b}}}, {name: PGDATABASE, value: shop}], readinessProbe: {exec: {command: [sh, -c, "pg_isready -U $(PGUSER) -d $(PGDATABASE)"]}}`
	a := found(t, strings.Replace(asking, "CONTAINER", server, 1), "command-words")
	require.Contains(t, a.What, "gets an empty string instead of $(PGUSER)")
	require.Contains(t, a.YAML, `command: [sh, -c, "pg_isready -U $PGUSER -d $(PGDATABASE)"]`)
	require.Nil(t, found(t, strings.Replace(asking, "CONTAINER", strings.Replace(server, "$(PGUSER)", "$PGUSER", 1), 1), "command-words"))
}

// A role that a template gives is no sign of an operator that gives it to others.
func TestFixedRoles(t *testing.T) {
	const of = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: pg-ROLE}\nspec: {serviceName: pg, selector: {matchLabels: {app: pg, role: ROLE}}, template: {metadata: {labels: {app: pg, role: ROLE}}, spec: {containers: [{name: pg, image: 'postgres:17'}]}}}\n---\n"
	const service = "apiVersion: v1\nkind: Service\nmetadata: {name: pg-primary}\nspec: {selector: {app: pg, role: primary}, ports: [{port: 5432}]}\n"
	movable := strings.Replace(of, "matchLabels: {app: pg, role: ROLE}", "matchLabels: {app: pg}", 1)
	for _, c := range []struct{ manifest, wants string }{
		{strings.ReplaceAll(of, "ROLE", "replica") + strings.ReplaceAll(of, "ROLE", "primary") + service, ""},
		{strings.ReplaceAll(of, "ROLE", "replica") + service, ""},      // a pod with another role would leave its set
		{strings.ReplaceAll(movable, "ROLE", "replica") + service, ""}, // nothing labels a pod
		{strings.ReplaceAll(movable, "ROLE", "replica") + service + mayLabelPods, "pg-primary"},
	} {
		base, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(c.manifest)}}, "check", []string{"m.yaml"}, Options{})
		require.NoError(t, err)
		require.Equal(t, c.wants, base.WantsPrimary(&base.Sets[0]))
	}
}

// Nodes still have the old names of well-known labels.
func TestOldNameOfAZone(t *testing.T) {
	manifest := storedIn("CONTAINER", `image: "etcd:3.6"`, "POD", "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: KEY, labelSelector: {matchLabels: {app: db}}}]}}")
	manifest = strings.Replace(manifest, "spec:\n", "spec:\n  replicas: 3\n", 1)
	for key, spread := range map[string]bool{"failure-domain.beta.kubernetes.io/zone": true, "example.com/rack": false} {
		require.Equal(t, spread, found(t, strings.Replace(manifest, "KEY", key, 1), "no-spread") == nil, key)
	}
}

// What stands behind the script of sh -c is read by nobody.
func TestWordsBehindAScript(t *testing.T) {
	const server = `image: "redis:7", command: [sh, -c, "redis-server --requirepass $PASSWORD"], args: [--appendonly, "yes"]`
	a := found(t, strings.Replace(storedIn("CONTAINER", server), "spec:\n", "spec:\n  replicas: 1\n", 1), "no-log")
	require.NotNil(t, a)
	require.Empty(t, a.YAML)
	require.Nil(t, found(t, storedIn("CONTAINER", strings.NewReplacer("$PASSWORD", `x \"$@\"`, "[--append", "[sh, --append").Replace(server)), "no-log"))
}

// The log of ZooKeeper in an emptyDir goes with the pod, also with one that ends in order.
func TestLogInAnEmptyDir(t *testing.T) {
	manifest := strings.Replace(storedIn("CONTAINER", `image: "zookeeper:3.9"`, "POD", "volumes: [{name: log, emptyDir: {}}]"), "volumeMounts: [", "volumeMounts: [{name: log, mountPath: /datalog}, ", 1)
	require.Contains(t, found(t, manifest, "data-hidden").What, "/datalog, is in an emptyDir")
	base, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "check", []string{"m.yaml"}, Options{})
	require.NoError(t, err)
	require.Equal(t, software.Loses, base.Outcome(&base.Sets[0], software.Stopped, []int{0}).Ends)
	require.NotEqual(t, software.Loses, base.Outcome(&base.Sets[0], software.Killed, []int{0}).Ends)
}

// A Service with an address of its own forwards only the ports that it has.
func TestPortOfAController(t *testing.T) {
	const kafka = `image: "apache/kafka:3.9.0", ports: [{containerPort: 9092}], env: [{name: KAFKA_PROCESS_ROLES, value: "broker,controller"}, {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@kafka:9093"}]`
	for ports, closed := range map[string]bool{"{port: 9092}": true, "{name: a, port: 9092}, {name: b, port: 9093}": false} {
		service := "---\napiVersion: v1\nkind: Service\nmetadata: {name: kafka}\nspec: {selector: {app: db}, ports: [" + ports + "]}\n"
		a := found(t, strings.Replace(strings.Replace(asking, "replicas: 3", "replicas: 1", 1), "CONTAINER", kafka, 1)+service, "does-not-start")
		require.Equal(t, closed, a != nil, ports)
	}
}
