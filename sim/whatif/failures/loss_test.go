package failures

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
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
