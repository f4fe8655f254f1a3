package explore

import (
	"os"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
)

func TestNobodyWasTold(t *testing.T) {
	base, err := scenarios.Parse("slow.yaml", []byte(`for: 1m
manifests: [manifests/mysql.yaml]
runs: {mysql: replicated}
clients: [{name: writer, writes: mysql-primary, rate: 1}]
alerts: {name: slow, rules: [{alert: Missing, expr: kube_statefulset_status_replicas_ready < kube_statefulset_replicas, for: 15m}]}
`), os.DirFS("../../scenarios"))
	require.NoError(t, err)
	counting, err := New(base, Options{Faults: []string{"crash"}})
	require.NoError(t, err)
	var counted Summary
	for seed := uint64(1); seed <= 5 && counted.Alerts.Unpaged == 0; seed++ {
		r, err := counting.Seed(t.Context(), seed)
		require.NoError(t, err)
		counted.Add(&r)
	}
	assert.Equal(t, counted.Seeds, counted.Passed)
	require.Contains(t, counted.Alerts.Answer("seed"), "and in 1 of them nobody was paged.")

	strict, err := New(base, Options{Faults: []string{"crash"}, AlertsMust: true})
	require.NoError(t, err)
	r, err := strict.Seed(t.Context(), counted.Alerts.First.Seed)
	require.NoError(t, err)
	assert.Equal(t, []any{Failed, SomebodyPaged, 1}, []any{r.Verdict, r.Invariant, r.Steps})
	assert.Contains(t, r.Scenario, "--alerts-must")
	saved, err := scenarios.Parse("saved.yaml", []byte(r.Scenario), fstest.MapFS{})
	require.NoError(t, err)
	rec, err := alerts.Run(t.Context(), saved, sim.Options{Seed: r.Seed})
	require.NoError(t, err)
	require.NotEmpty(t, rec.Alerts.Unpaged())
	assert.Contains(t, r.Message, rec.Alerts.Unpaged()[0].What)

	base.Alerts = scenarios.Alerts{}
	_, err = New(base, Options{AlertsMust: true})
	assert.ErrorContains(t, err, "needs alerting rules")
}
