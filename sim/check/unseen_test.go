package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// An option that moves the data decides which disk holds them.
func TestDataThatOptionsMove(t *testing.T) {
	const shard = `image: "mongo:7", command: [mongod, --replSet, a, `
	for _, c := range []struct{ container, at, hidden string }{
		{shard + `--configsvr]`, "/data/db", "mountPath: /data/configdb"},
		{shard + `--configsvr]`, "/data", "mountPath: /data/configdb"},
		{shard + `--configsvr]`, "/data/configdb", ""},
		{shard + `--configsvr, --dbpath, /data/db]`, "/data/db", ""},
		{shard + `--shardsvr]`, "/data/db", ""},
		{`image: "postgres:17", env: [{name: PGDATA, value: /srv/pg}]`, "/var/lib/postgresql/data", "/var/lib/postgresql/data/pgdata"},
		{`image: "postgres:17", env: [{name: PGDATA, value: /srv/pg}]`, "/srv", ""},
		{`image: "postgres:17", args: [-c, data_directory=/srv/pg]`, "/var/lib/postgresql/data", "mountPath: /srv/pg"},
		{`image: "cockroachdb/cockroach:v24.1.0", args: [start-single-node, "--store=path=/srv/db,size=10%"]`, "/cockroach/cockroach-data", "mountPath: /srv/db"},
		{`image: "solr:9", env: [{name: SOLR_DATA_HOME, value: /srv/index}]`, "/srv", ""},
		{`image: "solr:9"`, "/srv", "mountPath: /var/solr"},
		{`image: "emqx:5.8", env: [{name: EMQX_NODE__DATA_DIR, value: /srv/mq}]`, "/opt/emqx/data", "mountPath: /srv/mq"},
		{`image: "rabbitmq:4", env: [{name: RABBITMQ_MNESIA_BASE, value: /srv/mq}]`, "/var/lib/rabbitmq", "mountPath: /srv/mq"},
		{`image: "elasticsearch:8.15.0", env: [{name: path.data, value: /srv/es}, {name: discovery.type, value: single-node}]`, "/usr/share/elasticsearch/data", "mountPath: /srv/es"},
	} {
		tip, is := tipsOf(t, storedIn("CONTAINER", c.container, "PATH", c.at))["data-hidden"]
		require.Equal(t, c.hidden != "", is, c.container+" "+c.at)
		require.Contains(t, tip.YAML, c.hidden, tip.What)
	}
}

// What is typed in a container reaches its server where that listens.
func TestCommandsAtOtherPorts(t *testing.T) {
	without := func(container string) string { // a disk
		manifest, _, _ := strings.Cut(strings.Replace(storedIn("CONTAINER", container), ", volumeMounts: [{name: data, mountPath: /data}]", "", 1), "  volumeClaimTemplates")
		return manifest
	}
	_, command := saved(t, without(`image: "mongo:7", args: [--port, "27020"]`))
	require.Contains(t, command, "mongodump --port 27020 --archive")
	_, command = saved(t, without(`image: "postgres:17", args: [-p, "5433"], env: [{name: PGPORT, value: "5433"}]`))
	require.Contains(t, command, "pg_dumpall -p 5433 ")
	how, command := saved(t, without(`image: "mongo:7", args: [--shardsvr, --replSet, a]`)) // a part of the data of several servers
	require.Empty(t, command)
	require.Contains(t, how, "mongodump against a mongos")
	how, command = saved(t, strings.Replace(without(`image: "mongo:7", args: [--replSet, a]`), "serviceName: db", "serviceName: db\n  replicas: 3", 1)) // the others have them
	require.Empty(t, how+command)

	probe := tipsOf(t, storedIn("CONTAINER", `image: "redis:7", args: [--port, "6380"]`))["no-liveness"].YAML
	require.Contains(t, probe, "[redis-cli, -p, \"6380\", ping]")
}

// saved is how the data is saved before the pods get a disk.
func saved(t *testing.T, manifest string) (how, command string) {
	t.Helper()
	tip, is := tipsOf(t, manifest)["no-data-volume"]
	require.True(t, is)
	return tip.Save()
}

// Settings that are not in the manifests may move the data, or the server: no card passes, and nothing is offered that depends on them.
func TestSettingsThatNobodyHas(t *testing.T) {
	const redis, volume = `image: "redis:7", args: [/etc/redis/redis.conf, --appendonly, "yes"]`, "configMap: {name: conf}"
	for _, c := range []struct{ container, volume, at, disk, says string }{
		{redis, volume, "/etc/redis", "/data", "/etc/redis/redis.conf is in the ConfigMap conf, which is not in these files"},
		{redis, "secret: {secretName: conf}", "/etc/redis", "/data", "/etc/redis/redis.conf is in the Secret conf, which is not in these files"},
		{`image: "postgres:17"`, volume, "/docker-entrypoint-initdb.d", "/var/lib/postgresql/data", ""},
		{`image: "postgres:17", envFrom: [{configMapRef: {name: db}}]`, volume, "/scripts", "/var/lib/postgresql/data", "the ConfigMap db, which holds variables for db, is not in these files"},
		{`image: "example.com/redis:1"`, volume, "/scripts", "/srv/store", "sim does not know where the image example.com/redis:1 keeps its data"},
		{`image: "example.com/redis:1"`, volume, "/scripts", "/data", ""},
		{`image: "emqx:5.8", env: [{name: EMQX_NODE__DATA_DIR, value: /srv/store}]`, volume, "/scripts", "/srv/store", ""},
		{`image: "solr:9", env: [{name: SOLR_DATA_HOME, value: /srv/store}]`, volume, "/scripts", "/srv/store",
			"the variable SOLR_DATA_HOME may move the data from /var/solr to the volume data"},
	} {
		manifest := strings.Replace(storedIn("CONTAINER", c.container, "PATH", c.disk, "POD", "volumes: [{name: conf, "+c.volume+"}]"), "volumeMounts: [", "volumeMounts: [{name: conf, mountPath: "+c.at+"}, ", 1)
		base := baseOf(t, manifest)
		require.Equal(t, c.says, base.Unseen(&base.Sets[0]), c.container)
		card := &Card{Results: []Result{{Drill: "start", Verdict: Yes}}, Questions: (&Suite{base: base}).questions(nil)}
		card.judge()
		if c.says == "" {
			require.Contains(t, card.Verdict, "PASS")
			continue
		}
		require.Equal(t, c.says, card.Questions[0].Why)
		require.Contains(t, card.Verdict, "OPEN")
		answer := "unread=harmless" // a disk at the image's usual directory settles where the data is
		if c.disk == "/srv/store" {
			answer = "dataDir=" + c.disk
		}
		require.Equal(t, "--answer db."+answer, card.Questions[0].Flag)
		require.NotContains(t, tipsOf(t, manifest)["no-readiness"].YAML, "redis-cli")
	}
}

// Pods that tolerate the taint of a node that is to go are not evicted from it.
func TestToleratesRemoval(t *testing.T) {
	manifest := storedIn("CONTAINER", `image: "ours:1"`, "POD", "tolerations: [{key: karpenter.sh/disrupted, operator: Exists, effect: NoSchedule}, {key: disks, operator: Exists}]")
	tip := tipsOf(t, manifest)["tolerates-removal"]
	require.Contains(t, tip.What, "karpenter.sh/disrupted")
	require.Equal(t, `tolerations: [{"key":"disks","operator":"Exists"}]`, tip.YAML)
	require.NotContains(t, tipsOf(t, strings.Replace(manifest, "karpenter.sh/disrupted", "spot", 1)), "tolerates-removal")
}

// Pods get new addresses, so nobody may be told the old ones.
func TestPodsThatAreToldByAddress(t *testing.T) {
	router := func(hosts string) string {
		return memberOf("3", `image: "mongo:7", command: [mongod, --replSet, conf, --configsvr]`) + "---\n" + strings.NewReplacer("name: db}", "name: router}", "app: db", "app: router", "serviceName: db", "serviceName: router").Replace(
			memberOf("1", `image: "mongo:7", command: [mongos, --configdb, "conf/`+hosts+`"]`))
	}
	tip := tipsOf(t, router("10.1.2.3:27019,10.1.2.4:27019"))["peers-unknown"]
	require.Contains(t, tip.What, "names such as db-0.db")
	require.NotContains(t, tipsOf(t, router("db-0.db:27019,db-1.db:27019")), "peers-unknown")
	base := baseOf(t, router("10.1.2.3:27019"))
	require.NotEmpty(t, base.Addressed(&base.Sets[1]))
}

// A probe for members that an old annotation was to make known comes together with what takes its place.
func TestProbeWithOldAnnotation(t *testing.T) {
	manifest := strings.Replace(memberOf("3", `image: "example.com/kafka:1", ports: [{containerPort: 9092}], env: [{name: KAFKA_ADVERTISED_LISTENERS, value: x}]`), "metadata: {name: db}\nspec: {clusterIP: None, publishNotReadyAddresses: true, ",
		"metadata: {name: db, annotations: {service.alpha.kubernetes.io/tolerate-unready-endpoints: 'true'}}\nspec: {clusterIP: None, ", 1)
	tips := tipsOf(t, manifest)
	require.Contains(t, tips["no-readiness"].YAML, "publishNotReadyAddresses: true")
	require.NotContains(t, tips, "peers-not-ready")
}
