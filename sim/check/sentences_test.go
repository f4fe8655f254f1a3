package check

import (
	"context"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
	"statefulsim/sim/simtest/heavy"
)

// keepingOf is a set of so many replicas with a disk, and one container.
func keepingOf(replicas, main string) fstest.MapFS {
	return fstest.MapFS{"m.yaml": {Data: []byte(strings.NewReplacer("REPLICAS", replicas, "MAIN", main).Replace(keeping))}}
}

// What the table does not know the proof of an advice does not know either: a classic queue stays on one member, however many there are.
func TestProofKnowsNoMoreThanTheTable(t *testing.T) {
	rabbit := withFile(kept("1", "image: 'rabbitmq:3.13', "+rabbitMeets, "mountPath: /data", "mountPath: /var/lib/rabbitmq"), rabbitConf, rabbitPeers)
	for _, a := range cardOf(t, rabbit, "delete", "drain").Advice {
		if a.Rule == "one-replica" {
			require.NotContains(t, a.Proof, "is down")
			require.Contains(t, a.YAML, "quorum queues")
			return
		}
	}
	t.Fatal("nothing is advised")
}

// An outage of which nobody knows how long it is neither speaks for a change nor against it.
func TestComparisonOfWhatIsNotKnown(t *testing.T) {
	was, is := &Result{Verdict: Yes, Services: []Service{{Outage: 60}}}, &Result{Verdict: Yes, Doubtful: []string{outageFigure}}
	for _, p := range []pair{{was, is}, {is, was}} {
		var all comparison
		all.add("drain", p)
		proof := all.proof("")
		require.False(t, proof.helps || proof.harms)
		require.Equal(t, "best practice: no drill can show it", proof.text(false, false))
	}
}

// A drill that fails names the advice that fixes it, and drills that end for the same reason tell it once.
func TestRowsNameCures(t *testing.T) {
	const reason = "db: which data stays available depends on the number and placement of each shard's replicas"
	c := &Card{Results: []Result{{Drill: "start", Verdict: Yes}, {Drill: "node-upgrade", Verdict: Lost, Reason: "9 writes are missing", Cause: Cause{Kind: writesMissing}}, {Drill: "node-lost", Target: "node-a", Verdict: NotSimulated, Reason: reason},
		{Drill: "zone-cut", Target: "zone-a", Verdict: NotSimulated, Reason: reason}}, Advice: []Advice{{Rule: "grace-zero", Severity: rules.Must, Proved: true, rescues: []string{"node-upgrade"}}}}
	said := string(text(t, c, 200))
	require.Contains(t, said, "    the drill passes once grace-zero is fixed: see To do\n")
	require.Equal(t, 1, strings.Count(said, reason))
	require.Contains(t, said, "    for the same reason as node-lost\n")
}

// A probe that notices a process that hangs has noticed it, even if the grace period then lasts for longer than the hang.
func TestProbeThatNotices(t *testing.T) {
	const probe = "image: 'example.com/ours:1', livenessProbe: {httpGet: {port: 1000}, periodSeconds: 10}"
	for main, reason := range map[string]string{probe: "", "image: 'example.com/ours:1'": "there is no livenessProbe"} {
		files := keepingOf("1", main)
		files["m.yaml"].Data = []byte(strings.Replace(string(files["m.yaml"].Data), "      containers:", "      terminationGracePeriodSeconds: 300\n      containers:", 1))
		b, err := New(context.Background(), files, ".", []string{"m.yaml"}, usual(Options{Drills: []string{"hang"}}))
		require.NoError(t, err)
		result, err := b.Run(context.Background(), 0)
		require.NoError(t, err)
		require.Equal(t, Yes, result.Verdict)
		require.Equal(t, reason == "", result.Reason == "", result.Reason)
		require.Contains(t, result.Reason, reason)
	}
}

// What is said of a set is true of the program that it runs, and of how that is configured to run.
func TestSentencesFitTheProgram(t *testing.T) {
	const search = "image: 'elasticsearch:8.15.0', env: [{name: discovery.seed_hosts, value: db}, {name: node.roles, value: ROLES}]"
	for _, c := range []struct {
		main, assumed string
		missed        bool // whether somebody would miss what is on its disk
	}{
		{strings.Replace(search, "ROLES", "master", 1), "elect a master", true},
		{strings.Replace(search, "ROLES", "'master,data'", 1), "shard the data", true},
		{"image: 'redis:7', command: [redis-server, /data/sentinel.conf, --sentinel]", "promote a replica when they agree that it is down", false},
	} {
		base, err := newBaseScenario(keepingOf("3", c.main), "check", []string{"m.yaml"}, usual(Options{}))
		require.NoError(t, err)
		require.Contains(t, strings.Join(base.assumed, "\n"), c.assumed)
		require.Equal(t, c.missed, len(base.copies()) > 0, c.main)
	}
}

// found is what a rule says of a manifest; nil if it says nothing.
func found(t *testing.T, manifest, rule string) *Advice {
	for _, a := range advised(t, manifest, "") {
		if a.Rule == rule {
			return &a
		}
	}
	return nil
}

// Members that register their addresses need no names in DNS, and clients that follow such an address are not sent to a member that does not serve.
func TestMembersThatRegister(t *testing.T) {
	const patroni = "image: 'example.com/ours:1', command: [patroni, /patroni.yml], env: [{name: PATRONI_SCOPE, value: db}]"
	const written = "clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}"
	manifest := strings.NewReplacer("REPLICAS", "3", "MAIN", patroni, written, "type: ClusterIP", "metadata: {name: db}\nspec: {", "metadata: {name: db, labels: {app: db}}\nspec: {").Replace(keeping)
	require.Nil(t, found(t, manifest, "no-service"))
	require.NotContains(t, found(t, manifest, "no-readiness").Why, "gets traffic")
	require.Contains(t, found(t, strings.NewReplacer("REPLICAS", "3", "MAIN", patroni, "publishNotReadyAddresses: true, ", "").Replace(keeping), "no-readiness").Why, "gets traffic")
}

// An image that moves on by itself is a must where the next version may refuse the files.
func TestImagesThatRefuseFiles(t *testing.T) {
	for image, refuses := range map[string]string{"mongo": "MongoDB does not start on files that are more than one major version older", "mysql:latest": "MySQL does not start on the files of an older version if you skip a release series",
		"postgres": "PostgreSQL does not start on the files of an older version", "redis": ""} {
		a := found(t, strings.NewReplacer("REPLICAS", "1", "MAIN", "image: '"+image+"'").Replace(keeping), "image-latest")
		require.Contains(t, a.Why, refuses)
	}
}

// Prometheus is run as twins, and keeps what it has for as long as it is told, unless it is told a size, too.
func TestPrometheus(t *testing.T) {
	for main, says := range map[string]string{
		"image: 'prom/prometheus:v3.1.0', args: [--storage.tsdb.path=/data]":                                      "args: [--storage.tsdb.path=/data, --storage.tsdb.retention.size=819MB]    # in place of the existing one",
		"image: 'prom/prometheus:v2.6.0', args: [--storage.tsdb.path=/data]":                                      "", // which has no such flag
		"image: 'prom/prometheus:v3.1.0', args: [--storage.tsdb.path=/data, --storage.tsdb.retention.size=700MB]": "",
	} {
		manifest := strings.NewReplacer("REPLICAS", "1", "MAIN", main).Replace(keeping)
		require.Equal(t, "replicas: 2    # each collects the same data separately", found(t, manifest, "one-replica").YAML)
		a := found(t, manifest, "retention-without-size")
		require.Equal(t, says == "", a == nil, main)
		if a != nil {
			require.Equal(t, says, a.YAML)
		}
	}
}

// A node of Elasticsearch counts as Ready before its copies are complete, unless its probe waits for them: a rollout then takes the next one.
func TestRolloutBeforeCopiesAreComplete(t *testing.T) {
	for probe, verdict := range map[string]string{"/_cluster/health": NotSimulated, "/_cluster/health?wait_for_status=green": Yes} {
		main := "image: 'elasticsearch:8.15.0', env: [{name: discovery.seed_hosts, value: db}], readinessProbe: {httpGet: {port: 9200, path: '" + probe + "'}}"
		files := keepingOf("3", main)
		files["m.yaml"].Data = []byte(strings.Replace(string(files["m.yaml"].Data), "mountPath: /data", "mountPath: /usr/share/elasticsearch/data", 1))
		b, err := New(context.Background(), files, ".", []string{"m.yaml"}, usual(Options{Drills: []string{"restart", "delete"}}))
		require.NoError(t, err)
		for i := range b.runs {
			result, err := b.Run(context.Background(), i)
			require.NoError(t, err)
			if result.Drill == "restart" {
				require.Equal(t, verdict, result.Verdict, result.Reason)
			} else {
				require.Equal(t, Yes, result.Verdict, result.Reason)
			}
		}
	}
}

// Kafka's start scripts give Java a heap if nobody does.
func TestUsualHeap(t *testing.T) {
	for main, says := range map[string]string{
		"image: 'apache/kafka:4.1.0', resources: {limits: {memory: 600Mi}}":                                                         "may use 1Gi of memory through the default of KAFKA_HEAP_OPTS alone",
		"image: 'apache/kafka:4.1.0', resources: {limits: {memory: 2Gi}}":                                                           "",
		"image: 'apache/kafka:4.1.0', env: [{name: KAFKA_HEAP_OPTS, value: -Xmx300M}], resources: {limits: {memory: 600Mi}}":        "",
		"image: 'example.com/kafka:2.5', command: [./bin/zookeeper-server-start.sh, zoo.cfg], resources: {limits: {memory: 120Mi}}": "may use 512Mi",
	} {
		a := found(t, strings.NewReplacer("REPLICAS", "3", "MAIN", main).Replace(keeping), "memory-beyond-limit")
		require.Equal(t, says == "", a == nil, main)
		if a != nil {
			require.Contains(t, a.What, says)
		}
	}
}

// Members can be joined by a call of which no manifest tells.
func TestJoinedByACall(t *testing.T) {
	a := found(t, strings.NewReplacer("REPLICAS", "3", "MAIN", "image: 'couchdb:3'").Replace(keeping), "separate-databases")
	require.Contains(t, a.What, "unless someone has joined them with POST /_cluster_setup")
	require.Contains(t, a.YAML, "--runs db=raft")
}

// Advice that was tried is no example, even if nobody can say what came of it.
func TestTriedInVain(t *testing.T) {
	heavy.Test(t)
	const search = "image: 'elasticsearch:6.8.0', env: [{name: discovery.zen.ping.unicast.hosts, value: db}, {name: discovery.seed_hosts, value: db}, {name: discovery.zen.minimum_master_nodes, value: '2'}]"
	for _, a := range card(t, keepingOf("3", search), "m.yaml", Options{Drills: []string{"drain"}}).Advice {
		if a.Rule == "no-budget" {
			require.Equal(t, "not shown: how drain ends is not simulated", a.Proof)
			return
		}
	}
	t.Fatal("nothing is advised")
}

// A must says why, if its reason is another one than usual.
func TestReasonOfAMust(t *testing.T) {
	base, err := newBaseScenario(keepingOf("1", "image: mongo"), "check", []string{"m.yaml"}, usual(Options{}))
	require.NoError(t, err)
	c := &Card{Results: []Result{{Drill: "start", Verdict: Yes}}}
	for _, tip := range base.Judge() {
		a := adviceOf(&tip)
		a.tip = &tip
		c.Advice = append(c.Advice, a)
	}
	require.Contains(t, string(text(t, c, 200)), "MongoDB does not start on files that are more than one major version older")
}

// Kafka that is configured to keep messages for ever fills each disk.
func TestKafkaKeepsAll(t *testing.T) {
	for env, says := range map[string]bool{"{name: KAFKA_LOG_RETENTION_HOURS, value: '-1'}": true, "{name: KAFKA_LOG_RETENTION_HOURS, value: '168'}": false,
		"{name: KAFKA_LOG_RETENTION_MS, value: '-1'}, {name: KAFKA_LOG_RETENTION_BYTES, value: '100000000'}": false} {
		a := found(t, strings.NewReplacer("REPLICAS", "3", "MAIN", "image: 'apache/kafka:4.1.0', env: [{name: KAFKA_LOG_DIRS, value: /data/log}, "+env+"]").Replace(keeping), "retention-without-size")
		require.Equal(t, says, a != nil, env)
		if says {
			require.Contains(t, a.What, "log.retention.hours is -1")
		}
	}
}

// Of two members both must agree. More of them is the first thing to change, with what counts them elsewhere.
func TestTwoVoters(t *testing.T) {
	const budget = "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: some}\nspec: {minAvailable: 1, selector: {matchLabels: {app: db}}}\n"
	const keeper = "image: 'example.com/kubernetes-zookeeper:3.4', command: [start-zookeeper, --servers=2]"
	a := found(t, strings.NewReplacer("REPLICAS", "2", "MAIN", keeper).Replace(keeping)+budget, "even-replicas")
	require.Equal(t, rules.Must, a.Severity)
	require.Contains(t, a.Why, "both must agree")
	require.Equal(t, "replicas: 3    # raise --servers to the same number\n# and in spec of PodDisruptionBudget some, because it lets 2 of the 3 members\n# be evicted at once, and that loses the majority:\n#   maxUnavailable: 1    # in place of minAvailable", a.YAML)
	require.Equal(t, rules.Should, found(t, strings.NewReplacer("REPLICAS", "4", "MAIN", keeper).Replace(keeping), "even-replicas").Severity)
}

// What is said of a set with one pod does not speak of others.
func TestReasonsForOnePod(t *testing.T) {
	const probes = "image: 'mariadb:10.5', readinessProbe: {exec: {command: [ask]}}, livenessProbe: {exec: {command: [ask]}}"
	for replicas, others := range map[string]bool{"1": false, "3": true} {
		manifest := strings.NewReplacer("REPLICAS", replicas, "MAIN", probes).Replace(keeping)
		require.Equal(t, others, strings.Contains(found(t, manifest, "liveness-as-readiness").Why, "other pods"))
		require.Equal(t, others, found(t, manifest, "ordered-ready") != nil, "one pod is easier deleted than its set created anew")
	}
}

// A Service that is missing is one mistake, and what is there already is not written again. Objects go where the file says that the set is.
func TestAMissingServiceOnce(t *testing.T) {
	const store = "image: 'minio/minio:RELEASE.2024-01-01T00-00-00Z', args: [server, 'http://db-{0...3}.db.default.svc.cluster.local/data']"
	manifest := strings.NewReplacer("REPLICAS", "4", "MAIN", store, "metadata: {name: db}\nspec: {", "metadata: {name: other}\nspec: {", "metadata: {name: db}\nspec:\n", "metadata: {name: db, namespace: default}\nspec:\n").Replace(keeping)
	require.Nil(t, found(t, manifest, "no-service"))
	a := found(t, manifest, "peers-unknown")
	require.True(t, strings.HasPrefix(a.YAML, "apiVersion: v1\nkind: Service\nmetadata: {name: db, namespace: default}\n"), a.YAML)
}

// Where a script makes the first ordinal the source for ever, it needs no other to begin. Without a disk it begins empty.
func TestSourceByOrdinal(t *testing.T) {
	const main = "image: 'mysql:8.4', args: [mysqld], env: [{name: SCRIPT, value: 'change replication source to source_host=db-0.db'}], readinessProbe: {tcpSocket: {port: 3306}}"
	for disk, verdict := range map[bool]string{true: Yes, false: Lost} {
		files := keepingOf("2", main)
		text := strings.Replace(string(files["m.yaml"].Data), "mountPath: /data", "mountPath: /var/lib/mysql", 1)
		if !disk {
			before, _, _ := strings.Cut(text, "  volumeClaimTemplates:")
			text = before + "      volumes: [{name: data, emptyDir: {}}]\n"
		}
		files["m.yaml"].Data = []byte(text)
		b, err := New(context.Background(), files, ".", []string{"m.yaml"}, usual(Options{Drills: []string{"all-deleted", "shutdown"}}))
		require.NoError(t, err)
		for i := range b.runs {
			result, err := b.Run(context.Background(), i)
			require.NoError(t, err)
			require.Equal(t, verdict, result.Verdict, "%s: %s\n%s", result.Drill, result.Reason, text)
		}
	}
}

// An emptyDir for data is replaced by a claim of its name, whoever made the image.
func TestClaimForEmptyDir(t *testing.T) {
	const main = "image: 'example.com/elasticsearch:7.10.2', env: [{name: discovery.seed_hosts, value: db}, {name: path.data, value: /data}]"
	before, _, _ := strings.Cut(strings.NewReplacer("REPLICAS", "3", "MAIN", main).Replace(keeping), "  volumeClaimTemplates:")
	a := found(t, before+"      volumes: [{name: data, emptyDir: {}}]\n", "no-data-volume")
	require.Contains(t, a.What, "in /data, an emptyDir")
	require.Contains(t, a.YAML, "in place of the volume data")
}

// Of two sizes for the same request only the one that is right in the end is named.
func TestOneSizeOfMemory(t *testing.T) {
	const main = "image: 'apache/kafka:4.1.0', resources: {requests: {memory: 512Mi}, limits: {memory: 768Mi}}"
	manifest := strings.NewReplacer("REPLICAS", "3", "MAIN", main).Replace(keeping)
	require.NotNil(t, found(t, manifest, "memory-beyond-limit"))
	require.Nil(t, found(t, manifest, "memory-above-request"))
}

// Members that share the data in parts elect a master as well, for which two are too few.
func TestTwoMasters(t *testing.T) {
	for main, says := range map[string]bool{
		"image: 'elasticsearch:8.15.0', env: [{name: discovery.seed_hosts, value: db}]":                                            true,
		"image: 'elasticsearch:8.15.0', env: [{name: discovery.seed_hosts, value: db}, {name: node.roles, value: 'data, ingest'}]": false,
		"image: 'elasticsearch:6.8.0', env: [{name: discovery.seed_hosts, value: db}]":                                             false,
	} {
		a := found(t, strings.NewReplacer("REPLICAS", "2", "MAIN", main).Replace(keeping), "even-replicas")
		require.Equal(t, says, a != nil, main)
		if says {
			require.Equal(t, rules.Must, a.Severity)
			require.Contains(t, a.Why, "there may be no master")
		}
	}
}
