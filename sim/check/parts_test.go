package check

import (
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/invariants"
	"statefulsim/sim/simtest/heavy"
)

// partOf is a set with its data on a disk, and a headless Service. All such sets share the label of: all.
func partOf(name, replicas, data, main string) string {
	return "---\n" + strings.NewReplacer("{name: db}", "{name: "+name+"}", "serviceName: db", "podManagementPolicy: Parallel\n  serviceName: "+name, "{labels: {app: db}}", "{labels: {of: all, app: "+name+"}}",
		"app: db", "app: "+name, "mountPath: /data", "mountPath: "+data, "1Gi", "50Gi").Replace(kept(replicas, main))
}

// brokers is a set of Kafka with some roles, whose controllers are the first three pods of voters.
func brokers(name, replicas, roles, voters string, env ...string) string {
	env = append(env, "{name: KAFKA_PROCESS_ROLES, value: '"+roles+"'}", "{name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/log}",
		strings.ReplaceAll("{name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '0@V-0.V:9093,1@V-1.V:9093,2@V-2.V:9093'}", "@V-", "@"+voters+"-"))
	return strings.ReplaceAll(partOf(name, replicas, "/var/lib/kafka/data", "image: 'apache/kafka:4.0.0', readinessProbe: {tcpSocket: {port: 9092}}, env: ["+strings.Join(env, ", ")+"]"), ".V:", "."+voters+":")
}

// searchNodes is a set of Elasticsearch with some roles, whose masters are in the set master.
func searchNodes(name, replicas, roles, more string) string {
	return partOf(name, replicas, "/usr/share/elasticsearch/data", "image: 'elasticsearch:8.15.0', "+more+"env: ["+open+", {name: node.roles, value: '"+roles+"'}, "+
		"{name: discovery.seed_hosts, value: master}, {name: cluster.initial_master_nodes, value: 'master-0,master-1,master-2'}]")
}

func budgetOf(app, most string) string {
	return "---\n{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: " + app + "}, spec: {maxUnavailable: " + most + ", selector: {matchLabels: {app: " + app + "}}}}\n"
}

func jobThat(script string) string {
	return "---\n{apiVersion: batch/v1, kind: Job, metadata: {name: setup}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: 'tools:1', command: [sh, -c, '" + script + "']}]}}}}\n"
}

const (
	threeCopies = "{name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: '3'}"
	twoInSync   = "{name: KAFKA_MIN_INSYNC_REPLICAS, value: '2'}"
)

func combined(env ...string) string { return brokers("db", "3", "broker,controller", "db", env...) }

func TestPartsAreRecognised(t *testing.T) {
	const keeper = "image: 'zookeeper:3.9', env: [{name: ZOO_SERVERS, value: 'server.1=zk-0.zk:2888:3888;2181'}]"
	for line, manifest := range map[string]string{
		`"db": {process: kafka, ingest: 10Mi}`:                                  combined(),
		`"db": {process: kafka, joins: ctl, roles: broker,`:                     brokers("db", "3", "broker", "ctl") + brokers("ctl", "3", "controller", "ctl"),
		`"db": {process: raft`:                                                  brokers("db", "3", "broker", "elsewhere"),
		`"db": {process: kafka, needs: zk,`:                                     partOf("db", "3", "/var/lib/kafka/data", "image: 'confluentinc/cp-kafka:7.6.0', env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: 'zk:2181'}]") + partOf("zk", "1", "/data", keeper),
		`"hot": {process: elasticsearch, joins: master, roles: data_hot ingest`: searchNodes("hot", "2", "data_hot,ingest", "") + searchNodes("master", "3", "master", ""),
		`"db": {process: raft, `:                                                searching("3", "6.8.0", "{name: discovery.zen.ping.unicast.hosts, value: db}", "{name: discovery.zen.minimum_master_nodes, value: '2'}"),
		`"db": {process: redis-cluster, copies: 2,`:                             kept("6", "image: 'redis:7', args: [--cluster-enabled, 'yes']"),
		`"db": {process: cockroachdb, data: 128Mi, ingest: 256Ki`:               kept("3", "image: 'cockroachdb/cockroach:v24.1.0', args: [start, --join=db-0.db]"),
		`"db": {process: nats, copies: 1,`:                                      streaming("3", "server_name: $POD_NAME\n    "+streams+routes),
	} {
		require.Contains(t, strings.Join(baseOf(t, manifest).lines(), "\n"), line)
	}
}

// --runs changes what it names, and leaves what the manifests show.
func TestRunsCompletesAPreset(t *testing.T) {
	manifest := brokers("db", "3", "broker", "ctl") + brokers("ctl", "3", "controller", "ctl")
	base, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "check", []string{"m.yaml"}, usual(Options{Runs: []string{"db=kafka,ingest=1Mi,copies=2"}}))
	require.NoError(t, err)
	require.Contains(t, base.lines(), `"db": {process: kafka, joins: ctl, roles: broker, ingest: 1Mi, copies: 2}`)
}

// adviceAboutParts are manifests, and what one rule says of each; "" is nothing.
func adviceAboutParts() []struct{ rule, says, manifest string } {
	masters := searchNodes("master", "3", "master", "")
	tiers := masters + searchNodes("hot", "2", "data", "") + searchNodes("warm", "2", "data", "")
	bare := func(set string) string {
		set, _, _ = strings.Cut(strings.Replace(set, ", volumeMounts: [{name: data, mountPath: /usr/share/elasticsearch/data}]", "", 1), "  volumeClaimTemplates")
		return set
	}
	return []struct{ rule, says, manifest string }{
		{"one-copy", "consumer offsets have one copy", combined(threeCopies, "{name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: '1'}")},
		{"one-copy", "number_of_replicas: 0", tiers + jobThat(`curl hot:9200/a -d "{\"number_of_replicas\": 0}"`)},
		{"one-copy", "", tiers},
		{"one-copy", "a stream with one replica", streaming("3", streams+routes) + jobThat("nats stream add orders --defaults")},
		{"one-copy", "", streaming("3", streams+routes) + jobThat("nats stream add orders --replicas=3")},
		{"one-copy", "too few for three primaries with a replica each", kept("3", "image: 'redis:7', args: [--cluster-enabled, 'yes']")},
		{"min-in-sync", "min.insync.replicas is 1", combined(threeCopies)},
		{"min-in-sync", "even for a restart", combined(threeCopies, "{name: KAFKA_MIN_INSYNC_REPLICAS, value: '3'}")},
		{"min-in-sync", "", combined(threeCopies, twoInSync)},
		{"budget-loses-copies", "lets 2 pods .* can spare 1", brokers("db", "5", "broker,controller", "db", threeCopies, twoInSync) + budgetOf("db", "2")},
		{"budget-loses-copies", "hot and warm together let 2 pods", tiers + budgetOf("hot", "1") + budgetOf("warm", "1")},
		{"budget-loses-copies", "", masters + searchNodes("hot", "3", "data", "") + budgetOf("hot", "1") + budgetOf("master", "1")},
		{"update-outruns-copies", "Ready before its copies are in sync", combined(threeCopies, twoInSync)},
		{"update-outruns-copies", "", strings.Replace(combined(threeCopies, twoInSync), "  serviceName", "  minReadySeconds: 30\n  serviceName", 1)},
		{"copies-share-zone", "4 members that hold data do not know their zones", tiers},
		{"copies-share-zone", "", combined(threeCopies)},
		{"no-data-volume", "", tiers + bare(searchNodes("front", "2", "", ""))},
		{"probe-asks-others", "missing a copy", masters + searchNodes("hot", "2", "data", "readinessProbe: {httpGet: {port: 9200, path: '/_cluster/health?wait_for_status=green'}}, ") +
			"---\n{apiVersion: v1, kind: Service, metadata: {name: http}, spec: {selector: {app: hot}, ports: [{port: 9200}]}}\n"},
		{"no-data-volume", "found a new, empty cluster", bare(masters) + searchNodes("hot", "2", "data", "")},
	}
}

func TestAdviceAboutParts(t *testing.T) {
	for i, c := range adviceAboutParts() {
		tip, found := tipsOf(t, c.manifest)[c.rule]
		require.Equal(t, c.says != "", found, "%d: %s: %s", i, c.rule, tip.What)
		if found {
			require.Regexp(t, c.says, tip.What+" "+tip.Reason())
		}
	}
}

// A lost node takes only its own partitions along. More copies save them, and two lost nodes of three stop all writes.
func TestCardByParts(t *testing.T) {
	heavy.Test(t)
	card := string(text(t, cardOf(t, combined(strings.ReplaceAll(threeCopies, "3", "1")), "node-lost"), 200))
	require.Regexp(t, `node-lost +no +indefinitely \(33%\)`, card)
	require.Regexp(t, `\d+ of \d+ partitions \(33%\) stay offline`, card)
	require.NotContains(t, card, " does not come back")
	require.Contains(t, card, "the drill passes once one-copy is fixed")
	require.Contains(t, card, "the partitions of db have 1 copy (default.replication.factor)")

	card = string(text(t, cardOf(t, combined(threeCopies, twoInSync), "node-lost", "two-nodes"), 300))
	require.Regexp(t, `after the loss of one node, all \d+ partitions take writes again within \d+ s, but clients keep trying the lost pod and need 40 s; after the loss of two nodes, none of the \d+ partitions takes writes until a node is back`, card)
}

// Advice that no YAML can follow is tried with the option that stands for it.
func TestAdviceIsSupposed(t *testing.T) {
	heavy.Test(t)
	c := cardOf(t, searchNodes("master", "3", "master,data", "")+jobThat(`curl -XPUT master:9200/_settings -d "{\"number_of_replicas\": 0}"`), "node-lost")
	require.Contains(t, string(text(t, c, 200)), "the drill passes once one-copy is fixed")
}

// Answers from the other parts do not hide the outage of one.
func TestOutageOfOnePart(t *testing.T) {
	rec := &sim.Recording{Virtual: 110 * time.Second, Scenario: &scenarios.Scenario{Clients: make([]scenarios.Client, 1)}}
	for second := range 100 {
		at := time.Duration(10+second) * time.Second
		r := sim.Request{From: at, Until: at + time.Millisecond, Outcome: invariants.Acknowledged, Part: string(rune('a' + second%4))}
		if r.Part == "a" && second >= 20 && second <= 60 {
			r.Outcome = invariants.Failed
		}
		rec.Requests = append(rec.Requests, r)
	}
	worst := func() []any {
		o := outage(time.Second, rec, &measure.Of(rec).Clients[0])
		return []any{tenths(o.Length()), o.Share, o.Open}
	}
	require.Equal(t, []any{44.0, 0.25, false}, worst(), "until the shard's next success")
	rec.Requests, rec.Virtual = rec.Requests[:63], 73*time.Second
	require.Equal(t, []any{43.0, 0.25, true}, worst(), "until the end")
	rec.Requests[60].Until, rec.RecoveredAt = 72*time.Second, 71*time.Second
	require.Equal(t, []any{41.0, 0.25, false}, worst(), "the last request has timed out after the recovery")
}
