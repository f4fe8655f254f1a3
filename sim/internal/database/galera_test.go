package database_test

import (
	"context"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/trace"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// Pairs of texts that change the library's manifest.
var (
	galeraHidden   = []string{"publishNotReadyAddresses: true", ""}
	galeraParallel = []string{"replicas: 3", "replicas: 3\n  podManagementPolicy: Parallel"}
	galeraNoScript = []string{"--wsrep-new-cluster", ""}
	galeraBitnami  = []string{"--wsrep-new-cluster", "", "image: mariadb:11.4", "image: bitnami/mariadb-galera:11.4\n          env: [{name: MARIADB_GALERA_CLUSTER_NAME, value: x}]"}
	galeraForced   = []string{"value: x}", "value: x}, {name: MARIADB_GALERA_FORCE_SAFETOBOOTSTRAP, value: 'yes'}",
		"exec docker", `[[ "$NODE_ID" -eq "1" ]] && export MARIADB_GALERA_CLUSTER_BOOTSTRAP=yes; exec docker`}
)

// playGalera runs a scenario with that manifest, and requires that it passes.
func playGalera(t *testing.T, scenario string, changes ...[]string) *sim.Recording {
	t.Helper()
	data, err := os.ReadFile(library + "/manifests/galera.yaml")
	require.NoError(t, err)
	manifest := string(data)
	for _, pairs := range changes {
		manifest = strings.NewReplacer(pairs...).Replace(manifest)
	}
	s, err := scenarios.Parse("test.yaml", []byte("title: test\nmanifests:\n  - |\n    "+strings.ReplaceAll(manifest, "\n", "\n    ")+"\n"+scenario), nil)
	require.NoError(t, err)
	rec, err := sim.Run(context.Background(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	require.True(t, rec.Passed(), "%v\n%+v\n%+v", changes, rec.Expectations, rec.Violations)
	return rec
}

// galeraQuits returns the pods whose servers have given up for a reason.
func galeraQuits(rec *sim.Recording, says string) map[string]bool {
	pods := map[string]bool{}
	for _, e := range rec.Events {
		if trouble, is := e.Data.(*trace.Trouble); is && e.Verb == trace.VerbHalt && strings.Contains(trouble.Says, says) {
			pods[e.Name] = true
		}
	}
	return pods
}

const (
	galeraSet      = "for: 6m\nruns: {ledger: galera}\nclients: [{name: w, writes: ledger, rate: 1, from: 100s, until: 115s}]\n"
	galeraBlackout = galeraSet + "steps: [{at: 120s, for: 10s, crash: every node}]\n"
	galeraWhole    = `expect: [{finally: 'set.ledger.readyReplicas == set.ledger.replicas && member["ledger-0"].voters.size() == set.ledger.replicas && client.w.lost == 0'}]`
	galeraDown     = "expect: [{finally: set.ledger.readyReplicas == 0}]"
)

func TestGaleraItForms(t *testing.T) {
	for _, changes := range [][][]string{
		{galeraHidden}, {galeraParallel}, {galeraNoScript, galeraHidden, galeraParallel}, {galeraBitnami}, {{"replicas: 3", "replicas: 1"}}, {galeraHidden, galeraParallel, {"replicas: 3", "replicas: 7"}},
	} {
		playGalera(t, galeraSet+galeraWhole, changes...)
	}
}

func TestGaleraBlackout(t *testing.T) {
	playGalera(t, galeraBlackout+galeraWhole, galeraNoScript)
	playGalera(t, galeraBlackout+galeraWhole, galeraBitnami) // the script finds the others, and pc.recovery does the rest
	require.Len(t, galeraQuits(playGalera(t, galeraBlackout+galeraDown, galeraBitnami, galeraHidden), "safe to bootstrap"), 3)
	require.Equal(t, map[string]bool{"ledger-0": true}, galeraQuits(playGalera(t, galeraBlackout+galeraDown, galeraHidden), "safe to bootstrap"))
}

func TestGaleraScaleToZeroAndBack(t *testing.T) {
	const steps = galeraSet + "steps: [{at: 120s, kubectl: scale statefulset ledger --replicas=0}, {at: 170s, kubectl: scale statefulset ledger --replicas=3}]\n"
	playGalera(t, steps+galeraWhole, galeraBitnami)
	require.Len(t, galeraQuits(playGalera(t, steps+galeraDown, galeraNoScript), "failed to reach primary view"), 1)
}

func TestGaleraForcedBootstrapNamesItsMember(t *testing.T) {
	playGalera(t, galeraBlackout+galeraWhole, galeraBitnami, galeraForced, galeraParallel)
}

func TestGaleraRollingRestart(t *testing.T) {
	playGalera(t, galeraSet+"steps: [{at: 120s, kubectl: rollout restart statefulset ledger}]\n"+galeraWhole)
}

func TestGaleraLivenessProbeKillsALongTransfer(t *testing.T) {
	playGalera(t, strings.Replace(galeraSet, "galera", "{process: galera, data: 7Gi}", 1)+`
steps: [{at: 120s, kubectl: delete pvc data-ledger-2 --wait=false}, {at: 121s, kubectl: delete pod ledger-2}]
expect: [{finally: 'pod["ledger-2"].restarts > 1'}]`,
		[]string{"readinessProbe:", "livenessProbe: {exec: {command: [healthcheck.sh, --connect]}, initialDelaySeconds: 10, periodSeconds: 3}\n          readinessProbe:"})
}

func TestGaleraTheLastMemberBeginsAlthoughItHasNoPod(t *testing.T) {
	rec := playGalera(t, strings.Replace(galeraSet, "until: 115s", "until: 150s", 1)+`steps:
  - {at: 110s, for: 80s, powerOff: the node of ledger-0}
  - {at: 125s, for: 65s, powerOff: the node of ledger-1}
  - {at: 140s, for: 50s, powerOff: the node of ledger-2}
`+galeraDown, galeraBitnami)
	f := cure.Prove(context.Background(), rec, rec.Virtual, why.At(rec, rec.Virtual, "Pod ledger-0"))[0]
	require.Contains(t, f.Rule, "ledger-2 has safe_to_bootstrap: 1")
	require.Contains(t, f.Rule, "begins: alone, inferred from the manifest")
	require.Regexp(t, `create -f ledger-new.yaml.*bootstrap.*nothing lost`, f.Cure[0].Line())
	require.Contains(t, f.Cure[0].Runbook.Script(), "bootstrapFromNode")
	require.Contains(t, f.Files, "ledger-new.yaml")
}
