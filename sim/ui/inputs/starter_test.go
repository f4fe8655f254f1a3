package inputs

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/view/report"
)

func starterRun(t *testing.T, manifests string) (rec *sim.Recording, notes string) {
	runs, lines, err := workloadIn(t, "", manifests).Runs(scenarios.Choice{})
	require.NoError(t, err)
	rec, err = sim.Run(t.Context(), runs[0], sim.Options{Seed: 1})
	require.NoError(t, err)
	return rec, strings.Join(lines, "\n")
}

func TestStarterWithoutPersistentStorage(t *testing.T) {
	bare, _, _ := strings.Cut(shop, "          volumeMounts")
	several := strings.Replace(bare, "replicas: 1", "replicas: 2", 1)
	web := strings.NewReplacer("shop", "a-web", "mysql:8.4.3", "example/web:1", "MYSQL_ROOT", "WEB").Replace(bare)
	for name, c := range map[string]struct {
		manifests    string
		warns, loses bool
	}{
		"with a PVC":         {shop, false, false},
		"one pod":            {bare, true, true},
		"no Service":         {strings.Replace(bare, "  serviceName: shop\n", "", 1), true, true},
		"separate databases": {several, true, true},
		"SQL Server":         {strings.Replace(several, "mysql:8.4.3", "mssql/server:2022-latest", 1), true, true},
		"the second set":     {web + "---\n" + several, true, true},
		"unknown software":   {web, true, false},
	} {
		t.Run(name, func(t *testing.T) {
			rec, notes := starterRun(t, c.manifests)
			assert.Equal(t, c.warns, strings.Contains(notes, "has no persistent storage"), notes)
			assert.Equal(t, c.loses, len(rec.Lost) > 0)
			assert.Equal(t, !c.loses, rec.Passed())
		})
	}
}

func spiloBehind(selector string) string {
	set := strings.NewReplacer("mysql:8.4.3", "ghcr.io/zalando/spilo-16:3.2-p3", "replicas: 1", "replicas: 2",
		"MYSQL_ROOT_PASSWORD", "PGPASSWORD_SUPERUSER", "/var/lib/mysql", "/home/postgres/pgdata").Replace(shop)
	return set + "---\n{apiVersion: v1, kind: Service, metadata: {name: shop, labels: {app: shop}}, " +
		"spec: {type: NodePort, ports: [{port: 5432, nodePort: 30432}], selector: {" + selector + "}}}\n"
}

func TestStarterWritesWhereASandboxDoes(t *testing.T) {
	for _, selector := range []string{"", "app: shop, spilo-role: master"} {
		_, preface := sandboxOf(t, spiloBehind(selector))
		assert.Contains(t, preface, "A client that writes")
		rec, notes := starterRun(t, spiloBehind(selector))
		assert.NotContains(t, notes, "does not test for data loss")
		require.Len(t, rec.Clients, 1)
		assert.Positive(t, rec.Clients[0].Acknowledged)
		assert.True(t, rec.Passed())
	}
}

func TestStarterNamesAGracePeriodOfZero(t *testing.T) {
	hasty := strings.Replace(spiloBehind(""), "containers:", "terminationGracePeriodSeconds: 0\n      containers:", 1)
	hasty = strings.Replace(hasty, "accessModes:", "storageClassName: local-path, accessModes:", 1) // no wait to attach
	rec, _ := starterRun(t, hasty)
	var text strings.Builder
	require.NoError(t, report.Text(&text, rec, report.Options{}))
	assert.Contains(t, text.String(), "Cause: shop-0 has terminationGracePeriodSeconds: 0")
}
