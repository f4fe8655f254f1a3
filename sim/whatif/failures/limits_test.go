package failures

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/view/limits"
)

func TestWhatTheModelsDoNotCover(t *testing.T) {
	const service = "{apiVersion: v1, kind: Service, metadata: {name: app}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: app}}}"
	etcd := strings.Replace(workload("StatefulSet", 3, "1", ""), "image: 'app:1'", "image: 'quay.io/coreos/etcd:v3.4.1', "+
		"volumeMounts: [{name: data, mountPath: /data}], command: [sh, -c, 'etcdctl member update 1; exec etcd --data-dir=/data "+
		"--initial-cluster=app-0=http://app-0.app:2380,app-1=http://app-1.app:2380,app-2=http://app-2.app:2380']", 1)
	table := tableOf(t, rowsOf(t, dumpOf(t, "a1", "{at: 2m, joinNode: {name: a2, zone: a, readyAfter: 10s}}", service, etcd), Options{Seed: 1}), "*=known")
	require.NotEmpty(t, table.Limits)
	assert.Equal(t, limits.StartScript, table.Limits[len(table.Limits)-1].Situation)
	assert.True(t, table.Passed)
	assert.Regexp(t, "^OPEN .* not simulated", table.Verdict)
	assert.Contains(t, strings.Join(strings.Fields(textOf(t, table, false)), " "), `its start script runs "etcdctl member update"`)
}

func TestClusteredSoftwareWithoutAModelIsNamed(t *testing.T) {
	broker := strings.Replace(workload("StatefulSet", 3, "1", ""), "app:1", "emqx/emqx:5.8.0", 1)
	table := tableOf(t, rowsOf(t, dumpOf(t, "a1 a2 a3", "", broker), Options{Seed: 1}), "*=known")
	assert.Contains(t, table.Verdict, "not simulated: the clustering of app")
}

func TestHeadlineCountsAllThatGoesDown(t *testing.T) {
	db := strings.ReplaceAll(workload("StatefulSet", 1, "1", ""), ": app}", ": db}")
	d := dumpOf(t, "a1", later, workload("Deployment", 1, "1", ""), db)
	table := tableOf(t, rowsOf(t, d, Options{Seed: 1}))
	assert.Contains(t, table.Verdict, "2 workloads go down, and 1 of them stays down")
}
