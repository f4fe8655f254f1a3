package check

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/simtest/heavy"
)

// Advice is tried: what helps says in which drill, and what harms is not given.
func TestProof(t *testing.T) {
	data, err := os.ReadFile("testdata/good.yaml")
	require.NoError(t, err)
	for _, c := range []struct {
		rule, drill, was, is, proof string
	}{
		{"budget-blocks", "drain", "maxUnavailable: 1", "minAvailable: 3", "with this change, 1 more drill passes (drain); other drills were not compared"},
		{"startup-too-short", "slow-start", "failureThreshold: 120", "failureThreshold: 3", "with this change, slow-start needs no manual intervention; other drills were not compared, such as hang, which it may also affect"},
		{"grace-too-short", "drain", "GracePeriodSeconds: 60", "GracePeriodSeconds: 10", "not tried: needs the drills delete, restart"},
		{"no-spread", "kill", "topologyKey: kubernetes.io/hostname", "topologyKey: rack", "not tried: needs the drills out-of-service, zone-outage, drain"},
		// Every drill passes without it, so nobody should recreate the set for that.
		{"ordered-ready", "shutdown", "  podManagementPolicy: Parallel\n", "", ""},
	} {
		manifest := strings.Replace(string(data), c.was, c.is, 1)
		require.NotEqual(t, string(data), manifest)
		found := ""
		for _, a := range card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{c.drill}}).Advice {
			if a.Rule == c.rule {
				found = a.Proof
			}
		}
		require.Equal(t, c.proof, found, c.rule)
	}
}

// Advice that helps is tried in all that is not survived: a budget that holds up a drain holds up an upgrade as well.
func TestProofCountsAllThatIsRescued(t *testing.T) {
	heavy.Test(t)
	data, err := os.ReadFile("testdata/good.yaml")
	require.NoError(t, err)
	manifest := strings.Replace(string(data), "maxUnavailable: 1", "maxUnavailable: 0", 1)
	c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"drain", "node-upgrade"}})
	require.Equal(t, "with this change, 2 more drills pass (drain, node-upgrade); other drills were not compared", c.Advice[0].Proof)
}

// Members that find each other only when they are Ready are without a majority for longer in a rollout that takes two down: advice is tried
// where its kind shows.
func TestProofInARollout(t *testing.T) {
	heavy.Test(t)
	data, err := os.ReadFile("testdata/good.yaml")
	require.NoError(t, err)
	manifest := strings.NewReplacer("  publishNotReadyAddresses: true\n", "", "readinessProbe: {", "readinessProbe: {initialDelaySeconds: 40, ", "ports: [{containerPort: 5432}]", "args: [--join, 'db-0.db:5432,db-1.db:5432']",
		"{type: RollingUpdate}", "{type: RollingUpdate, rollingUpdate: {maxUnavailable: 2}}").Replace(string(data))
	for _, a := range card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"restart"}, Runs: []string{"db=raft"}}).Advice {
		if a.Rule == "peers-not-ready" {
			require.True(t, a.Proved, a.Proof)
			require.Contains(t, a.Proof, "restart")
			return
		}
	}
	t.Fatal("nothing is advised")
}

// That a server without volumes may take long to start is worth knowing, and no more.
func TestSlightAdvice(t *testing.T) {
	const server = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "web:1", livenessProbe: {tcpSocket: {port: 80}}, readinessProbe: {tcpSocket: {port: 80}}}]}
`
	for _, a := range card(t, fstest.MapFS{"m.yaml": {Data: []byte(server)}}, "m.yaml", Options{Drills: []string{"slow-start"}}).Advice {
		if a.Rule == "liveness-kills-start" {
			require.Equal(t, rules.Could, a.Severity)
			return
		}
	}
	t.Fatal("the drill shows nothing")
}

// A drill that is worse, or longer by more than chance, speaks against a piece of advice.
func TestComparison(t *testing.T) {
	run := func(verdict string, down float64) *Result {
		return &Result{Verdict: verdict, Services: []Service{{Outage: down}}}
	}
	for _, c := range []struct {
		before, after *Result
		helps, harms  bool
	}{
		{run(No, 0), run(Yes, 0), true, false},
		{run(Lost, 0), run(ByHand, 0), true, false},
		{run(ByHand, 0), run(Yes, 0), true, false},
		{run(Yes, 0), run(ByHand, 0), false, true},
		{run(Yes, 60), run(Yes, 5), true, false},
		{run(Yes, 5), run(Yes, 60), false, false}, // which a good practice may cost
		{run(Yes, 5), run(Yes, 9), false, false},
		{run(No, 0), run(No, 0), false, false},
	} {
		var all comparison
		all.add("kill", pair{c.before, c.after})
		proof := all.proof("")
		require.Equal(t, []bool{c.helps, c.harms}, []bool{proof.helps, proof.harms}, "%+v %+v", c.before, c.after)
	}
}

// The worst runs of all seeds are compared.
func TestComparisonOfSeeds(t *testing.T) {
	worse, better, much := pair{&Result{Verdict: Yes}, &Result{Verdict: No}}, pair{&Result{Verdict: ByHand}, &Result{Verdict: Yes}}, pair{&Result{Verdict: No}, &Result{Verdict: Yes}}
	like := pair{&Result{Verdict: Yes}, &Result{Verdict: Yes}}
	for _, c := range []struct {
		pairs          []pair
		relieves, adds measure.Harm
	}{
		{[]pair{better}, measure.NeedsPerson, 0}, {[]pair{better, much, better}, measure.Fails, 0},
		{[]pair{much, like}, measure.Fails, 0},
		{[]pair{much, worse}, 0, 0}, {[]pair{like, worse}, 0, measure.Fails}, {[]pair{like, like}, 0, 0},
	} {
		require.Equal(t, measure.Effect{Relieves: c.relieves, Adds: c.adds}, worst(c.pairs).judge().Effect)
	}
}

// What is accepted is shown, and does not fail; so is what one replica cannot help.
func TestAccept(t *testing.T) {
	heavy.Test(t)
	data, err := os.ReadFile("testdata/good.yaml")
	require.NoError(t, err)
	blocked := strings.Replace(string(data), "maxUnavailable: 1", "maxUnavailable: 0", 1)
	o := Options{Drills: []string{"drain"}}
	run := func(manifest string, o Options) *Card {
		return card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", o)
	}
	require.False(t, run(blocked, o).Passed)
	o.Accept = []string{"drain=nobody drains here", "budget-blocks=nobody drains here"}
	c := run(blocked, o)
	require.True(t, c.Passed, c.Verdict)
	require.Contains(t, c.Verdict, "; accepted failures: drain")
	require.Contains(t, string(text(t, c, 80)), "accepted: nobody drains here")

	annotated := strings.Replace(blocked, "kind: StatefulSet\nmetadata: {name: db}",
		"kind: StatefulSet\nmetadata: {name: db, annotations: {accept.statefulsim/drain: by hand, accept.statefulsim/budget-blocks: by hand}}", 1)
	require.True(t, run(annotated, Options{Drills: []string{"drain"}}).Passed)

	alone := run(strings.Replace(string(data), "replicas: 3", "replicas: 1", 1), Options{Drills: []string{"node-lost"}})
	require.True(t, alone.Passed, alone.Verdict)
	require.Equal(t, No, alone.Results[1].Verdict)

	for _, wrong := range []string{"dran=x", "drain", "drain= "} {
		_, err := readAcceptances([]string{wrong}, nil)
		require.ErrorContains(t, err, "--accept "+wrong)
	}
}
