package lang_test

import (
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

const beforeDrill = "for: 2h\nmanifests: [mysql.yaml]\nruns: {mysql: raft}\n"

// drillOf parses a scenario with a drill and prints its steps.
func drillOf(t *testing.T, text, runbook string) (s *scenarios.Scenario, printed []string) {
	t.Helper()
	manifest, err := fs.ReadFile(scenarios.Library(), "manifests/mysql.yaml")
	require.NoError(t, err)
	s, err = scenarios.Parse("test.yaml", []byte(beforeDrill+text), fstest.MapFS{"mysql.yaml": {Data: manifest}, "runbooks/restore.yaml": {Data: []byte(runbook)}})
	require.NoError(t, err)
	for _, step := range s.Steps {
		printed = append(printed, step.String())
	}
	return s, printed
}

// The runbook begins when the disaster strikes. A phase is a time that people need, a command, or a list or a block of lines.
func TestRunbookInLine(t *testing.T) {
	s, steps := drillOf(t, `
steps: [{name: lost, at: 60m, for: 5m, disk: {target: mysql-0, fault: lost}}]
drill:
  disaster: lost
  loses: 15m
  takes: 1h
  runbook:
    notice: 2m
    provision: |
      # the old pod
      $ kubectl delete pod mysql-0
      kubectl delete pvc data-mysql-0
    start: [kubectl get pods, {after: 1m, name: look, kubectl: get pvc}]
    verify: 20m
`, "")
	require.Equal(t, []string{
		"{name: lost, at: 1h0m0s, for: 5m0s, disk: {target: mysql-0, fault: lost}}",
		"{name: runbook-notice, at: 1h0m0s, phase: notice, people: 2m0s}",
		"{name: runbook-decide, follows: runbook-notice, phase: decide, people: {need: 15m0s, assumed: true}}",
		"{name: runbook-provision, follows: runbook-decide, phase: provision, kubectl: kubectl delete pod mysql-0}",
		"{name: runbook-provision-2, follows: runbook-provision, phase: provision, kubectl: kubectl delete pvc data-mysql-0}",
		"{name: runbook-start, follows: runbook-provision-2, phase: start, kubectl: kubectl get pods}",
		"{name: look, follows: runbook-start, after: 1m0s, phase: start, kubectl: get pvc}",
		"{name: runbook-verify, follows: look, phase: verify, people: 20m0s}",
	}, steps)
	require.Equal(t, &scenarios.Drill{Disaster: []string{"lost"}, Loses: 15 * time.Minute, Takes: time.Hour}, s.Drill)
	require.Equal(t, "test.yaml:14:7", s.Steps[3].Pos.String(), "errors name the line of the runbook")
}

func TestRunbookFile(t *testing.T) {
	s, steps := drillOf(t, `
vars: {set: mysql}
drill:
  disaster: {when: now > 60, sequence: [{kubectl: "delete pod ${set}-0"}, {name: all-claims, kubectl: delete pvc --all}]}
  runbook: runbooks/restore.yaml
`, "- kubectl scale sts/${set} --replicas=0\n- 3m\n")
	require.Equal(t, []string{
		`{name: step 1.1.1, when: "now > 60", kubectl: delete pod mysql-0}`,
		"{name: all-claims, follows: step 1.1.1, kubectl: delete pvc --all}",
		`{name: runbook-notice, when: "now > 60", phase: notice, people: {need: 5m0s, assumed: true}}`,
		"{name: runbook-decide, follows: runbook-notice, phase: decide, people: {need: 15m0s, assumed: true}}",
		"{name: runbook-restore, follows: runbook-decide, phase: restore, kubectl: kubectl scale sts/mysql --replicas=0}",
		"{name: runbook-restore-2, follows: runbook-restore, phase: restore, people: 3m0s}",
		"{name: runbook-verify, follows: runbook-restore-2, phase: verify, people: {need: 10m0s, assumed: true}}",
	}, steps)
	require.Equal(t, []string{"step 1.1.1", "all-claims"}, s.Drill.Disaster)
	require.Equal(t, "runbooks/restore.yaml:1:3", s.Steps[4].Pos.String())
}

// A drill that is written to a file has the same steps and goals when it is read again.
func TestDrillsPrintAndParseBack(t *testing.T) {
	for _, text := range []string{
		"drill: {disaster: {at: 1m, kill: mysql-0}, loses: 0s}",
		"drill: {disaster: {name: both, at: 1m, parallel: [{kill: mysql-0}, {after: 1s, kill: mysql-1}]}, takes: 1h, runbook: runbooks/restore.yaml}",
	} {
		first, steps := drillOf(t, text, "start: kubectl get pods")
		var file strings.Builder
		require.NoError(t, scenarios.Write(&file, first))
		again, err := scenarios.Parse("again.yaml", []byte(file.String()), nil)
		require.NoError(t, err, file.String())
		require.Equal(t, first.Drill, again.Drill)
		for i := range steps {
			require.Equal(t, steps[i], again.Steps[i].String())
		}
	}
	require.Equal(t, lang.NoGoal, lang.DefaultDrill.Loses)
}
