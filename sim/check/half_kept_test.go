package check

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/simtest/heavy"
)

// halfKept is a server with a disk that is mounted at DISK, and an emptyDir at SCRATCH.
const halfKept = `apiVersion: v1
kind: Service
metadata: {name: zoo}
spec: {selector: {app: zoo}, ports: [{port: 2181}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: disk}
spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zoo}
spec:
  selector: {matchLabels: {app: zoo}}
  template:
    metadata: {labels: {app: zoo}}
    spec:
      containers: [{name: zoo, CONTAINER, volumeMounts: [{name: disk, mountPath: DISK}, {name: scratch, mountPath: SCRATCH}]}]
      volumes: [{name: disk, persistentVolumeClaim: {claimName: disk}}, {name: scratch, emptyDir: {}}]
`

// A disk that is mounted elsewhere does not keep what the server writes into an emptyDir.
func TestDataInEmptyDirBesideDisk(t *testing.T) {
	for _, c := range []struct{ container, disk, scratch, lost string }{
		{`image: "bitnamilegacy/zookeeper:3.8"`, "/etc/zookeeper", "/bitnami/zookeeper", "mountPath: /bitnami/zookeeper, subPath: data"},
		{`image: "bitnamilegacy/zookeeper:3.8"`, "/bitnami/zookeeper", "/tmp", ""},
		{`image: "postgres:17"`, "/backup", "/var/lib/postgresql/data", "mountPath: /var/lib/postgresql/data, subPath: data"},
		{`image: "postgres:17", env: [{name: PGDATA, value: /disk/pg}]`, "/disk", "/var/lib/postgresql/data", ""},
	} {
		manifest := strings.NewReplacer("CONTAINER", c.container, "DISK", c.disk, "SCRATCH", c.scratch).Replace(halfKept)
		a := found(t, manifest, "no-data-volume")
		require.Equal(t, c.lost != "", a != nil, c)
		base := baseOf(t, manifest)
		require.Equal(t, c.lost == "", base.Outlives(&base.Sets[0]), c)
		if a != nil {
			require.Contains(t, a.YAML, "{name: disk, "+c.lost)
			require.Nil(t, found(t, manifest, "volume-of-root"), "nothing is written there")
		}
	}
}

// One server of ZooKeeper looks for nobody, whatever name it is given. Several do.
func TestOneServerLooksForNobody(t *testing.T) {
	alone := strings.NewReplacer("CONTAINER", `image: "zookeeper:3.9", env: [{name: ZOO_SERVERS, value: "server.1=zoo-0.zoo.else.svc.cluster.local:2888:3888;2181"}]`, "DISK", "/data", "SCRATCH", "/tmp").Replace(halfKept)
	require.Nil(t, found(t, alone, "peers-unknown"))
	two := strings.Replace(alone, ";2181", ";2181 server.2=zoo-1.zoo.else.svc.cluster.local:2888:3888;2181", 1)
	require.NotNil(t, found(t, two, "peers-unknown"))
}

// Nobody deletes the old revisions of etcd unless it is configured to do so, or its clients do that as the API server does.
func TestOldRevisions(t *testing.T) {
	for _, c := range []struct {
		more string
		told bool
	}{
		{"", true}, {", env: [{name: ETCD_AUTO_COMPACTION_RETENTION, value: '1'}]", false}, {", envFrom: [{configMapRef: {name: elsewhere}}]", false},
	} {
		manifest := strings.NewReplacer("CONTAINER", `image: "quay.io/coreos/etcd:v3.5.17", args: [etcd, --data-dir=/data]`+c.more, "DISK", "/data", "SCRATCH", "/tmp").Replace(halfKept)
		a := found(t, manifest, "never-purged")
		require.Equal(t, c.told, a != nil, c.more)
		if c.told {
			require.Contains(t, a.YAML, "ETCD_AUTO_COMPACTION_RETENTION")
		}
	}
}

// What a trial assumes is no more known than before: the settings in a ConfigMap that nobody has may be of any kind, with a budget and without one.
func TestTrialKnowsNoMore(t *testing.T) {
	manifest := strings.NewReplacer("REPLICAS", "3", "MAIN", `image: "quay.io/coreos/etcd:v3.4.1", command: [/bin/sh, /opt/start.sh]`,
		"volumeMounts: [", "volumeMounts: [{name: scripts, mountPath: /opt}, ", "      containers:", "      volumes: [{name: scripts, configMap: {name: scripts}}]\n      containers:").Replace(keeping)
	is := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"drain"}})
	require.True(t, slices.ContainsFunc(is.Advice, func(a Advice) bool { return a.Rule == "no-budget" }))
}

// A server of NATS whose streams have copies elsewhere is not restarted because it waits for those. That it has streams shows in its disk, if nobody has its configuration.
func TestServersThatWaitForStreams(t *testing.T) {
	nats := strings.NewReplacer("REPLICAS", "3", "MAIN", "image: 'nats:2.12', args: [-c, /etc/nats/nats.conf], ports: [{containerPort: 8222}], livenessProbe: {httpGet: {path: /healthz, port: 8222}, periodSeconds: 20}",
		"volumeMounts: [", "volumeMounts: [{name: conf, mountPath: /etc/nats}, ", "      containers:", "      volumes: [{name: conf, secret: {secretName: conf}}]\n      containers:").Replace(keeping)
	a := found(t, nats, "liveness-needs-quorum")
	require.Contains(t, a.YAML, "path: /healthz?js-enabled-only=true")
	require.Contains(t, a.YAML, "periodSeconds: 20")
	require.Contains(t, a.YAML, "startupProbe")
	require.Nil(t, found(t, nats, "liveness-kills-start"))
	relay, _, _ := strings.Cut(strings.Replace(nats, ", {name: data, mountPath: /data}", "", 1), "  volumeClaimTemplates")
	require.Nil(t, found(t, relay, "liveness-needs-quorum"))
	require.Nil(t, found(t, relay, "no-data-volume"))
}

// Vaults that all come back without a disk have lost everything, and are not only sealed.
func TestVaultsWithoutDisks(t *testing.T) {
	heavy.Test(t)
	vaults := strings.NewReplacer("REPLICAS", "3", "MAIN", "image: 'hashicorp/vault:1.20', args: [server], env: [{name: VAULT_LOCAL_CONFIG, value: 'storage \"raft\" {path = \"/data\" retry_join {}}'}]",
		"      containers:", "      volumes: [{name: data, emptyDir: {}}]\n      containers:").Replace(keeping)
	vaults, _, _ = strings.Cut(vaults, "  volumeClaimTemplates")
	is := card(t, fstest.MapFS{"m.yaml": {Data: []byte(vaults)}}, "m.yaml", Options{Drills: []string{"all-deleted", "all-killed"}})
	for _, r := range is.Results {
		require.Equal(t, r.Drill != "start", r.Verdict == No, r.Reason)
		require.Equal(t, r.Drill == "all-deleted", strings.Contains(r.Reason, "all members come back empty: its data was in the emptyDir"), r.Reason)
	}
	is.order()
	require.Equal(t, "no-data-volume", is.Advice[0].Rule, "before what is only sealed")
}

// The image of Nacos gives Java 1 GB unless it is told otherwise.
func TestHeapOfNacos(t *testing.T) {
	for env, by := range map[string]string{"": "1Gi of memory through the default of JVM_XMX", ", env: [{name: JVM_XMX, value: 2g}]": "2Gi of memory through JVM_XMX", ", env: [{name: JVM_XMX, value: 512m}]": ""} {
		a := found(t, strings.NewReplacer("REPLICAS", "1", "MAIN", "image: 'nacos/nacos-server:v2.2.0', resources: {limits: {memory: 1Gi}}"+env).Replace(keeping), "memory-beyond-limit")
		require.Equal(t, by != "", a != nil, env)
		if a != nil {
			require.Contains(t, a.What, by)
		}
	}
}

// Classes are known by what stands in their names.
func TestClassesOfNodes(t *testing.T) {
	for class, stays := range map[string]bool{"local-storage-db": true, "openebs-hostpath": true, "gp3": false, "local": true, "longhorn-local": false} {
		manifest := strings.NewReplacer("REPLICAS", "1", "MAIN", "image: 'postgres:17'", "accessModes", "storageClassName: "+class+", accessModes").Replace(keeping)
		base := baseOf(t, manifest)
		require.Equal(t, stays, base.OnMachines(&base.Sets[0]), class)
	}
}

// The log of ZooKeeper belongs on the disk of its data. Before it moves there, the server writes down what is only in the log.
func TestLogInEmptyDir(t *testing.T) {
	a := found(t, strings.NewReplacer("CONTAINER", `image: "zookeeper:3.9"`, "DISK", "/data", "SCRATCH", "/datalog").Replace(halfKept), "data-hidden")
	require.Contains(t, a.YAML, "{name: disk, mountPath: /datalog, subPath: log}")
	require.Contains(t, a.Why, "first restart its container")
}

// Since 4.0 Kafka has no ZooKeeper, and latest is newer than that.
func TestKafkaWithoutZooKeeper(t *testing.T) {
	const required = `{name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://:9092"}, {name: CLUSTER_ID, value: a}`
	for image, ends := range map[string]bool{"bitnami/kafka:latest": true, "bitnamilegacy/kafka:3.9": false, "apache/kafka:4.1.0": true, "confluentinc/cp-kafka:7.9.0": false, "confluentinc/cp-kafka": true, "wurstmeister/kafka:latest": false} {
		variable := "KAFKA_ZOOKEEPER_CONNECT"
		if strings.Contains(image, "bitnami") {
			variable = "KAFKA_CFG_ZOOKEEPER_CONNECT"
		}
		manifest := strings.NewReplacer("CONTAINER", `image: "`+image+`", env: [{name: `+variable+`, value: "zk:2181"}, `+required+`]`, "DISK", "/var/lib/kafka/data", "SCRATCH", "/tmp").Replace(halfKept)
		a := found(t, manifest, "does-not-start")
		require.Equal(t, ends, a != nil, image)
		if ends {
			require.Contains(t, a.What, "Kafka 4.0 dropped ZooKeeper")
			require.Nil(t, found(t, strings.Replace(manifest, "env: [", "env: [{name: "+strings.Replace(variable, "ZOOKEEPER_CONNECT", "PROCESS_ROLES", 1)+", value: broker}, ", 1), "does-not-start"), image)
		}
	}
}
