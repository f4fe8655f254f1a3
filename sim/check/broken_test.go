package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
)

// A ring whose pods all came back empty has survived nothing, although its seed answers.
func TestEmptiedRing(t *testing.T) {
	ring, _, _ := strings.Cut(kept("3", "image: 'cassandra:5', env: [{name: CASSANDRA_SEEDS, value: db-0.db}]", "mountPath: /data", "mountPath: /var/lib/cassandra", "port: 1000", "port: 9042"), "  volumeClaimTemplates")
	_, is := ran(t, ring+"      volumes: [{name: data, emptyDir: {}}]\n", "node-upgrade")
	require.Equal(t, Lost, is["node-upgrade"].Verdict, is["node-upgrade"].Reason)
	require.Contains(t, is["node-upgrade"].Reason, "emptyDir")
}

func TestPrimariesThatStay(t *testing.T) {
	b, _ := ran(t, kept("3", "image: 'example.com/ours:1', command: [patroni, /patroni.yml]"), "kill")
	for until, verdict := range map[string]string{"": No, "the cut ends": ByHand} {
		facts := Result{Stuck: []Stuck{{Object: "StatefulSet db", Until: until, Facts: Facts{Symptom: why.SeveralPrimaries}}}}
		e := evidence{facts: &facts, hits: b.hitsOf(&b.runs[0], nil)}
		require.Equal(t, verdict, e.broken(Claim{Verdict: ByHand}).Verdict)
	}
}

const threeOfEtcd = "image: 'etcd:3.6', command: [etcd, --data-dir=/data, '--initial-cluster=db-0=http://db-0.db:2380,db-1=http://db-1.db:2380,db-2=http://db-2.db:2380']"

func TestNewVolumeForEtcd(t *testing.T) {
	b, _ := ran(t, kept("3", threeOfEtcd), "start")
	empty := typed("kubectl delete pvc data-db-2")
	empty.Remarks = []why.Remark{{Topic: why.FillsFromPeers, Text: "any words"}}
	offered := func(outcome string, diskGone bool) string {
		empty.Proof.Outcome = outcome
		is := Result{Stuck: []Stuck{{Object: "Pod db-2", State: "Pending", Facts: Facts{Cures: []Cure{empty}, DiskGone: diskGone}}}}
		b.base.forReader(&is)
		return strings.Join(is.Stuck[0].Cure, "\n")
	}
	require.Contains(t, offered("db-2 is Ready", true), "etcdctl member remove")
	require.Empty(t, offered("", true), "it was not tried")
	require.Empty(t, offered("db-2 is Ready", false), "the claim still has the data")
}

// A pod without a grace period leaves a lost node, and gets its volume after the force detach.
func TestForceDetachNeedsNobody(t *testing.T) {
	_, is := ran(t, kept("3", threeOfEtcd, "      containers:", "      terminationGracePeriodSeconds: 0\n      containers:"), "node-lost")
	lost := is["node-lost"]
	require.Equal(t, Yes, lost.Verdict, lost.Reason)
	require.Zero(t, pair{before: &lost, after: &Result{Drill: "node-lost", Verdict: ByHand}}.judge().Effect, "that is no reason against a grace period")
}

func TestSurvivedWithSomeSeeds(t *testing.T) {
	var c comparison
	c.add("drain", pair{before: &Result{Verdict: ByHand}, after: &Result{Verdict: Yes}}, pair{before: &Result{Verdict: Lost}, after: &Result{Verdict: Yes}})
	require.Equal(t, "with this change, drain passes with every seed that sim tried (now only with some); other drills were not compared", new(c.proof("")).text(false, false))
}

func TestMongoOnLocalhost(t *testing.T) {
	for main, fails := range map[string]bool{
		"image: 'mongo:7', command: [mongod, --replSet, rs]":                          true,
		"image: 'mongo:3.4', command: [mongod, --replSet, rs]":                        false,
		"image: 'mongo:7', args: [mongod, --replSet, rs]":                             false,
		"image: 'mongo:7', command: [mongod, --replSet, rs, --bind_ip, 0.0.0.0]":      false,
		"image: 'mongo:7', command: [mongod, --replSet, rs, --config, /etc/our.conf]": false,
	} {
		a := found(t, memberOf("3", main), "does-not-start")
		require.Equal(t, fails, a != nil, main)
		if fails {
			require.Contains(t, a.YAML, "--bind_ip_all")
		}
	}
}

func TestInitContainerBeginsGalera(t *testing.T) {
	const init = `      volumes: [{name: conf, emptyDir: {}}]
      initContainers:
        - name: decide
          image: 'mariadb:11'
          volumeMounts: [{name: data, mountPath: /data}, {name: conf, mountPath: /conf}]
          command: [sh, -c, 'getent hosts db-1.db || { sed -i "s/safe_to_bootstrap: 0/safe_to_bootstrap: 1/" /data/grastate.dat; printf "[mysqld]\nwsrep-new-cluster\n" > /conf/first.cnf; }']
      containers:`
	b, is := ran(t, kept("3", "image: 'mariadb:11', args: [--datadir=/data, --wsrep-on=ON, '--wsrep-cluster-address=gcomm://db-0.db,db-1.db,db-2.db']",
		"      containers:", init, "/data}]}", "/data}, {name: conf, mountPath: /etc/mysql/conf.d}]}"), "kill")
	require.Equal(t, NotSimulated, is["kill"].Verdict, is["kill"].Reason)
	require.Contains(t, is["kill"].Reason, "the init container decide")
	require.True(t, b.base.ForcesBootstrap(&b.base.Sets[0]))
}

func TestLatestEtcdHasAShell(t *testing.T) {
	for tag, fails := range map[string]bool{":latest": false, "": false, ":v3.5.9": true} {
		a := found(t, memberOf("1", "image: 'quay.io/coreos/etcd"+tag+"', command: [/bin/sh, -c, 'exec etcd --data-dir /data']"), "does-not-start")
		require.Equal(t, fails, a != nil, tag)
	}
}
