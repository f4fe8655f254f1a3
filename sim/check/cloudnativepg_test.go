package check

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
)

func postgresWith(fields string) string {
	return strings.Replace(postgresCluster, "instances: 1", fields, 1)
}

func TestCloudNativePGOutages(t *testing.T) {
	c := cardOf(t, postgresWith("instances: 2"), "delete", "disk-full")
	require.Len(t, c.Results, 5) // the start, and each drill on each pod
	assert.Contains(t, c.Results[1].Reason, "open sessions add up to 180 s")
	assert.Contains(t, strings.Join(c.Assumed, "\n"), "spec.smartShutdownTimeout")
	seconds, _ := c.Results[3].down()
	assert.GreaterOrEqual(t, seconds, 115.0)
	assert.Equal(t, Yes, c.Results[3].Verdict)
	assert.Contains(t, c.Results[3].Reason, "does not fail over")
	for fields, seconds := range map[string]int{"smartShutdownTimeout: 15": 15, "smartShutdownTimeout: 0": 0, "stopDelay: 180": 0} {
		assert.Equal(t, seconds, baseOf(t, postgresWith(fields)).resources()[0].Lingers, fields)
	}
}

func TestNoClientAtStatusPort(t *testing.T) {
	plain := strings.Replace(asking, "CONTAINER", `image: "postgres:17"`, 1)
	for _, c := range []struct {
		manifest, selector, port string
		served                   bool
	}{
		{postgresCluster, "cnpg.io/cluster: db", "port: 8000", false},
		{postgresCluster, "cnpg.io/cluster: db", "port: 9187", false},
		{postgresCluster, "cnpg.io/cluster: db", "port: 6000, targetPort: 5432", true},
		{plain, "app: db", "name: healthz, port: 8000", false},
		{plain, "app: db", "port: 9187, targetPort: metrics", false},
		{plain, "app: db", "name: status, port: 5432", true},
	} {
		base := baseOf(t, c.manifest+"\n---\n{apiVersion: v1, kind: Service, metadata: {name: extra}, spec: {selector: {"+c.selector+"}, ports: [{"+c.port+"}]}}\n")
		assert.Equal(t, c.served, strings.Contains(base.list(), "extra"), c.port)
	}
}

// The advice fits what the cluster has, and is gone once it is followed.
func TestCloudNativePGBackupAdvice(t *testing.T) {
	plugin, store := postgresWith("plugins: [{name: barman-cloud.cloudnative-pg.io}]"), postgresWith("backup: {barmanObjectStore: {destinationPath: 's3://b'}}")
	scheduled := func(fields string) string {
		return "---\n{apiVersion: postgresql.cnpg.io/v1, kind: ScheduledBackup, metadata: {name: daily}, spec: {cluster: {name: db}, schedule: '@daily', " + fields + "}}\n"
	}
	unsaved := func(tip rules.Tip) bool { return tip.Rule.ID == "no-backup" }
	const uses = "pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}"
	for manifest, want := range map[string]string{
		postgresCluster: "", postgresCluster + scheduled(""): "",
		plugin: uses, plugin + scheduled(""): uses, plugin + scheduled("method: plugin"): uses,
		strings.Replace(store, "name: db", "name: db, namespace: shop", 1): "kind: ScheduledBackup\nmetadata: {name: db-daily, namespace: shop}",
		store + scheduled("suspend: true"):                                 "suspend: false",
		postgresWith("backup: {volumeSnapshot: {}}") + scheduled(""):       "method: volumeSnapshot",
	} {
		base := baseOf(t, manifest)
		tips := base.Judge()
		at := slices.IndexFunc(tips, unsaved)
		require.GreaterOrEqual(t, at, 0, manifest)
		assert.Contains(t, tips[at].YAML, want, manifest)
		assert.Equal(t, want == "", strings.Contains(tips[at].Why, "needs a place"), manifest)
		if want != "" {
			changed, err := base.following(&tips[at])
			require.NoError(t, err, manifest)
			assert.False(t, slices.ContainsFunc(changed.Judge(), unsaved), tips[at].Patch())
		}
	}
}

func TestCloudNativePGOnLocalDisks(t *testing.T) {
	for class, advised := range map[string]bool{"local-path": true, "gp3": false} {
		base := baseOf(t, strings.Replace(postgresWith("instances: 2"), "size: 10Gi", "size: 10Gi, storageClass: "+class, 1))
		assert.Equal(t, advised, slices.ContainsFunc(base.Judge(), func(tip rules.Tip) bool { return tip.Rule.ID == "volume-kept-once" }), class)
	}
}
