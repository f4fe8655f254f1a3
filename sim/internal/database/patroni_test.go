package database_test

import (
	"context"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/view/limits"
)

// playPatroni runs a scenario with the library's manifest, in which pairs of texts are replaced, and requires that it passes.
func playPatroni(t *testing.T, scenario string, changes ...string) *sim.Recording {
	t.Helper()
	manifest, err := os.ReadFile(library + "/manifests/patroni.yaml")
	require.NoError(t, err)
	inline := strings.ReplaceAll(strings.NewReplacer(changes...).Replace(string(manifest)), "\n", "\n    ")
	const common = "\nfor: 6m\nclients: [{name: w, writes: pg-primary, rate: 1, from: 140s, until: 300s}]\n"
	s, err := scenarios.Parse("test.yaml", []byte("title: test\nmanifests:\n  - |\n    "+inline+common+scenario), nil)
	require.NoError(t, err)
	rec, err := sim.Run(context.Background(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	require.True(t, rec.Passed(), "%s\n%+v\n%+v", scenario, rec.Expectations, rec.Violations)
	return rec
}

const (
	patroniPatroni = "runs: {pg: patroni}\n"
	patroniApiAway = "steps: [{at: 150s, for: 60s, stop: kube-apiserver}]\n"
)

// patroniEnds returns the expectation that all pods are ready in the end, and that something else holds.
func patroniEnds(also string) string {
	return "expect: [{finally: set.pg.readyReplicas == 3}, {finally: '" + also + "'}]"
}

func TestPatroniTheAPIServerIsAway(t *testing.T) {
	rec := playPatroni(t, patroniPatroni+patroniApiAway+patroniEnds("client.w.maxOutageSeconds > 40.0 && client.w.lost == 0"))
	require.Len(t, rec.Failovers, 1)
	cause := rec.Events[slices.IndexFunc(rec.Events, func(e sim.Event) bool { return e.Seq == rec.Failovers[0].CauseSeq })]
	require.Equal(t, 150*time.Second, cause.At.Truncate(time.Second), "the cause is the step, not %+v", cause)
	for _, told := range []string{"{name: PATRONI_ETCD3_HOSTS, value: 'etcd:2379'}", "{name: SPILO_CONFIGURATION, value: 'bootstrap: {dcs: {failsafe_mode: true}}'}"} {
		playPatroni(t, patroniPatroni+patroniApiAway+patroniEnds("client.w.failed == 0"), "image:", "env: ["+told+"]\n          image:")
	}
}

func TestPatroniThePrimaryEnds(t *testing.T) {
	for step, result := range map[string]string{
		"admin: {target: pg-0, command: pkill -9 postgres}":                      `set.pg.primary == "pg-0" && client.w.maxOutageSeconds > 1.0 && client.w.maxOutageSeconds < 16.0`,
		"admin: {target: pg-1, command: patronictl switchover --candidate pg-2}": `set.pg.primary == "pg-2" && client.w.maxOutageSeconds < 10.0`,
		"kubectl: delete pod pg-0":                                               `set.pg.primary != "pg-0" && client.w.maxOutageSeconds < 10.0`,
		"for: 60s, hang: pg-0":                                                   `set.pg.primary != "pg-0" && client.w.maxOutageSeconds > 20.0`,
	} {
		playPatroni(t, patroniPatroni+"steps: [{at: 150s, "+step+"}]\n"+patroniEnds(result))
	}
}

func TestPatroniNeedsDNSOnlyToStart(t *testing.T) {
	playPatroni(t, patroniPatroni+`steps: [{at: 150s, for: 100s, dns: {answer: timeout, names: "etcd*"}}, {at: 160s, kill: pg-1}]
expect: [{at: 245s, that: 'set.pg.readyReplicas == 2 && set.pg.primary == "pg-0"'}, {finally: set.pg.readyReplicas == 3}]`,
		"image:", "env: [{name: PATRONI_ETCD3_HOSTS, value: 'etcd:2379'}]\n          image:")
}

func TestPatroniAStaleFirstPodIsNoSureRecovery(t *testing.T) {
	const deletes = "{at: 230s, kubectl: delete pods pg-0 pg-1 pg-2 --wait=false}]"
	for steps, gaps := range map[string]int{"[": 0, "[{at: 150s, for: 80s, crashLoop: pg-0}, ": 1} {
		require.Len(t, limits.Find(playPatroni(t, patroniPatroni+"steps: "+steps+deletes)), gaps, steps)
	}
}

func TestPatroniItStartsInParallelInStrictMode(t *testing.T) {
	playPatroni(t, "runs: {pg: {process: patroni, synchronousMode: true, synchronousModeStrict: true}}\n"+patroniEnds("client.w.failed == 0"),
		"replicas: 3", "replicas: 3\n  podManagementPolicy: Parallel")
}

// The presets of replicated meet the same faults. pg-0 runs on node-a.
const patroniIsolated = "steps: [{at: 150s, for: 70s, partition: {from: the node of pg-0, except: client w}}]\n"

func TestPatroniCloudNativePG(t *testing.T) {
	const runs = "runs: {pg: cloudnative-pg}\n"
	playPatroni(t, runs+patroniApiAway+patroniEnds("client.w.failed == 0"))
	playPatroni(t, runs+"steps: [{at: 150s, kubectl: cordon node-a}]\n"+patroniEnds(`set.pg.primary != "pg-0" && client.w.lost == 0`))
	playPatroni(t, runs+patroniIsolated+patroniEnds("client.w.lost > 0"))
}

func TestPatroniSemiSynchronousMySQL(t *testing.T) {
	const runs = "runs: {pg: mysql-semisync}\n"
	playPatroni(t, runs+"steps: [{at: 150s, kubectl: cordon node-a}]\n"+patroniEnds(`set.pg.primary == "pg-0"`))
	playPatroni(t, runs+patroniIsolated+"expect: [{finally: client.w.maxOutageSeconds > 8.0}, {finally: client.w.lost > 0}, {finally: set.pg.readyReplicas == 2}]")
}
