package check

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/simtest/heavy"
)

const (
	postgresCluster = `apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: db}
spec:
  instances: 1
  storage: {size: 10Gi}
  monitoring: {enablePodMonitor: true}
`
	kafkaPools = `{apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: log}, spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 2}}}}
---
{apiVersion: kafka.strimzi.io/v1, kind: KafkaNodePool, metadata: {name: b, labels: {strimzi.io/cluster: log}}, spec: {replicas: 3, roles: [broker], storage: {type: persistent-claim, size: 9Gi}}}
---
{apiVersion: kafka.strimzi.io/v1, kind: KafkaNodePool, metadata: {name: c, labels: {strimzi.io/cluster: log}}, spec: {replicas: 1, roles: [controller], storage: {type: persistent-claim, size: 9Gi}}}
`
)

func TestResourceOfOperator(t *testing.T) {
	c := cardOf(t, postgresCluster, "drain")
	require.Equal(t, No, c.Results[1].Verdict)
	assert.NotContains(t, strings.Join(c.Results[1].Stuck[0].Cure, "\n"), "pdb", "the operator would undo a change to its budget")
	var found []string
	for _, a := range c.Advice {
		found = append(found, strings.Join([]string{a.Severity, a.Rule, a.Object, a.Where, a.Path}, " "))
	}
	assert.ElementsMatch(t, []string{"must one-replica Cluster db m.yaml:5:14 spec.instances", "should no-backup Cluster db m.yaml:4:1 spec.backup",
		"should no-requests Cluster db m.yaml:4:1 spec.resources"}, found)
	assert.Contains(t, c.Advice[0].Proof, "1 more drill passes (drain)")
	assert.Contains(t, c.Assumed[0], "Cluster db runs as the StatefulSet db")
	assert.Equal(t, "these fields in the spec of Cluster db: monitoring", c.Beyond[0])
}

func TestFixEditsResource(t *testing.T) {
	heavy.Test(t)
	f, _ := fixed(t, Search{Check: checker(t, Options{Drills: []string{"drain"}})}, postgresCluster)
	require.Len(t, f.Files, 1)
	assert.Equal(t, strings.Replace(postgresCluster, "instances: 1", "instances: 3", 1)+"  postgresql:\n    synchronous: {method: any, number: 1}\n", string(f.Files[0].After))
	assert.True(t, f.Passed)
}

// Each operator's database starts and survives an update, and no advice is about what the operator creates.
func TestEveryOperator(t *testing.T) {
	const claim = "{resources: {requests: {storage: 9Gi}}}"
	resource := func(group, kind, spec string) string {
		return "{apiVersion: " + group + "/v1, kind: " + kind + ", metadata: {name: db}, spec: {" + spec + "}}\n"
	}
	for _, manifest := range []string{
		resource("acid.zalan.do", "postgresql", "numberOfInstances: 2, volume: {size: 9Gi}, patroni: {synchronous_mode: true, failsafe_mode: true}"),
		resource("pxc.percona.com", "PerconaXtraDBCluster", "pxc: {size: 3, image: ours/sql, volumeSpec: {persistentVolumeClaim: "+claim+"}}"),
		resource("moco.cybozu.com", "MySQLCluster", "replicas: 3, volumeClaimTemplates: [{metadata: {name: mysql-data}, spec: "+claim+"}]"),
		resource("kafka.strimzi.io", "Kafka", "kafka: {replicas: 1, storage: {type: persistent-claim, size: 9Gi}}, zookeeper: {replicas: 1, storage: {type: persistent-claim, size: 9Gi}}"),
		resource("elasticsearch.k8s.elastic.co", "Elasticsearch", "version: 8.15.0, nodeSets: [{name: a, count: 1}]"),
		resource("rabbitmq.com", "RabbitmqCluster", "replicas: 3"),
	} {
		c := cardOf(t, manifest, "restart")
		for _, r := range c.Results {
			assert.Equal(t, Yes, r.Verdict, "%s%s: %s", manifest, r.Drill, r.Reason)
		}
		for _, a := range c.Advice {
			assert.True(t, a.tip.OfResource, "%s%s: %s", manifest, a.Object, a.What)
		}
	}
}

func TestAdviceAboutResources(t *testing.T) {
	const (
		scheduled = "---\n{apiVersion: postgresql.cnpg.io/v1, kind: ScheduledBackup, metadata: {name: daily}, spec: {cluster: {name: db}, method: volumeSnapshot, schedule: '0 3 * * *'}}"
		spilo     = "{apiVersion: acid.zalan.do/v1, kind: postgresql, metadata: {name: db}, spec: {numberOfInstances: 2, volume: {size: 1Gi}}}"
	)
	with := func(fields string) string { return strings.Replace(postgresCluster, "instances: 1", fields, 1) }
	for want, manifest := range map[string]string{
		"operator-refuses Cluster db":           with("maxSyncReplicas: 1"),
		"waits-for-all Cluster db":              with("instances: 2\n  postgresql: {synchronous: {method: any, number: 1}}"),
		"async-replication Cluster db":          with("instances: 3"),
		"schedule-fields ScheduledBackup daily": with("backup: {volumeSnapshot: {}}") + scheduled,
		"no-failsafe postgresql db":             spilo,
		"no-backup postgresql db":               spilo,
	} {
		base, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "check", []string{"m.yaml"}, Options{})
		require.NoError(t, err)
		var found []string
		for _, tip := range base.Judge() {
			if found = append(found, tip.Rule.ID+" "+tip.Object); tip.Writes() {
				changed, err := base.following(&tip)
				require.NoError(t, err, tip.Patch())
				assert.False(t, slices.ContainsFunc(changed.Judge(), func(left rules.Tip) bool { return left.Rule == tip.Rule }), "it stays after\n%s", tip.Patch())
			}
		}
		assert.Contains(t, found, want)
	}
}

func TestNoFixEditsWhatOperatorCreates(t *testing.T) {
	base, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(kafkaPools + "---\n" + postgresCluster)}}, "check", []string{"m.yaml"}, Options{})
	require.NoError(t, err)
	stuck := Stuck{Object: "PodDisruptionBudget log-kafka"}
	stuck.Cures = []Cure{typed("kubectl patch pdb log-kafka -p {}"), typed("kubectl patch pdb web -p {}"), typed("kubectl delete pvc pgdata-db-1")}
	base.heedOperators(&stuck)
	stuck.word()
	assert.Equal(t, []string{"kubectl patch pdb web -p {}", "kubectl delete pvc db-1"}, stuck.Cure)
}

func TestPoolsAreOneKafka(t *testing.T) {
	c := cardOf(t, kafkaPools, "blackout")
	require.Len(t, c.Results, 2)
	assert.Len(t, c.Results[1].Services, 1)
	assert.Contains(t, c.Results[1].Accepted, "by design: Kafka does not sync")
}

func TestBesideResource(t *testing.T) {
	advised := func(manifest string) (ids []string) {
		files := &scenarios.Given{Files: []scenarios.GivenFile{{Name: "m.yaml", Data: []byte(manifest)}}}
		c, err := checker(t, Options{Drills: []string{"start"}})(t.Context(), files, nil)
		require.NoError(t, err)
		for _, a := range c.Advice {
			ids = append(ids, a.Rule)
		}
		return ids
	}
	const velero = "---\n{apiVersion: velero.io/v1, kind: Schedule, metadata: {name: all, namespace: velero}, spec: {schedule: '0 3 * * *', template: {}}}\n"
	assert.NotContains(t, advised(postgresCluster+velero), "no-backup")
	wrong := strings.NewReplacer("name: db", "name: other", "instances: 1", "instances: many").Replace(postgresCluster)
	assert.Contains(t, advised(postgresCluster+"---\n"+wrong), rules.Refused)

	accepting := strings.Replace(postgresCluster, "name: db", "name: db, namespace: test, annotations: {accept.statefulsim/one-replica: only tests}", 1)
	c := cardOf(t, postgresCluster+"---\n"+accepting, "start")
	assert.Contains(t, c.Verdict, "1 thing must change")
	assert.Contains(t, strings.Join(c.Assumed, "\n"), "is called db-test here")
}

// Each of these ends as the operator's source says, and not as a StatefulSet would.
func TestOperatorsFollowTheirSource(t *testing.T) {
	const (
		spilo  = "{apiVersion: acid.zalan.do/v1, kind: postgresql, metadata: {name: db}, spec: {numberOfInstances: 1, volume: {size: 1Gi}}}"
		xtraDB = "{apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBCluster, metadata: {name: db}, spec: {pxc: {size: 3, volumeSpec: {emptyDir: {}}}}}"
		broker = "{apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: log}, spec: {kafka: {}}}\n---\n" +
			"{apiVersion: kafka.strimzi.io/v1, kind: KafkaNodePool, metadata: {name: a, labels: {strimzi.io/cluster: log}}, " +
			"spec: {replicas: 1, roles: [broker, controller], storage: {type: persistent-claim, size: 9Gi}}}"
	)
	for _, r := range cardOf(t, postgresWith("instances: 2"), "node-cut").Results {
		assert.Equal(t, Yes, r.Verdict, "nobody is promoted while the replica streams: %s", r.Reason)
	}
	rollback := cardOf(t, postgresWith("instances: 3"), "bad-update").Results[1]
	assert.Equal(t, ByHand, rollback.Verdict, "the broken pod stays")
	assert.True(t, slices.ContainsFunc(rollback.Stuck, func(s Stuck) bool { return s.Resource == "Cluster db" }))
	assert.NotContains(t, cardOf(t, postgresWith("instances: 2"), "node-lost").Results[1].Stuck[0].Rule, "StatefulSet")
	c := cardOf(t, spilo, "bad-update")
	seconds, _ := c.Results[1].down()
	assert.InDelta(t, 600, seconds, 30)
	assert.Empty(t, c.Missing)
	assert.Equal(t, NotSimulated, cardOf(t, strings.Replace(xtraDB, "emptyDir: {}", "persistentVolumeClaim: {resources: {requests: {storage: 9Gi}}}", 1), "bad-update").Results[1].Verdict)
	assert.Contains(t, cardOf(t, broker, "hang").Results[1].Reason, "the livenessProbe checks only that the process exists")
}

func TestNamedVolumeIsAssumed(t *testing.T) {
	c := cardOf(t, strings.Replace(postgresCluster, "size: 10Gi", "size: 10Gi, pvcTemplate: {storageClassName: san, volumeName: made-elsewhere}", 1), "kill")
	assert.Equal(t, Yes, c.Results[0].Verdict, c.Results[0].Reason)
}
