package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
	"statefulsim/sim/simtest/heavy"
)

// A setting whose value is that of one that nobody has set, or that only begins with its name, is no reason to be silent.
func TestSettingsThatSetNothing(t *testing.T) {
	for _, c := range []struct {
		rule, main string
		told       bool // that something is missing
	}{
		{"memory-beyond-limit", `image: "redis:7", resources: {limits: {memory: 256Mi}}, args: [--maxmemory-policy, noeviction]`, true},
		{"memory-beyond-limit", `image: "redis:7", resources: {limits: {memory: 256Mi}}, args: [--maxmemory, "0"]`, true},
		{"memory-beyond-limit", `image: "redis:7", resources: {limits: {memory: 256Mi}}, args: [--maxmemory, $(MOST), --maxmemory-policy, allkeys-lru]`, false},
		{"memory-above-request", `image: "clickhouse:25.3", resources: {requests: {memory: 1Gi}}, args: [--max_server_memory_usage=0]`, true},
		{"never-purged", `image: "zookeeper:3.9", env: [{name: ZOO_AUTOPURGE_PURGEINTERVAL, value: "0"}, {name: ZOO_AUTOPURGE_SNAPRETAINCOUNT, value: "3"}]`, true},
		{"never-purged", `image: "zookeeper:3.9", env: [{name: ZOO_AUTOPURGE_PURGEINTERVAL, value: "12"}, {name: ZOO_AUTOPURGE_SNAPRETAINCOUNT, value: "3"}]`, false},
		{"never-purged", `image: "quay.io/coreos/etcd:v3.5.17", args: [etcd, --auto-compaction-mode=periodic, --auto-compaction-retention=0]`, true},
		{"never-purged", `image: "quay.io/coreos/etcd:v3.5.17", args: [etcd, --auto-compaction-mode=revision, --auto-compaction-retention=1000]`, false},
		{"retention-without-size", `image: "prom/prometheus:v3.1.0", args: [--storage.tsdb.path=/data, --storage.tsdb.retention.size=0]`, true},
		{"retention-without-size", `image: "prom/prometheus:v3.1.0", args: [--storage.tsdb.path=/data, --storage.tsdb.retention.size=8GB]`, false},
	} {
		a := found(t, strings.NewReplacer("REPLICAS", "1", "MAIN", c.main).Replace(keeping), c.rule)
		require.Equal(t, c.told, a != nil, c.main)
		if a != nil { // a flag or a variable that is given twice keeps these servers from starting
			require.NotContains(t, a.YAML, "retention.size=0")
			require.NotContains(t, a.YAML, "ETCD_")
		}
	}
}

// Redis that keeps a log and has no maxmemory drops nothing, whatever its policy is.
func TestPolicyWithoutLimit(t *testing.T) {
	for args, cache := range map[string]bool{"--appendonly, 'yes', --maxmemory-policy, allkeys-lru": false, "--appendonly, 'yes', --maxmemory-policy, allkeys-lru, --maxmemory, 1gb": true, "--maxmemory-policy, allkeys-lru": true} {
		base, err := newBaseScenario(keepingOf("1", "image: 'redis:7', args: ["+args+"]"), "check", []string{"m.yaml"}, usual(Options{}))
		require.NoError(t, err)
		require.Equal(t, cache, base.Caches(&base.Sets[0]), args)
	}
}

// To ignore a partition is what RabbitMQ does if nobody tells it.
func TestPartitionsAreIgnored(t *testing.T) {
	for handling, says := range map[string]string{"ignore": "the nodes are configured to ignore network partitions", "autoheal": ""} {
		set := kept("3", `image: "rabbitmq:3.13", env: [{name: RABBITMQ_ERLANG_COOKIE, value: c}]`)
		a := found(t, withFile(set, rabbitConf, "cluster_formation.dns.hostname = db\ncluster_partition_handling = "+handling), "partition-ignored")
		require.Equal(t, says != "", a != nil)
		if a != nil {
			require.Contains(t, a.What, says)
		}
	}
}

// What is asked only long after each start is an outage of that length; a probe that fails until the server serves needs no delay.
func TestProbeTooLate(t *testing.T) {
	const clients = "---\napiVersion: v1\nkind: Service\nmetadata: {name: sql}\nspec: {selector: {app: db}, ports: [{port: 3306}]}\n"
	advised := func(replicas, probes string) *Advice {
		return found(t, strings.NewReplacer("REPLICAS", replicas, "MAIN", `image: "mysql:8.4", env: [{name: MYSQL_ROOT_PASSWORD, value: x}], `+probes).Replace(keeping)+clients, "probe-too-late")
	}
	const ping = "exec: {command: [mysqladmin, ping, -h, 127.0.0.1]}"
	a := advised("1", "startupProbe: {initialDelaySeconds: 120, failureThreshold: 60, "+ping+"}, readinessProbe: {initialDelaySeconds: 5, "+ping+"}")
	require.Equal(t, rules.Should, a.Severity)
	require.Equal(t, "the startupProbe of db is first run 120 s after each start", a.What)
	require.Equal(t, "startupProbe:    # edit the existing one\n  initialDelaySeconds: 0    # the probe retries until it succeeds", a.YAML)
	require.Contains(t, advised("1", "startupProbe: {initialDelaySeconds: 180, "+ping+"}").YAML, "\n  failureThreshold: 60", "it waits as long as before, and longer")
	require.Equal(t, "the startupProbe of db is first run 60 s after each start, and the readinessProbe after 90 s at the earliest",
		advised("1", "startupProbe: {initialDelaySeconds: 60, "+ping+"}, readinessProbe: {initialDelaySeconds: 90, "+ping+"}").What)
	require.Nil(t, advised("1", "readinessProbe: {initialDelaySeconds: 10, "+ping+"}"))
	require.Nil(t, advised("1", "readinessProbe: {initialDelaySeconds: 60, exec: {command: [/ready]}}"), "who knows what it asks")
}

// The tag of a major version may stand for another series than before.
func TestTagOfSeveralSeries(t *testing.T) {
	for image, moves := range map[string]bool{"mysql:8": true, "mysql:8-debian": true, "mysql:8.4": false, "postgres:17": false} {
		a := found(t, strings.NewReplacer("REPLICAS", "1", "MAIN", "image: '"+image+"'", "mountPath: /data", "mountPath: /var/lib/mysql").Replace(keeping), "image-latest")
		require.Equal(t, moves, a != nil, image)
		if moves {
			require.Contains(t, a.What, "is 8.4 now")
		}
	}
}

// The command of a drill and the advice about the same probe ask the same: the API server refuses a probe with two questions.
func TestCommandAsAdvised(t *testing.T) {
	manifest := strings.NewReplacer("REPLICAS", "1", "MAIN", "image: 'mongo:8.0', livenessProbe: {timeoutSeconds: 5, exec: {command: [mongosh, --eval, 'db.adminCommand(\"ping\")']}}", "mountPath: /data", "mountPath: /data/db", "port: 1000", "port: 27017").Replace(keeping)
	c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"slow-start"}})
	require.Contains(t, c.Advice[0].YAML, "startupProbe:\n  tcpSocket: {port: 27017}\n  periodSeconds: 5\n  failureThreshold: 120")
	require.Contains(t, c.Results[1].Stuck[0].Cure[0], `"startupProbe":{"tcpSocket":{"port":27017},"periodSeconds":5,"failureThreshold":120}`)
	require.Contains(t, c.Results[1].Stuck[0].Cure[0], "# tried: ")
}

// A backup is one of a set only if it takes that, and one of a repository may lie anywhere.
func TestBackupsOfOthers(t *testing.T) {
	heavy.Test(t)
	for schedule, by := range map[string]string{aSchedule: "Schedule velero/nightly", strings.Replace(aSchedule, "{includedNamespaces", "{labelSelector: {matchLabels: {app: other}}, includedNamespaces", 1): "",
		strings.Replace(aDump, "mysqldump -h mysql --all-databases > /backups/all.sql", "mysqldump -h mysql --all-databases | restic backup --stdin", 1): "CronJob dump"} {
		is := copied(t, "replicated", schedule).Copies[0]
		require.Equal(t, by, is.By)
		require.NotContains(t, is.Says, "object store")
	}
}
