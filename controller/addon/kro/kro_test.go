package kro_test

import (
	"bytes"
	"context"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/printer"
	"statefulsim/scenarios/objects"
	"statefulsim/sim"
	"statefulsim/sim/check"
	"statefulsim/sim/engine/enginetest"
	"statefulsim/sim/why"
)

// The controller is tested in whole runs, since what it does follows from what the other controllers do.

func TestMain(m *testing.M) { enginetest.Main(m) }

func run(t *testing.T, s *scenarios.Scenario) *sim.Recording {
	rec, err := sim.Run(context.Background(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	require.True(t, rec.Passed(), "%+v %+v", rec.Expectations, rec.Violations)
	return rec
}

// load runs a scenario, and then its printed form.
func load(t *testing.T, name string) *sim.Recording {
	s, err := scenarios.Single(scenarios.Load("testdata/"+name+".yaml", scenarios.Choice{}))
	require.NoError(t, err)
	require.Empty(t, sim.Warnings(s))
	var text bytes.Buffer
	require.NoError(t, printer.Write(&text, s))
	printed, err := scenarios.Parse("printed.yaml", text.Bytes(), fstest.MapFS{})
	require.NoError(t, err)
	run(t, printed)
	return run(t, s)
}

// explained returns what sim why says about an object, even if it has only just begun to wait.
func explained(rec *sim.Recording, at time.Duration, object string) string {
	for _, f := range new(why.Finder).Begun(rec, at) {
		if f.Object == object {
			return strings.Join(append(append([]string{f.State, f.Rule}, f.Details...), why.Lines(f.Cure)...), "\n")
		}
	}
	return ""
}

func TestController(t *testing.T) {
	rec := load(t, "controller")
	assert.Empty(t, explained(rec, 5*time.Second, "Site one"))
	assert.Contains(t, explained(rec, 15*time.Second, "Site one"), "kubectl annotate site.kro.run one kro.run/reconcile-")
	assert.Contains(t, explained(rec, 35*time.Second, "Site one"), "kro is not running")
	assert.Contains(t, explained(rec, 55*time.Second, "Site two"), "Service one: it belongs to Site one")
	assert.Contains(t, explained(rec, 85*time.Second, "Site one"), "fix Service one first")
	assert.Contains(t, explained(rec, 160*time.Second, "Site one"), "still has the finalizers example.com/keep")
}

func TestMysqlCluster(t *testing.T) {
	rec := load(t, "mysql")
	assert.Contains(t, explained(rec, 160*time.Second, "MysqlCluster prod/new"), "resource master waits for restore")
	assert.Contains(t, explained(rec, 7*time.Minute, "MysqlBackup prod/first"), "create MysqlCluster old")
}

// The operator's own example has no volume. sim check drills what it makes, and words its advice in the resource's fields.
func TestCheck(t *testing.T) {
	given := &scenarios.Given{Files: []objects.GivenFile{{Name: "cluster.yaml",
		Data: []byte("{apiVersion: mysql.presslabs.org/v1alpha1, kind: MysqlCluster, metadata: {name: shop}, spec: {replicas: 2, secretName: root}}")}}}
	b, err := check.New(context.Background(), given, "", given.Names(), check.Options{Drills: []string{"scale"}})
	require.NoError(t, err)
	var results []check.Result
	for i := 0; i < b.Len(); i++ {
		result, err := b.Run(context.Background(), i)
		require.NoError(t, err)
		assert.Equal(t, check.Yes, result.Verdict, "kro must not set the drill's changes back")
		results = append(results, result)
	}
	require.NotEmpty(t, results)
	card := b.Card(results)
	assert.Contains(t, strings.Join(card.Assumed, "\n"), "MysqlCluster shop makes ConfigMap shop-mysql")
	require.NotEmpty(t, card.Advice)
	assert.Equal(t, "no-data-volume spec.volumeSpec", card.Advice[0].Rule+" "+card.Advice[0].Path)
}
