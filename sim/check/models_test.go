package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// besideIt is a second set with a disk, and without a Service.
func besideIt(name, replicas, main string) string {
	_, set, _ := strings.Cut(kept(replicas, main), "---\n")
	return "---\n" + strings.NewReplacer("{name: db}", "{name: "+name+"}", "app: db", "app: "+name, "serviceName: db", "serviceName: "+name).Replace(set) +
		"---\n{apiVersion: v1, kind: Service, metadata: {name: " + name + "}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: " + name + "}}}\n"
}

// Arbiters and Sentinels in a set of their own are members of the database that they serve.
func TestSetsThatJoin(t *testing.T) {
	const mongo = "image: 'mongo:7', args: [--replSet, rs, --dbpath, /data]"
	for line, manifest := range map[string]string{
		`"db-arbiter": {process: mongodb, joins: db, arbiters: 1`: kept("2", mongo) + besideIt("db-arbiter", "1", mongo) +
			jobThat(`mongosh db-0.db --eval "rs.addArb(\"db-arbiter-0.db-arbiter:27017\")"`),
		`"watch": {process: sentinel, joins: db`: kept("3", "image: 'redis:7', args: [--appendonly, 'yes', --replicaof, db-0.db, '6379']") +
			besideIt("watch", "3", "image: 'redis:7', command: [sh, -c, 'echo sentinel monitor main 10.0.0.1 6379 2 > /data/s.conf; redis-sentinel /data/s.conf']"),
	} {
		b, _ := ran(t, manifest, "node-lost")
		require.Contains(t, strings.Join(b.base.lines(), "\n"), line)
		failovers := 0
		for i := range b.Len() {
			result, err := b.Run(t.Context(), i)
			require.NoError(t, err)
			require.Equal(t, ByHand, result.Verdict, result.Reason)
			failovers += result.Failovers
		}
		require.Equal(t, 1, failovers, "that of the node with the primary")
	}
}

// A member's own words and the rule behind them are the reason.
func TestTroubleIsTheReason(t *testing.T) {
	watched := strings.Replace(kept("3", "image: 'redis:7', command: [redis-server, --appendonly, 'yes']"), "  volumeClaimTemplates",
		"        - {name: sentinel, image: 'redis:7', command: [redis-sentinel, /data/sentinel.conf], volumeMounts: [{name: data, mountPath: /data}]}\n  volumeClaimTemplates", 1) +
		"---\n{apiVersion: v1, kind: Service, metadata: {name: primary}, spec: {selector: {app: db, role: primary}, ports: [{port: 6379}]}}\n"
	_, is := ran(t, watched+mayLabelPods, "blackout")
	require.Equal(t, No, is["blackout"].Verdict)
	require.Contains(t, is["blackout"].Reason, "the addresses have changed")
	require.Contains(t, is["blackout"].Reason, "resolve-hostnames")
}

// A ring loses what it has not synced yet, which is accepted, and its clients can read old values.
func TestLagOfARing(t *testing.T) {
	ring := strings.Replace(kept("3", "image: 'cassandra:5', env: [{name: CASSANDRA_SEEDS, value: db-0.db}]"), "mountPath: /data", "mountPath: /var/lib/cassandra", 1)
	b, is := ran(t, strings.Replace(ring, "port: 1000", "port: 9042", 1), "blackout")
	require.Equal(t, Lost, is["blackout"].Verdict)
	require.Contains(t, is["blackout"].Accepted, "commitlog_sync")

	c := b.Card([]Result{{Drill: "blackout", Verdict: Yes, Services: []Service{{Name: "db", Old: 2}}}})
	require.Contains(t, string(text(t, c, 200)), "stale reads: clients of db read values older than an acknowledged write, in blackout")
}

// A scenario is begun with the process that can restore the backups of the manifests.
func TestRecogniseForBackups(t *testing.T) {
	etcd := kept("3", "image: 'etcd:3.6', command: [etcd, --data-dir=/data, '--initial-cluster=db-0=http://db-0.db:2380,db-1=http://db-1.db:2380,db-2=http://db-2.db:2380']")
	const restore = "---\n{apiVersion: batch/v1, kind: Job, metadata: {name: r}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: r, image: 'etcd:3.6', command: [etcdutl, snapshot, restore, /f]}]}}}}\n"
	for manifest, process := range map[string]string{etcd: "process: etcd", etcd + restore: "process: raft"} {
		known, err := Recognise(fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, []string{"m.yaml"})
		lines := known.Runs
		require.NoError(t, err)
		require.Contains(t, lines[0], process)
	}
}
