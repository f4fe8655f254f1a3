package failures

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/whatif/harm"
	"statefulsim/sim/whatif/workloads"
)

// dumpOf returns the dump of a simulated cluster after five minutes. nodes are named after their zones: "a1 a2 b1".
func dumpOf(t *testing.T, nodes, steps string, manifests ...string) *lang.Dump {
	t.Helper()
	var list []string
	for _, name := range strings.Fields(nodes) {
		list = append(list, fmt.Sprintf("{name: %s, zone: %.1[1]s, cpu: '4'}", name))
	}
	text := fmt.Sprintf("for: 5m\ncluster: {nodes: [%s]}\nsteps: [%s]\nmanifests: [%s]\n", strings.Join(list, ", "), steps, strings.Join(manifests, ", "))
	s, err := scenarios.Parse("prod.yaml", []byte(text), fstest.MapFS{})
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	d, view := &lang.Dump{Name: "prod"}, rec.Frames[len(rec.Frames)-1].Store
	for _, kind := range store.Kinds() {
		d.Objects = slices.AppendSeq(d.Objects, view.Objects(kind))
	}
	d.Taken = d.Objects[0].GetCreationTimestamp().Add(s.For)
	return d
}

// workload is a Deployment, or a StatefulSet with volumes, called app. more are fields of its pods.
func workload(kind string, replicas int, cpu, more string) string {
	if more = "containers: [{name: main, image: 'app:1', resources: {requests: {cpu: '" + cpu + "'}}}], " + more + "}}"; kind == "StatefulSet" {
		more += ", serviceName: app, volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]"
	}
	return fmt.Sprintf("{apiVersion: apps/v1, kind: %s, metadata: {name: app}, spec: {replicas: %d, selector: {matchLabels: {app: app}}, "+
		"template: {metadata: {labels: {app: app}}, spec: {%s}}", kind, replicas, more)
}

func budget(name, rule string) string {
	return "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: " + name + "}, spec: {selector: {matchLabels: {app: app}}, " + rule + "}}"
}

const (
	overZones = "topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, " +
		"labelSelector: {matchLabels: {app: app}}}]"
	ownNode = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, " +
		"labelSelector: {matchLabels: {app: app}}}]}}"
	later = "{at: 2m, joinNode: {name: b1, zone: b, readyAfter: 10s}}"
)

func TestCausesAndChanges(t *testing.T) {
	for _, c := range []struct {
		name, nodes, steps string
		manifests          []string
		failure            Failure
		cause              harm.Kind
		effect             harm.Effect
		changes            []harm.ChangeKind // that leave no harm
	}{
		{"one replica", "a1", later, []string{workload("Deployment", 1, "1", "")},
			Failure{LoseNode, "a1"}, harm.SingleReplica, harm.Down, []harm.ChangeKind{harm.AddReplicas}},
		{"one node", "a1", later, []string{workload("Deployment", 2, "1", "")},
			Failure{Drain, "a1"}, harm.OneNode, harm.Down, []harm.ChangeKind{harm.SpreadPods}},
		{"last in its zone", "a1 b1", "", []string{workload("StatefulSet", 2, "1", overZones)},
			Failure{LoseNode, "a1"}, harm.NoOtherNode, harm.Short, []harm.ChangeKind{harm.AddNodes}},
		{"full", "a1 b1", "", []string{workload("Deployment", 2, "3", "")},
			Failure{LoseZone, "a"}, harm.NoRoom, harm.Short, []harm.ChangeKind{harm.AddNodes}},
		{"apart", "a1 a2", "", []string{workload("Deployment", 2, "1", ownNode)},
			Failure{Drain, "a1"}, harm.AntiAffinity, harm.Short, []harm.ChangeKind{harm.AddNodes}},
		{"spread", "a1 b1", "", []string{workload("Deployment", 4, "100m", overZones)},
			Failure{LoseZone, "a"}, harm.Spread, harm.Short, []harm.ChangeKind{harm.HonorTaints}},
		{"a budget hides that nothing fits", "a1 b1", "", []string{workload("StatefulSet", 2, "1", overZones), budget("app", "minAvailable: 2")},
			Failure{Drain, "a1"}, harm.BudgetNever, harm.Blocks, []harm.ChangeKind{harm.LoosenBudget, harm.AddNodes}},
		{"an update that waits", "a1 b1", "{at: 2m, kubectl: 'set image statefulset/app main=app:2'}, {at: 2m, failPull: {image: 'app:2'}}, " +
			"{at: 3m, kubectl: delete pod app-1}", []string{strings.Replace(workload("StatefulSet", 2, "1", ""), "serviceName",
			"updateStrategy: {type: OnDelete}, podManagementPolicy: Parallel, serviceName", 1)},
			Failure{Restart, "default/app-0"}, harm.BrokenTemplate, harm.Short, []harm.ChangeKind{harm.UndoRollout}},
		{"two budgets", "a1 b1", "", []string{workload("Deployment", 2, "1", ""), budget("one", "maxUnavailable: 1"), budget("two", "maxUnavailable: 1")},
			Failure{Drain, "a1"}, harm.SeveralBudgets, harm.Blocks, []harm.ChangeKind{harm.DeleteBudget}},
	} {
		t.Run(c.name, func(t *testing.T) {
			p, err := NewPlan(dumpOf(t, c.nodes, c.steps, c.manifests...), Options{Seed: 1})
			require.NoError(t, err)
			row, err := p.Play(t.Context(), slices.Index(p.Failures, c.failure))
			require.NoError(t, err)
			require.Len(t, row.Harms, 1)
			h := row.Harms[0]
			assert.Equal(t, c.cause, h.Cause.Kind)
			assert.Equal(t, c.effect, h.Effect)
			require.NotNil(t, h.Remedy)
			var changes []harm.ChangeKind
			for _, change := range h.Remedy.Changes {
				changes = append(changes, change.Kind)
			}
			assert.Equal(t, c.changes, changes, remedyOf(&h))
			assert.Empty(t, h.Remedy.Leaves)
		})
	}
}

// A lost zone takes its volumes with it, and that alone is no finding.
func TestWellSpreadClusterPasses(t *testing.T) {
	d := dumpOf(t, "a1 a2 b1 b2 c1 c2", "", workload("StatefulSet", 3, "1", overZones), budget("app", "maxUnavailable: 1"))
	table := tableOf(t, rowsOf(t, d, Options{Seed: 1}))
	assert.Equal(t, "PASS  prod gets through 3 of 3 lost zones, 6 of 6 lost nodes and 6 of 6 drains unhurt.", table.Verdict, textOf(t, table, true))
}

func TestAllVolumesInOneZone(t *testing.T) {
	table := tableOf(t, rowsOf(t, read(t, "testdata/one-zone.yaml.gz"), Options{Seed: 1, Options: workloads.Options{Runs: []string{"etcd=etcd"}}}))
	require.Len(t, table.Findings, 1, textOf(t, table, true))
	assert.Equal(t, "etcd has all three volumes in zone-a", table.Findings[0].Says)
	assert.Equal(t, "Tried: move etcd-1 to zone-b and etcd-2 to zone-c, one by one with their data. Then it is not hurt.",
		remedyOf(&table.Findings[0].Cases[0].Harm))
}

func TestWhatWouldNotComeBack(t *testing.T) {
	const tool = "{apiVersion: v1, kind: Pod, metadata: {name: tool}, spec: {nodeName: a1, containers: [{name: main, image: 'tool:1'}]}}"
	const steps = "{at: 2m, kubectl: scale statefulset app --replicas=1}, {at: 3m, deleteMachine: node b1}, " +
		"{at: 3m, kubectl: taint nodes a1 reserved=yes:NoSchedule}"
	d := dumpOf(t, "a1", "{at: 20s, joinNode: {name: b1, zone: b, readyAfter: 10s}}, {at: 1m, kubectl: scale statefulset app --replicas=2}, "+steps,
		workload("StatefulSet", 1, "1", overZones), tool)
	table := tableOf(t, rowsOf(t, d, Options{Seed: 1}))
	var latent []string
	for _, f := range table.Findings {
		if f.Latent {
			latent = append(latent, f.ID)
		}
	}
	assert.ElementsMatch(t, []string{"no-other-node:default/app", "no-controller:default/tool", "stranded-volume:default/data-app-1"}, latent,
		textOf(t, table, true))
}

func TestRecordedCluster(t *testing.T) {
	table := tableOf(t, rowsOf(t, read(t, "../testdata/clusters/5-drain-data-b1/before.yaml.gz"), Options{Seed: 1}))
	text := textOf(t, table, false)
	assert.Empty(t, table.Cluster.Broken)
	assert.Contains(t, text, "data/orders has only one replica")
	assert.Contains(t, text, "never allows an eviction")
	assert.LessOrEqual(t, strings.Count(text, "\n"), screenLines)
}

func TestDeadNodeIsSaidOnce(t *testing.T) {
	d := dumpOf(t, "a1 a2 b1 b2 c1 c2", "{at: 3m, crash: the node of app-0}", workload("StatefulSet", 3, "1", overZones))
	table := tableOf(t, rowsOf(t, d, Options{Seed: 1}))
	require.Len(t, table.Cluster.Broken, 2)
	assert.Equal(t, "app has 2 of 3 pods Ready", table.Cluster.Broken[1].String())
	require.Len(t, table.Findings, 1, textOf(t, table, true))
	assert.Equal(t, "waits-in-order:default/app", table.Findings[0].ID)
	assert.Len(t, table.Findings[0].Cases, 6, "the drain and the loss of the other two pods' nodes, and the loss of their zones")
}
