package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/simtest/heavy"
)

// lonely is a database of one member whose data do not go with its pod.
func lonely(main, volume string) fstest.MapFS {
	text, _, _ := strings.Cut(strings.NewReplacer("REPLICAS", "1", "MAIN", main).Replace(keeping), "  volumeClaimTemplates")
	return fstest.MapFS{"m.yaml": {Data: []byte(text + "      volumes: [{name: data, " + volume + "}]\n")}}
}

// A database of one member that finds an empty directory starts over, and nobody notices; MongoDB as a replica set waits until someone begins it.
func TestLoneDatabaseBeginsAnew(t *testing.T) {
	heavy.Test(t)
	const onNode, inPod = "hostPath: {path: /mnt}", "emptyDir: {}"
	const volume = "persistentVolumeClaim: {claimName: files}}]\n---\n{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {storageClassName: old, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt}}}\n" +
		"---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files}, spec: {storageClassName: old, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}\n# ["
	for _, c := range []struct{ main, volume, verdict, because string }{
		{"image: 'redis:7', args: [--appendonly, 'yes']", volume, Lost, "its data is in /mnt on the node where it ran"},
		{"image: 'postgres:16', env: [{name: PGDATA, value: /data}]", onNode, Lost, " starts as a new, empty database"},
		{"image: 'mysql:8.4', args: [--datadir=/data], env: [{name: MYSQL_ROOT_PASSWORD, value: x}]", inPod, Lost, " starts as a new, empty database"},
		{"image: 'redis:7', args: [--appendonly, 'yes']", onNode, Lost, "its data is in /mnt on the node where it ran"},
		{"image: 'redis:7', args: [--appendonly, 'yes']", inPod, Lost, "its data was in the emptyDir data, which went with the pod"},
		{"image: 'mongo:7', args: [--dbpath, /data]", onNode, Lost, " starts as a new, empty database"},
		{"image: 'mongo:7', args: [--dbpath, /data, --replSet, rs]", inPod, No, "cannot serve until someone initialises it (rs.initiate())"},
	} {
		found := card(t, lonely(c.main, c.volume), "m.yaml", Options{Drills: []string{"drain"}})
		is := found.Results[1]
		require.Equal(t, c.verdict, is.Verdict, "%s: %s", c.main, is.Reason)
		require.Contains(t, is.Reason, c.because)
		require.NotContains(t, string(text(t, found, 1000)), "operator", "no manifest has one")
	}
}

// A probe that restarts a server while it starts is the reason why that never serves.
func TestProbeThatNeverLetsItStart(t *testing.T) {
	found := card(t, keepingOf("1", "image: 'postgres:16', livenessProbe: {exec: {command: [pg_isready]}, periodSeconds: 10}"), "m.yaml", Options{Drills: []string{"slow-start"}})
	require.Equal(t, No, found.Results[1].Verdict)
	require.Contains(t, found.Results[1].Reason, "its livenessProbe gives up during startup")
	for _, is := range found.Results[1].Stuck {
		require.NotContains(t, is.Object, "Service", "it knows less")
	}
}

// What keeps one pod from having others beside it depends on its program, and where that is not known nothing is said of it.
func TestWhyThereIsOneReplica(t *testing.T) {
	const separate = "there is one replica; more would be separate until "
	for _, c := range []struct{ main, what, yaml string }{
		{`image: "apache/kafka:3.9.0", env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}]`, "there is one replica", ""},
		{`image: "confluentinc/cp-kafka:7.8.0", env: [{name: KAFKA_PROCESS_ROLES, value: broker}, {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@controller:9093"}, {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092"}]`, "there is one replica, and each replica needs its own address in advertised.listeners", ""},
		{`image: "hashicorp/vault:1.20", args: [server], env: [{name: VAULT_LOCAL_CONFIG, value: 'storage "file" { path = "/vault/file" }'}]`, separate + "their storage is raft or Consul", ""},
		{`image: "nats:2.10", args: [-js], env: [{name: ADVERTISE, value: $(POD_NAME).db.default.svc}]`, separate + "you configure peer discovery", ""},
		{`image: "nats:2.10", args: [-js, --routes, "nats://db:6222"]`, "there is one replica", "replicas: 3    # then give each stream three replicas: a stream with one copy goes down with its member"},
		{`image: "rabbitmq:3.11", env: [{name: RABBITMQ_USE_LONGNAME, value: "true"}, {name: RABBITMQ_ERLANG_COOKIE, value: c}], lifecycle: {postStart: {exec: {command: [rabbitmqctl, join_cluster, rabbit@db-0.db]}}}`, "there is one replica", "replicas: 3    # with quorum queues: a classic queue lives on one member and goes down with it"},
		{`image: "rabbitmq:3.11", env: [{name: RABBITMQ_USE_LONGNAME, value: "true"}, {name: RABBITMQ_ERLANG_COOKIE, value: c}], lifecycle: {postStart: {exec: {command: [sh, -c, "rabbitmqctl join_cluster rabbit@db-0.db; rabbitmqctl set_policy all . '{\"ha-mode\": \"all\"}'"]}}}`, "there is one replica", "replicas: 3"},
	} {
		a := found(t, strings.NewReplacer("REPLICAS", "1", "MAIN", c.main).Replace(keeping), "one-replica")
		require.NotNil(t, a, c.main)
		require.Equal(t, c.what, a.What, c.main)
		require.Equal(t, c.yaml, a.YAML, c.main)
	}
}

// A set of one pod has no other that a rollout goes on to, or that takes something over.
func TestReasonsOfOnePod(t *testing.T) {
	one := func(main string) string {
		return strings.NewReplacer("REPLICAS", "1", "MAIN", main, "publishNotReadyAddresses: true, ", "").Replace(keeping)
	}
	require.NotContains(t, found(t, one(`image: "postgres:17"`), "no-readiness").Why, "next")
	require.NotContains(t, found(t, one(`image: "nats:2.10", args: [-js], ports: [{containerPort: 4222}], readinessProbe: {httpGet: {port: 8222, path: /}}`), "no-readiness").Why, "next")
	short := func(main string) *Advice {
		return found(t, strings.Replace(one(main), "      containers:", "      terminationGracePeriodSeconds: 10\n      containers:", 1), "grace-too-short")
	}
	require.NotContains(t, short(`image: "etcd:3.6"`).Why, "hands")
	require.Nil(t, short(`image: "hashicorp/vault:1.20", args: [server]`))
	require.Contains(t, found(t, one(`image: "apache/kafka:4.0.0", resources: {requests: {memory: 512Mi}}`), "memory-above-request").What, "1Gi through the default of KAFKA_HEAP_OPTS")
}
