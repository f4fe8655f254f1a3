package worker

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/simtest/heavy"
)

// repeats saves a run, and runs the file as sim run does.
func repeats(t *testing.T, s spec) *sim.Recording {
	t.Helper()
	saved := valueOf[saved](t, "save", ofSpec{s})
	file := filepath.Join(t.TempDir(), saved.Name)
	require.NoError(t, os.WriteFile(file, []byte(saved.Text), 0o600))
	again, err := scenarios.Single(scenarios.Load(file, scenarios.Choice{}))
	require.NoError(t, err)
	rec, err := alerts.Run(t.Context(), again, sim.Options{Seed: uint64(saved.Seed)})
	require.NoError(t, err)
	shown := valueOf[outcome](t, "summary", ofSpec{s})
	assert.Equal(t, shown.Hash, rec.Hash)
	assert.Equal(t, shown.Pass, rec.Passed())
	return rec
}

func TestSavedLibraryRepeats(t *testing.T) {
	every := 45
	if heavy.All() {
		every = 15
	}
	for i, listed := range scenarios.All() {
		if i%every != 0 {
			continue
		}
		t.Run(listed.Name, func(t *testing.T) {
			runs := valueOf[checked](t, "open", ofSpec{spec{Main: listed.Name}}).Runs
			last := runs[len(runs)-1]
			s := spec{Main: listed.Name, Variant: last.Variant, Seed: new(seed(7))}
			for _, one := range valueOf[result](t, "run", ofSpec{s}).Page.Runs[0].Film.things(last.Length/2, "") {
				if one.Kind != "node" {
					continue
				}
				if now := valueOf[result](t, "fork", offered(t, s, last.Length/2, one, "drain")); now.Refusal == "" {
					s = now.Spec
					break
				}
			}
			repeats(t, s)
		})
	}
}

const (
	postgres = "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg}, spec: {instances: 2, storage: {size: 1Gi}}}\n"
	needy    = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: app}, spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}},
  spec: {containers: [{name: a, image: a, envFrom: [secretRef: {name: missing}]}]}}}}`
	calico = "{apiVersion: projectcalico.org/v3, kind: NetworkPolicy, metadata: {name: shut}, spec: {selector: all(), types: [Ingress]}}\n"
)

func TestSavedManifestsRepeat(t *testing.T) {
	for name, c := range map[string]struct{ manifest, rest string }{
		"operator":           {postgres, ""},
		"changed resource":   {postgres, `steps: [{at: 35s, kubectl: "patch cluster pg --type=merge -p '{spec: {instances: 3}}'"}]`},
		"applied resource":   {needy, "steps: [{at: 5s, kubectl: apply -f pg.yaml}]"},
		"assumed Secret":     {postgres + "---\n" + needy, ""},
		"policy of a plugin": {postgres + "---\n" + calico, ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := spec{Main: "mine/a.yaml", Set: []string{"for=70s"}, Kubernetes: "1.34", Longer: 5 * second,
				Files: map[string]string{"mine/a.yaml": "for: 1m\nmanifests: [db.yaml]\n" + c.rest, "mine/db.yaml": c.manifest, "mine/pg.yaml": postgres}}
			s = valueOf[result](t, "fork", typed{Spec: s, At: 50 * second, Line: "kill pg-1 && cordon node-a"}).Spec
			assert.Equal(t, "1.34", repeats(t, s).Scenario.Kubernetes.Version)
			assert.Contains(t, valueOf[saved](t, "save", ofSpec{s}).Text, "postgresql.cnpg.io/v1")
		})
	}
}

func TestNoFileIsSavedThatWouldDiffer(t *testing.T) {
	s := spec{Main: "a.yaml", Files: map[string]string{"db.yaml": postgres + "---\n" + needy,
		"a.yaml": "for: 1m\nmanifests: [db.yaml]\n" + `steps: [{at: 35s, kubectl: "patch cluster pg --type=merge -p '{spec: {instances: 3}}'"}]`}}
	assert.Contains(t, errorOf(t, "save", string(marshalled(ofSpec{s}))).What, "add those that the warnings name")
}

func TestSavedAlertsRepeat(t *testing.T) {
	assert.NotNil(t, repeats(t, spec{Main: "alert-reaches-nobody"}).Alerts)
}
