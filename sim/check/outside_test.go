package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
	"statefulsim/sim/view/inventory"
)

// queue is a KIND with one container, and VOLUMES.
const queue = `---
apiVersion: apps/v1
kind: KIND
metadata: {name: queue}
spec:
  selector: {matchLabels: {app: queue}}
  template:
    metadata: {labels: {app: queue}}
    spec: {containers: [{name: main, MAIN}], volumes: [VOLUMES]}
`

// The card says of each database outside the sets where its data is if they do not last.
func TestDataOutsideTheSets(t *testing.T) {
	const inContainer = "which is in the container"
	for _, c := range []struct{ kind, main, volumes, severity, what, yaml string }{
		{"Deployment", "image: 'confluentinc/cp-kafka:7.5.3'", "", rules.Must, "/var/lib/kafka/data, " + inContainer, "{name: data, mountPath: /var/lib/kafka/data, subPath: data}"},
		{"Deployment", "image: 'confluentinc/cp-zookeeper:7.5.3'", "", rules.Should, inContainer, "mountPath: /var/lib/zookeeper/log"},
		{"Deployment", "image: 'postgres:16'", "", rules.Must, "/var/lib/postgresql/data, " + inContainer, "persistentVolumeClaim: {claimName: queue-data}"},
		{"Deployment", "image: 'postgres:16', volumeMounts: [{name: files, mountPath: /var/lib/postgresql}]", "{name: files, emptyDir: {}}", rules.Must, "/var/lib/postgresql/data, " + inContainer, "PGDATA"},
		{"Deployment", "image: 'mysql:8.4', volumeMounts: [{name: files, mountPath: /var/lib/mysql}]", "{name: files, emptyDir: {}}", rules.Must, "in the volume files, an emptyDir", "emptyDir: null"},
		{"Deployment", "image: 'mysql:8.4', volumeMounts: [{name: files, mountPath: /var/lib/mysql}]", "{name: files, hostPath: {path: /srv/sql}}", rules.Must, "/srv/sql on whichever node", "hostPath: null"},
		{"Deployment", "image: 'mysql:8.4', volumeMounts: [{name: files, mountPath: /data}]", "{name: files, persistentVolumeClaim: {claimName: files}}", rules.Must, inContainer, "mountPath: /var/lib/mysql"},
		{"Deployment", "image: 'mysql:8.4', volumeMounts: [{name: files, mountPath: /var/lib/mysql}]", "{name: files, persistentVolumeClaim: {claimName: files}}", "", "", ""},
		{"Deployment", "image: 'redis:7', args: [--appendonly, 'yes'], volumeMounts: [{name: files, mountPath: /data}]", "{name: files, emptyDir: {}}", rules.Should, "an emptyDir", "claimName: queue-files"},
		{"Deployment", "image: 'redis:7'", "", "", "", ""},
		{"DaemonSet", "image: 'mongo:8'", "", rules.Must, "/data/db, " + inContainer, ""},
		{"DaemonSet", "image: 'mongo:8', volumeMounts: [{name: files, mountPath: /data/db}]", "{name: files, hostPath: {path: /srv/db}}", "", "", ""},
	} {
		beside := strings.NewReplacer("KIND", c.kind, "MAIN", c.main, "VOLUMES", c.volumes).Replace(queue)
		is := found(t, memberOf("1", "image: 'example.com/ours:1'")+beside, "data-beside")
		require.Equal(t, c.severity != "", is != nil, c.main)
		if is == nil {
			continue
		}
		require.Equal(t, c.severity, is.Severity, c.main)
		require.Equal(t, c.kind+" queue", is.Object)
		require.Contains(t, is.What, c.what)
		require.Contains(t, is.YAML, c.yaml)
	}
}

// A broker that keeps its data ends when its ZooKeeper begins empty, wherever the two run.
func TestKeeperOutsideTheSets(t *testing.T) {
	of := func(name, main string) string {
		return strings.NewReplacer("queue", name, "KIND", "Deployment", "MAIN", main, "VOLUMES", "").Replace(queue)
	}
	const service = "---\napiVersion: v1\nkind: Service\nmetadata: {name: keeper}\nspec: {selector: {app: keeper}, ports: [{port: 2181}]}\n"
	broker := of("broker", "image: 'confluentinc/cp-kafka:7.5.3', env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: 'keeper:2181'}]")
	is := found(t, memberOf("1", "image: 'example.com/ours:1'")+service+broker+of("keeper", "image: 'confluentinc/cp-zookeeper:7.5.3'"), "data-beside")
	require.Equal(t, []string{"Deployment keeper", rules.Must}, []string{is.Object, is.Severity})
	require.Contains(t, is.Why, "Give ZooKeeper (keeper) its disk before Kafka (broker)")
}

// Other programs of an image are no databases.
func TestClientsOutsideTheSets(t *testing.T) {
	for main, says := range map[string]string{
		"image: 'mongo:7', command: [sh, -c, 'until mongosh --host db; do sleep 1; done']":                             "",
		"image: 'solr:9', args: [solr-exporter, -p, '9983']":                                                           "",
		"image: 'hashicorp/consul:1.11', command: [sh, -ec, 'exec consul agent -node=x']":                              "",
		"image: 'redis:7', args: [--save, '', --appendonly, 'no']":                                                     "",
		"image: 'hashicorp/consul:1.11', command: [sh, -ec, 'exec docker-entrypoint.sh consul agent -node=x']":         "",
		"image: 'elasticsearch:7.17.0', env: [{name: node.master, value: 'false'}, {name: node.data, value: 'false'}]": "",
		"image: 'nats:2'":                      "",
		"image: 'confluentinc/cp-kafka:7.5.3'": "Kafka in Deployment queue",
		"image: 'confluentinc/cp-kafka:7.5.3', command: [sh, -c, 'export KAFKA_BROKER_ID=1; exec /etc/confluent/docker/run']": "Kafka in Deployment queue",
		"image: 'redis:7'": "Redis in Deployment queue",
	} {
		beside := strings.NewReplacer("KIND", "Deployment", "MAIN", main, "VOLUMES", "").Replace(queue)
		require.Equal(t, says, baseOf(t, memberOf("1", "image: 'example.com/ours:1'")+beside).inventory().AtLeast(inventory.Open).Summary(), main)
	}
}

// Some copy databases by their own clock, in an image of which nothing is known.
func TestBackupsByTheirOwnClock(t *testing.T) {
	const service = "---\napiVersion: v1\nkind: Service\nmetadata: {name: sql, namespace: data}\nspec: {selector: {app: db}, ports: [{port: 5432}]}\n"
	sql := strings.ReplaceAll(memberOf("1", "image: 'postgres:17'"), "metadata: {name: db}", "metadata: {name: db, namespace: data}")
	for env, says := range map[string]string{
		"PG_HOST, value: sql":                       "Deployment data/backup may back up the data.",
		"URL, value: 'postgres://x:y@sql:5432/all'": "Deployment data/backup may back up the data.",
		"PG_HOST, value: other":                     "nothing in these files restores the data",
		"PG_USER, value: sql":                       "nothing in these files restores the data",
	} {
		beside := strings.NewReplacer("{name: queue}\n", "{name: backup, namespace: data}\n", "KIND", "Deployment", "MAIN", "image: 'example.com/dumps:1', env: [{name: "+env+"}]", "VOLUMES", "").Replace(queue)
		require.Contains(t, baseOf(t, sql+service+beside).copies()[0].Says, says, env)
		if strings.Contains(says, "may back up") {
			require.Contains(t, baseOf(t, sql+service+strings.Replace(beside, ", namespace: data", "", 1)).copies()[0].Says, "looks for sql in its own namespace: from there the database is sql.data.")
		}
	}
}

// What is installed only where something is missing is not installed at each start.
func TestInstallsWhereSomethingIsMissing(t *testing.T) {
	for script, each := range map[string]bool{
		"apt-get update && apt-get install -y wget && exec serve":                       true,
		"test ! -f /data/map && apt-get update && apt-get install -y wget\\nexec serve": false,
		"if [ ! -f /data/map ]; then apk add wget; fi; exec serve":                      false,
		"command -v wget || apk add wget; exec serve":                                   false,
		"until apk add wget; do sleep 1; done; exec serve":                              true,
		"exec\\napk add wget": true,
		"[ -f /data/map ] || apk add wget; pip install psycopg2; exec serve": true,
	} {
		is := found(t, memberOf("1", "image: 'example.com/ours:1', command: [sh, -c, \""+script+"\"]"), "installs-at-start")
		require.Equal(t, each, is != nil, script)
	}
}

// A Service in another namespace may be that of somebody else: no second one of its name is advised.
func TestServiceInAnotherNamespace(t *testing.T) {
	const main = "image: 'quay.io/coreos/etcd:v3.5.9', env: [{name: ETCD_INITIAL_CLUSTER, value: 'db-0=http://db-0.db:2380,db-1=http://db-1.db:2380,db-2=http://db-2.db:2380'}]"
	const clients = "---\napiVersion: v1\nkind: Service\nmetadata: {name: clients}\nspec: {selector: {app: db}, ports: [{port: 2379}]}\n"
	says := ""
	for _, a := range advised(t, strings.Replace(memberOf("3", main), "metadata: {name: db}", "metadata: {name: db, namespace: data}", 1)+clients, "") {
		if strings.HasSuffix(a.Path, "serviceName") {
			says += a.What + a.YAML
		}
	}
	require.Equal(t, "the pods look for db-0.db, and the Service db is in the namespace data, and not in default", says)
}

// Redis that may drop keys still has to load its log when it starts.
func TestCacheWithLogIsNotReadyAtOnce(t *testing.T) {
	for args, early := range map[string]bool{"--appendonly, 'yes', --maxmemory, 100mb, --maxmemory-policy, allkeys-lru": true, "--save, '', --maxmemory, 100mb, --maxmemory-policy, allkeys-lru": false} {
		is := found(t, strings.Replace(memberOf("1", "image: 'redis:7', args: ["+args+"], readinessProbe: {exec: {command: [redis-cli, ping]}}"), "port: 1000", "port: 6379", 1), "no-readiness")
		require.Equal(t, early, is != nil, args)
	}
}
