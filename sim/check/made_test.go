package check

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
	"statefulsim/sim/simtest/heavy"
)

func mysqlCluster(spec string) string {
	return "{apiVersion: mysql.presslabs.org/v1alpha1, kind: MysqlCluster, metadata: {name: shop}, spec: {secretName: root, volumeSpec: {persistentVolumeClaim: {}}, " + spec + "}}\n"
}

// Advice names a field of the MysqlCluster, and no command changes what its operator manages.
func TestMysqlClusterIsOperated(t *testing.T) {
	heavy.Test(t)
	c := cardOf(t, mysqlCluster(`replicas: 2, minAvailable: "2"`), "slow-start", "drain")
	var found []string
	for _, a := range c.Advice {
		found = append(found, a.Rule+" "+a.Path+" "+a.YAML)
		assert.NotContains(t, a.Path+a.YAML, "Probe")
		assert.NotContains(t, a.Path, "template")
	}
	assert.Contains(t, found, `budget-blocks spec.minAvailable minAvailable: "1"`)
	var fixes []string
	for _, r := range c.Results {
		for _, s := range r.Stuck {
			fixes = append(fixes, s.Cure...)
		}
	}
	assert.NotContains(t, strings.Join(fixes, "\n"), "kubectl patch")
}

func TestOneOfSeveralIsNotTheOnlyPod(t *testing.T) {
	base, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(mysqlCluster("replicas: 3"))}}, "check", []string{"m.yaml"}, usual(Options{}))
	require.NoError(t, err)
	assert.False(t, (&Suite{base: base}).alone(&Result{Verdict: No}))
}

// A rollout of a bad image stops at its first pod.
func TestBadUpdateEmptiesOneMember(t *testing.T) {
	const kafka = "{apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: db}, spec: {kafka: {replicas: 1, storage: {type: persistent-claim, size: 9Gi}}, zookeeper: {replicas: 3, storage: {type: ephemeral}}}}"
	for _, r := range cardOf(t, kafka, "bad-update").Results {
		assert.NotContains(t, r.Reason, "every member")
	}
}

func TestPolicyBlocksInitialisingJob(t *testing.T) {
	const mongo = `{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 27017}]}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 3, serviceName: db, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}},
  spec: {containers: [{name: db, image: "mongo:7", args: [--replSet, rs, --bind_ip_all], ports: [{containerPort: 27017}]}]}}}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: init}, spec: {template: {spec: {restartPolicy: OnFailure,
  containers: [{name: init, image: "mongo:7", command: [mongosh, --host, db-0.db, --eval, 'rs.initiate({_id: "rs", members: [{_id: 0, host: "db-0.db:27017"}, {_id: 1, host: "db-1.db:27017"}, {_id: 2, host: "db-2.db:27017"}]})']}]}}}}`
	const members = "podSelector: {matchLabels: {app: db}}, ingress: [{from: [{podSelector: {matchLabels: {app: db}}}"
	blocks := func(a Advice) bool { return a.Rule == "policy-blocks" }
	c := cardOf(t, withPolicy(mongo, members+"]}]"), "start")
	at := slices.IndexFunc(c.Advice, blocks)
	require.GreaterOrEqual(t, at, 0)
	assert.Equal(t, rules.Must, c.Advice[at].Severity)
	assert.Equal(t, "no policy allows connections from init to db (port 27017)", c.Advice[at].What)
	assert.Contains(t, c.Results[0].Reason, "Job init should join the members into a cluster, but the NetworkPolicy p blocks it")
	assert.False(t, slices.ContainsFunc(advised(t, withPolicy(mongo, members+", {podSelector: {matchLabels: {job-name: init}}}]}]"), ""), blocks))
}
