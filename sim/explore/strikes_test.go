package explore

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/rehearse"
)

func drillNamed(t *testing.T, text string) *scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte("for: 30m\nmanifests: [manifests/mysql.yaml]\nruns: {mysql: replicated}\n"+
		"clients: [{name: writer, writes: mysql-primary, rate: 0.5, from: 60s}]\n"+text), os.DirFS("../../scenarios"))
	require.NoError(t, err)
	return s
}

// The disaster and what begins with it move to another time; the lines of the runbook follow as before, and people have as long as before.
func TestDisasterMoves(t *testing.T) {
	s := &Strikes{base: drillNamed(t, `
steps: [{name: backup, at: 2m, kubectl: get pods}, {follows: accident, kubectl: get pvc}]
drill:
  disaster: {name: accident, at: 10m, parallel: [{kill: mysql-0}, {after: 5s, kill: mysql-1}]}
  runbook: {notice: 1m, start: kubectl get pods}
`)}
	moved := s.Scenario(3 * time.Minute)
	require.Equal(t, 23*time.Minute, moved.For)
	var steps []string
	for _, step := range moved.Steps {
		steps = append(steps, step.String())
	}
	require.Equal(t, []string{
		"{name: backup, at: 2m0s, optional: true, kubectl: get pods}",
		"{follows: [step 3.1.1, step 3.1.2], optional: true, kubectl: get pvc}",
		"{name: step 3.1.1, at: 3m0s, kill: mysql-0}",
		"{name: step 3.1.2, at: 3m5s, kill: mysql-1}",
		"{name: runbook-notice, at: 3m0s, phase: notice, people: 1m0s}",
		"{name: runbook-decide, follows: runbook-notice, phase: decide, people: {need: 15m0s, assumed: true}}",
		"{name: runbook-start, follows: runbook-decide, phase: start, kubectl: kubectl get pods}",
		"{name: runbook-verify, follows: runbook-start, phase: verify, people: {need: 10m0s, assumed: true}}",
	}, steps)
	calm := quiet(s.base)
	require.Len(t, calm.Steps, 1, "what follows the disaster does not happen without it")
	require.Equal(t, "backup", calm.Steps[0].Name)
}

// Disasters strike before and after what happens, and now and then while nothing does. Those from the beginning of the order cover the run.
func TestStrikes(t *testing.T) {
	base := drillNamed(t, `
steps: [{name: scale, at: 25m, kubectl: scale sts/mysql --replicas=2}]
drill: {disaster: {at: 5m, kubectl: delete pvc --all --wait=false}, runbook: {notice: 1s, decide: 1s, provision: kubectl delete pod mysql-2, verify: 1s}}
`)
	s, err := NewStrikes(t.Context(), base, 1, sim.Headline)
	require.NoError(t, err)
	var whole []string
	for _, m := range s.moments {
		whole = append(whole, m.at.Round(time.Minute).String()+" "+m.when)
	}
	require.Equal(t, "11m0s while nothing happens", whole[0])
	require.Contains(t, whole, "25m0s before step: begin Step scale, Step")
	require.Contains(t, whole, "30m0s at the end of the run")
	order := s.Order()
	require.Less(t, order[1], order[0]+uint64(s.Len()))
	require.Greater(t, order[1], uint64(s.Len()/3))
	slices.Sort(order)
	require.Len(t, slices.Compact(order), s.Len())

	first, err := s.Strike(t.Context(), 0)
	require.NoError(t, err)
	require.True(t, first.Report.Passed, "%+v", first.Report)
	last, err := s.Strike(t.Context(), s.Len()-1)
	require.NoError(t, err)
	require.Equal(t, "kubectl delete pod mysql-2", last.Report.Failure.Does, "the pod was scaled away")
}

// A random search leaves out the disaster and the runbook of a drill, so that what it finds can be loaded.
func TestSearchFromADrill(t *testing.T) {
	s, err := New(drillNamed(t, "drill: {disaster: {at: 5m, kill: mysql-0}, runbook: [kubectl get pods]}"), Options{})
	require.NoError(t, err)
	var file strings.Builder
	require.NoError(t, scenarios.Write(&file, s.Draw(1)))
	_, err = scenarios.Parse("found.yaml", []byte(file.String()), nil)
	require.NoError(t, err, file.String())
}

func TestWorst(t *testing.T) {
	strike := func(at int, r rehearse.Report) Strike {
		r.Struck = true
		return Strike{At: rehearse.Seconds(at), Report: &r}
	}
	fails := func(at string) *rehearse.Failure { return &rehearse.Failure{Line: rehearse.Line{At: at}} }
	w := WorstOf([]Strike{
		strike(5, rehearse.Report{Failure: fails("b:2")}),
		strike(1, rehearse.Report{Recovered: true, Took: 10, Passed: true, Loss: rehearse.Loss{Writes: 9, Span: 20}}),
		strike(2, rehearse.Report{Recovered: true, Took: 30, Loss: rehearse.Loss{Writes: 3, Span: 5, Everything: true}}),
		strike(3, rehearse.Report{Failure: fails("a:1")}),
		strike(4, rehearse.Report{Failure: fails("b:2")}),
		strike(6, rehearse.Report{Unserved: []string{"app"}}),
		{At: 7, Report: &rehearse.Report{}},
	})
	require.Equal(t, rehearse.Seconds(2), w.Data.At, "everything is more than any part")
	require.Equal(t, rehearse.Seconds(2), w.Time.At)
	require.Len(t, w.Stops, 2)
	require.Equal(t, "b:2", w.Stops[1].At)
	require.Equal(t, rehearse.Seconds(4), w.Stops[1].Strikes[0].At)
	require.Len(t, w.Unserved, 1)
	require.Equal(t, [2]int{1, 1}, [2]int{w.Passed, w.Missed})
}
