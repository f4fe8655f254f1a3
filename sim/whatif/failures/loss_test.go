package failures

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/whatif/harm"
)

func TestLostDataIsTheWorstCost(t *testing.T) {
	const mongo = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: app}, spec: {replicas: 1, serviceName: app, selector: {matchLabels: {app: app}}, " +
		"template: {metadata: {labels: {app: app}}, spec: {volumes: [{name: data, emptyDir: {}}], containers: [{name: main, image: 'mongo:7', " +
		"volumeMounts: [{name: data, mountPath: /data/db}]}]}}}}"
	for id, c := range map[string]struct{ steps, set, says string }{
		"claim-terminating:default/app": {"{at: 2m, kubectl: delete pvc data-app-0 --wait=false}", workload("StatefulSet", 2, "1", ""), "data-app-0 is deleted"},
		"data-not-kept:default/app":     {"", mongo, "app has its data in the emptyDir data"},
	} {
		table := tableOf(t, rowsOf(t, dumpOf(t, "a1 a2", c.steps, c.set), Options{Seed: 1}))
		require.NotEmpty(t, table.Findings)
		assert.False(t, table.Passed)
		assert.Equal(t, id, table.Findings[0].ID)
		assert.Equal(t, DataLoss, table.Findings[0].Cost)
		assert.Contains(t, strings.Join(strings.Fields(textOf(t, table, false)), " "), c.says)
	}
}

// scratchMongo has two replicas that keep their data in an emptyDir.
const scratchMongo = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: app}, spec: {replicas: 2,
  serviceName: app, selector: {matchLabels: {app: app}}, template: {metadata: {labels: {app: app}}, spec: {
  volumes: [{name: data, emptyDir: {}}],
  containers: [{name: main, image: 'mongo:7', volumeMounts: [{name: data, mountPath: /data/db}]}]}}}}`

func TestAFixThatLosesDataSaysSo(t *testing.T) {
	for cause, manifests := range map[harm.Kind]string{
		harm.BudgetNever: scratchMongo + ", " + budget("app", "maxUnavailable: 0"), // only the PDB keeps the data
		harm.OneNode:     scratchMongo,                                             // the rollout itself loses it
	} {
		harms := harmsOfDrain(t, "a1", later, manifests)
		at := slices.IndexFunc(harms, func(h harm.Harm) bool { return h.Cause.Kind == cause })
		require.NotEqual(t, -1, at, cause)
		assert.Len(t, harms[at].Remedy.Destroys, 2, cause)
		assert.Regexp(t, `^Tried: .* This loses data: .* app-0 is in the emptyDir data`, remedyOf(&harms[at]))
	}
}

func TestAFixThatTradesABlockedDrainForALastingOutageIsNone(t *testing.T) {
	pinned := workload("Deployment", 1, "1", "nodeSelector: {kubernetes.io/hostname: a1}")
	harms := harmsOfDrain(t, "a1 b1", "", pinned+", "+budget("app", "minAvailable: 1"))
	require.Len(t, harms, 1)
	assert.Empty(t, harms[0].Remedy.Changes)
}
