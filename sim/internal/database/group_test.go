package database_test

import (
	"context"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// playGroup runs a scenario with the manifest of the search, in which pairs of texts are replaced, and requires that it passes.
func playGroup(t *testing.T, scenario string, changes ...string) *sim.Recording {
	t.Helper()
	data, err := os.ReadFile(library + "/search-group-replication.yaml")
	require.NoError(t, err)
	_, manifests, _ := strings.Cut(string(data), "\nmanifests:")
	manifests, _, _ = strings.Cut(manifests, "\nruns:")
	const head = "title: test\nfor: 6m\ncluster: {zones: [a, b], nodesPerZone: 4}\nclients: [{name: w, writes: db-primary, rate: 1, from: 100s, until: 160s}]\nmanifests:"
	s, err := scenarios.Parse("test.yaml", []byte(head+strings.NewReplacer(changes...).Replace(manifests)+scenario), nil)
	require.NoError(t, err)
	rec, err := sim.Run(context.Background(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	require.True(t, rec.Passed(), "%v\n%+v\n%+v", changes, rec.Expectations, rec.Violations)
	return rec
}

const (
	groupBare  = "runs: {db: group-replication}\n"
	groupWhole = `expect: [{finally: 'set.db.readyReplicas == set.db.replicas && member["db-0"].voters.size() == set.db.replicas && client.w.lost == 0'}]`
)

func TestGroupItForms(t *testing.T) {
	for _, changes := range [][]string{
		{"Parallel", "OrderedReady"}, {"Parallel", "OrderedReady", "publishNotReadyAddresses: true", ""},
		{"replicas: 3", "replicas: 1"}, {"replicas: 3", "replicas: 7", "publishNotReadyAddresses: true", ""},
	} {
		playGroup(t, groupBare+groupWhole, changes...)
	}
}

func TestGroupRollingRestart(t *testing.T) {
	playGroup(t, groupBare+"steps: [{at: 110s, kubectl: rollout restart statefulset db}]\n"+groupWhole)
}

func TestGroupPrimaryKilled(t *testing.T) {
	playGroup(t, groupBare+"steps: [{at: 110s, kill: the primary of db}]\n"+
		"expect: [{finally: client.w.maxOutageSeconds > 20.0 && client.w.maxOutageSeconds < 25.0 && set.db.readyReplicas == 3}]")
}

func TestGroupAllKilled(t *testing.T) {
	const kill = "steps: [{at: 120s, kill: the pods of db}"
	playGroup(t, groupBare+kill+"]\nexpect: [{finally: set.db.readyReplicas == 0}]")
	playGroup(t, groupBare+kill+", {at: 300s, admin: {target: db-0, command: dba.rebootClusterFromCompleteOutage()}}]\n"+groupWhole)
	playGroup(t, "runs: {db: {process: group-replication, begins: operator}}\n"+kill+"]\n"+groupWhole)
}

func TestGroupTheRebootGetsItsPods(t *testing.T) {
	rec := playGroup(t, groupBare+"steps: [{at: 170s, kubectl: delete pod db-0 db-1 db-2}]\nexpect: [{finally: set.db.readyReplicas == 0}]", "Parallel", "OrderedReady")
	f := cure.Prove(context.Background(), rec, rec.Virtual, why.At(rec, rec.Virtual, "Pod db-0"))[0]
	require.Regexp(t, `create -f db-new.yaml.*bootstrap the group.*tried in the simulation: .*nothing lost`, strings.Join(why.Lines(f.Cure), "\n"))
}
