package failures

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/whatif/harm"
	"statefulsim/sim/whatif/workloads"
)

// harmsOfDrain returns what the drain of a1 does.
func harmsOfDrain(t *testing.T, nodes, steps, manifest string, runs ...string) []harm.Harm {
	t.Helper()
	p, err := NewPlan(dumpOf(t, nodes, steps, manifest), Options{Seed: 1, Options: workloads.Options{Runs: runs}})
	require.NoError(t, err)
	row, err := p.Play(t.Context(), slices.Index(p.Failures, Failure{Drain, "a1"}))
	require.NoError(t, err)
	return row.Harms
}

func TestEachCauseGetsOnlyItsChanges(t *testing.T) {
	harms := harmsOfDrain(t, "a1 b1", "", workload("Deployment", 1, "1", "nodeSelector: {topology.kubernetes.io/zone: a}"))
	require.Len(t, harms, 2)
	assert.Regexp(t, `^Tried: scale app to 2, and add .*Then it is not hurt`, remedyOf(&harms[0]))
	assert.Regexp(t, `^Tried: add a node like a1 in a\. Then it is down for .* only one replica`, remedyOf(&harms[1]))
}

func TestAChangeThatOnlyRenamesTheCauseIsNoRemedy(t *testing.T) {
	harms := []harm.Harm{harmTo("db", harm.SingleReplica, harm.Down)}
	harms[0].Changes = []harm.Change{{Kind: harm.AddReplicas, Says: "scale", Commands: []string{"kubectl scale"}}}
	bugs, err := harm.Mend("drain", harms, func([]harm.Change) ([]harm.Harm, error) {
		return []harm.Harm{harmTo("db", harm.OneNode, harm.Down)}, nil
	})
	require.NoError(t, err)
	require.Empty(t, bugs)
	text := textOf(t, tableOf(t, someRows(harms...)), true)
	assert.Contains(t, text, "No change that was tried helps: scale.")
	assert.NotContains(t, text, "kubectl scale")
}

func TestWorkloadsWithDataAreNotScaled(t *testing.T) {
	const claim = ", {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
	for _, c := range []struct {
		manifest string
		runs     []string
		doubt    workloads.DoubtKind
	}{
		{workload("Deployment", 1, "1", "volumes: [{name: d, persistentVolumeClaim: {claimName: d}}]") + claim, nil, workloads.SharedVolume},
		{workload("Deployment", 1, "1", "volumes: [{name: d, hostPath: {path: /d}}]"), nil, workloads.SharedVolume},
		{strings.Replace(workload("Deployment", 1, "1", ""), "app:1", "redis:7", 1), nil, workloads.SeparateData},
		{workload("StatefulSet", 1, "1", ""), nil, workloads.OwnVolumes},
		{workload("StatefulSet", 1, "1", ""), []string{"app=etcd"}, workloads.NeedsMembers},
	} {
		harms := harmsOfDrain(t, "a1", later, c.manifest, c.runs...)
		h := harms[slices.IndexFunc(harms, func(h harm.Harm) bool { return h.Cause.Kind == harm.SingleReplica })]
		require.NotNil(t, h.Doubt, c.manifest)
		assert.Equal(t, c.doubt, h.Doubt.Kind)
		assert.Nil(t, h.Remedy)
		assert.Contains(t, remedyOf(&h), "?")
	}
}

func TestOneNodeIsOneCause(t *testing.T) {
	db := strings.NewReplacer(": app}", ": db}").Replace(workload("StatefulSet", 2, "1", ""))
	table := tableOf(t, rowsOf(t, dumpOf(t, "a1", "", workload("Deployment", 1, "1", ""), db), Options{Seed: 1}))
	text := textOf(t, table, true)
	require.Len(t, table.Findings, 1, text)
	assert.Equal(t, "only-node:node/a1", table.Findings[0].ID)
	assert.Contains(t, text, "If a1 is drained or lost, 2 workloads are down and stay so.")
}
