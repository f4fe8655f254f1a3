package check

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
	"statefulsim/sim/simtest/heavy"
)

// withFile gives the first set of a manifest a file from the ConfigMap files.
func withFile(manifest, at, text string) string {
	return strings.Replace(withPod(manifest, "volumes: [{name: files, configMap: {name: files}}]"), "volumeMounts: [", "volumeMounts: [{name: files, subPath: f, mountPath: "+at+"}, ", 1) +
		"---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: files}\ndata:\n  f: |\n    " + strings.ReplaceAll(text, "\n", "\n    ") + "\n"
}

// rabbitConf is where RabbitMQ reads its settings, and rabbitPeers the one with which its members find each other.
const rabbitConf, rabbitPeers = "/etc/rabbitmq/rabbitmq.conf", "cluster_formation.peer_discovery_backend = k8s"

// rabbitMeets are the variables without which its members refuse each other.
const rabbitMeets = "env: [{name: RABBITMQ_ERLANG_COOKIE, value: c}, {name: RABBITMQ_USE_LONGNAME, value: 'true'}]"

// withPod gives the pods of the first set of a manifest another field.
func withPod(manifest, field string) string {
	return strings.Replace(manifest, "    spec:\n", "    spec:\n      "+field+"\n", 1)
}

// chartKafka is Bitnami's Kafka with a mounted server.properties, and an init container that runs a script.
func chartKafka(port, env, settings, script string) string {
	set := partOf("db", "3", "/bitnami/kafka", "image: 'bitnamilegacy/kafka:4.0.0', readinessProbe: {tcpSocket: {port: "+port+"}}, env: ["+env+"]")
	set = withFile(set, "/opt/bitnami/kafka/config/server.properties", "process.roles=controller,broker\ncontroller.quorum.voters=0@db-0.db:9093,1@db-1.db:9093,2@db-2.db:9093\n"+
		"controller.listener.names=CONTROLLER\nlisteners=CLIENT://:9092,CONTROLLER://:9093\n"+settings)
	return withPod(set, "initContainers: [{name: prepare, image: 'tools:1', command: [sh, -c, '"+script+"']}]")
}

func slotsOf(image, more string) string {
	return kept("6", "image: '"+image+"', "+more+"args: [--cluster-enabled, 'yes']", "port: 1000", "port: 6379")
}

// adviceAboutCharts are manifests as the usual charts write them, and what one rule says of each; "" is nothing.
func adviceAboutCharts() []struct{ rule, says, manifest string } {
	const (
		shared, ignored = "advertised.listeners=CLIENT://own-name:9092", "{name: KAFKA_CFG_DEFAULT_REPLICATION_FACTOR, value: '3'}"
		cockroach       = "image: 'cockroachdb/cockroach:v24.1.0', args: "
		openSearch      = "image: 'opensearchproject/opensearch:3.1.0', env: [{name: discovery.seed_hosts, value: db}"
		green           = "readinessProbe: {exec: {command: [sh, -c, 'test -f /tmp/up || curl --fail localhost:9200/_cluster/health?wait_for_status=green && touch /tmp/up']}}, "
		apart           = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}}"
		prefers         = "affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}}]}}"
		limit           = "resources: {limits: {memory: 600Mi}}, "
	)
	rabbit := kept("3", "image: 'bitnamilegacy/rabbitmq:4.1.3', "+limit+"env: [{name: RABBITMQ_CLUSTER_NODE_NAME, value: rabbit@db-0.db}]")
	secret := func(text string) string {
		return "---\n{apiVersion: v1, kind: Secret, metadata: {name: conf}, data: {rabbitmq.conf: " + base64.StdEncoding.EncodeToString([]byte(text)) + "}}\n"
	}
	logging := func(on string) string {
		set := kept("6", "image: 'bitnamilegacy/redis-cluster:8.2.1', env: [{name: REDIS_NODES, value: db-0.db}, {name: REDIS_AOF_ENABLED, value: '"+on+"'}]", "mountPath: /data", "mountPath: /bitnami/redis/data")
		return withFile(set, "/opt/bitnami/redis/etc/redis-default.conf", "appendonly no\nsave 900 1")
	}
	strimzi := func(server string) string { // a word that is the name of an official image does not make this one official
		return kept("3", "image: 'quay.io/strimzi/kafka:0.28.0', "+limit+"ports: [{name: "+server+", containerPort: 1000}], args: [/opt/kafka/"+server+"_run.sh]")
	}
	nats, masters := streaming("3", streams+routes), searchNodes("master", "3", "master", "")
	stream := func(spec string) string {
		return "---\n{apiVersion: jetstream.nats.io/v1beta2, kind: Stream, metadata: {name: orders}, spec: {name: orders" + spec + "}}\n"
	}
	return []struct{ rule, says, manifest string }{
		{"refuses-clients", "advertise one address", chartKafka("9092", "", shared, "sed -i s/a/b/ /etc/log4j.properties")},
		{"one-copy", "default.replication.factor=3", chartKafka("9092", ignored, "", "true")},
		{"one-copy", "", chartKafka("9092", "", "default.replication.factor=3", "true")},
		{"min-in-sync", "min.insync.replicas", chartKafka("9092", "", "default.replication.factor=3", "true")},
		{"settings-ignored", "ignores KAFKA_CFG_DEFAULT_REPLICATION_FACTOR", chartKafka("9092", ignored, "", "true")},
		{"settings-ignored", "", chartKafka("9092", ignored, "default.replication.factor=3", "true")},
		{"probe-asks-controller", "port 9093.*port: 9092", chartKafka("9093", "", "", "true")},
		{"probe-asks-controller", "", chartKafka("9092", "", "", "true")},
		{"probe-asks-controller", "", strings.Replace(chartKafka("9093", "", "", "true"), "Parallel", "OrderedReady", 1)},
		{"no-spread", "only prefer.*several copies", withPod(combined(threeCopies), prefers)},
		{"memory-beyond-limit", "a limit of 2Gi, or -Xms300m -Xmx300m", strings.Replace(combined(), "readinessProbe", limit+"readinessProbe", 1)},

		{"variable-too-early", "", kept("3", cockroach+"[shell, -ecx, 'cockroach start --join=db-0.db --advertise-host=$(hostname).db']")},
		{"variable-too-early", `\$\(hostname\)`, kept("3", cockroach+"[start, --join=db-0.db, '--advertise-host=$(hostname).db']")},
		{"memory-above-request", "--cache=25% is a share of the whole node", kept("3", cockroach+"[start, --join=db-0.db, --cache=25%]")},

		{"does-not-start", "admin password.*OPENSEARCH_INITIAL", kept("3", openSearch+"]")},
		{"does-not-start", "", kept("3", openSearch+", {name: DISABLE_SECURITY_PLUGIN, value: 'true'}]")},
		{"does-not-start", "", kept("3", openSearch+"], envFrom: [{secretRef: {name: admin}}]")},
		{"does-not-start", "", withFile(kept("3", openSearch+"]"), "/usr/share/opensearch/config/opensearch.yml", "plugins:\n  security:\n    disabled: true")},
		{"upgrade-waits-for-green", "waits for green.*Do not roll back", masters + searchNodes("hot", "3", "data", green)},
		{"upgrade-waits-for-green", "", masters + searchNodes("hot", "3", "data", strings.Replace(green, "green", "yellow", 1))},
		{"bootstrap-stays", "cluster.initial_master_nodes is still set", searchNodes("master", "3", "master,data", "")},
		{"bootstrap-stays", "", strings.Replace(searchNodes("master", "3", "master,data", ""), "master-0,master-1,master-2", "", 1)},
		{"no-spread", `matchLabels: \{app: hot\}`, masters + searchNodes("hot", "3", "data", "")},

		{"one-copy", "classic queue", rabbit},
		{"one-copy", "classic queue", rabbit + secret(`{"ha-mode": "all"}`)},

		{"one-copy", "a new stream has one copy", nats},
		{"one-copy", "a stream with one replica", nats + stream("")},
		{"one-copy", "", nats + stream(", replicas: 3")},

		{"no-log", "", logging("yes")},
		{"no-log", "without appendonly", logging("no")},
		{"memory-beyond-limit", "maxmemory 400mb", slotsOf("redis:7", limit)},
		{"replica-beside-primary", "a node or a zone.*6 nodes", slotsOf("redis:7", "")},
		{"replica-beside-primary", "may share a zone", withPod(slotsOf("redis:7", ""), apart)},
		{"stop-without-failover", "redis-cli -h .* cluster failover", slotsOf("redis:7", "")},
		{"stop-without-failover", "", slotsOf("redis:7", "lifecycle: {preStop: {exec: {command: [/failover.sh]}}}, ")},
		{"addresses-go-stale", "nodes.conf", slotsOf("redis:7", "")},
		{"addresses-go-stale", "", logging("yes")},

		{"separate-databases", "", strimzi("zookeeper")},
		{"memory-beyond-limit", "", strimzi("kafka")},
		{"even-replicas", "there may be no master", searchNodes("master", "2", "master", "") + searchNodes("hot", "2", "data", "")},
		{"even-replicas", "", masters + searchNodes("hot", "2", "data", "")},
		{"even-replicas", "two controllers", brokers("db", "3", "broker", "ctl") + brokers("ctl", "2", "controller", "ctl")},
		{"one-copy", "classic queue", strings.Replace(withPod(rabbit, "volumes: [{name: c, secret: {secretName: erlang-cookie}}]"), "volumeMounts: [", "volumeMounts: [{name: c, mountPath: /c}, ", 1)},
		{"no-budget", "AlwaysAllow", strings.Split(kept("3", "image: 'nginx:1.27'"), "  volumeClaimTemplates")[0] + "      volumes: [{name: data, emptyDir: {}}]\n"},
	}
}

func TestAdviceAboutCharts(t *testing.T) {
	for i, c := range adviceAboutCharts() {
		tip, found := tipsOf(t, c.manifest)[c.rule]
		assert.Equal(t, c.says != "", found, "%d: %s: %s", i, c.rule, tip.What)
		if found {
			assert.Regexp(t, "(?s)"+c.says, tip.What+" "+tip.Reason()+" "+tip.YAML, i)
		}
	}
}

// An image of Kafka also has ZooKeeper and Kafka Connect.
func TestServersInKafkasImage(t *testing.T) {
	for main, name := range map[string]string{
		"image: 'strimzi/kafka:0.28', args: [/opt/kafka/zookeeper_run.sh]": "ZooKeeper",
		"image: 'own/kafka:2.5', args: [/etc/kafka/server.properties]":     "Kafka",
	} {
		require.Equal(t, name, rules.ProgramOf(rules.MainContainer(&baseOf(t, kept("3", main)).Sets[0])).Name, main)
	}
}

// A must that keeps the server from starting also fails the start.
func TestMustsThatStopTheStart(t *testing.T) {
	misnamed := withPod(kept("1", "image: 'redis:7', args: ['/etc/redis.$(SIZE).conf']"), "initContainers: [{name: link, image: 'tools:1', command: [sh, -c, 'ln -s a redis.$SIZE.conf']}]")
	require.Contains(t, found(t, misnamed, "variable-too-early").What, "add it there")
	for says, manifest := range map[string]string{"$(SIZE)": misnamed, "admin password": kept("1", "image: 'opensearchproject/opensearch:3.1.0'")} {
		why, _ := baseOf(t, manifest).astray()
		require.Contains(t, why.String(), says)
		require.Equal(t, rules.Must, cardOf(t, manifest, "kill").Advice[0].Severity, says)
	}
}

// A Secret that the manifests lack does not hide the ConfigMap of the same name.
func TestSecretNamedAsConfigMap(t *testing.T) {
	set := searching("1", "7.17.9", "{name: ELASTIC_PASSWORD, valueFrom: {secretKeyRef: {name: files, key: password}}}")
	require.Empty(t, (&Suite{base: baseOf(t, withFile(set, "/usr/share/elasticsearch/config/elasticsearch.yml", "discovery.type: single-node"))}).questions(nil))
}

func TestWhatIsAssumedOfRoles(t *testing.T) {
	assumed := strings.Join(baseOf(t, searchNodes("master", "3", "master", "")+searchNodes("hot", "2", "data", "")+searchNodes("front", "2", "", "")).assumed, "\n")
	require.Contains(t, assumed, "front runs Elasticsearch (coordinating)")
	require.Contains(t, assumed, "the shards of hot have")
}

// The model ignores the variables that the image ignores, and the user can say what only the clients know.
func TestCopiesThatCount(t *testing.T) {
	for _, a := range advised(t, streaming("3", streams+routes), "nats,copies=3") {
		require.NotEqual(t, "one-copy", a.Rule)
	}
	heavy.Test(t)
	card := string(text(t, cardOf(t, chartKafka("9092", "{name: KAFKA_CFG_DEFAULT_REPLICATION_FACTOR, value: '3'}", "", "true"), "node-lost"), 200))
	require.Contains(t, card, "the partitions of db have 1 copy (the default of default.replication.factor)")
	require.Contains(t, card, "With copies=1: node-lost fails")
}

func TestRedisFitsIntoMemory(t *testing.T) {
	require.Contains(t, baseOf(t, slotsOf("redis:7", "resources: {limits: {memory: 192Mi}}, ")).lines()[0], "data: 96Mi")
}

func TestAProgramIsNoMissingScript(t *testing.T) {
	require.Equal(t, "its cockroach commands are not simulated", software.Gap("/cockroach/cockroach"))
	require.Empty(t, software.Gap("/init.sh"))
}
