package check

import (
	"bytes"
	"context"
	"encoding/json"
	"encoding/xml"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/engine/enginetest"
	"statefulsim/sim/internal/format/junit"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/invariants"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

var update = flag.Bool("update", false, "write the golden files and the tables of the documentation anew")

func TestMain(m *testing.M) { enginetest.Main(m) }

// usual is the cluster that the command makes.
func usual(o Options) Options {
	o.Seed, o.Zones, o.NodesPerZone = 1, 3, 2
	return o
}

// doTasks does tasks of a suite in this process, and what follows from them.
func doTasks(t testing.TB, b *Suite, tasks []int) (results []Result) {
	t.Helper()
	s := &Schedule{b: b, results: make([]Result, b.Len()), open: slices.Clone(tasks)}
	for s.advance(); len(s.open) > 0; {
		found, err := b.Try(context.Background(), s.open[0])
		require.NoError(t, err)
		require.NoError(t, s.Take(s.open[0], found))
	}
	return s.results
}

// card runs a suite in this process.
func card(t testing.TB, fsys fs.FS, file string, o Options) *Card {
	t.Helper()
	b, err := New(context.Background(), fsys, ".", []string{file}, usual(o))
	require.NoError(t, err)
	return b.Card(doTasks(t, b, b.Tasks()))
}

func golden(t *testing.T, name string, got []byte) {
	t.Helper()
	file := filepath.Join("testdata", name)
	if *update {
		require.NoError(t, os.WriteFile(file, got, 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, strings.Split(string(want), "\n"), strings.Split(string(got), "\n"), "run the test with -update")
}

// text is the full card, as with -v.
func text(t *testing.T, c *Card, width int) []byte {
	t.Helper()
	full := *c
	full.Detailed = true
	return short(t, &full, width)
}

// short is the card as it is shown first.
func short(t *testing.T, c *Card, width int) []byte {
	t.Helper()
	var b bytes.Buffer
	require.NoError(t, c.Text(&b, width))
	return b.Bytes()
}

// The card of the MySQL manifest, as a terminal of 120 columns and one of 80 show it.
func TestMySQL(t *testing.T) {
	c := card(t, os.DirFS("../../scenarios/manifests"), "mysql.yaml", Options{})
	golden(t, "mysql.txt", text(t, c, 120))
	golden(t, "mysql-80.txt", short(t, c, 80))
	require.Len(t, c.rows(), len(drills)-1, "each drill finds something to hit, except for the one that restores a copy and the one for data in parts")
}

// The card of a manifest with which everything is wrong.
func TestBadManifest(t *testing.T) {
	if !*update {
		heavy.Test(t)
	}
	c := card(t, os.DirFS("testdata"), "bad.yaml", Options{Drills: []string{"drain", "update", "bad-update"}})
	c.Detailed = true
	golden(t, "bad.txt", text(t, c, 80))
	require.False(t, c.Passed)
}

// All keeps within the page, but for single words.
func TestWidth(t *testing.T) {
	for name, width := range map[string]int{"mysql-80.txt": 80, "mysql.txt": 120, "bad.txt": 80} {
		data, err := os.ReadFile(filepath.Join("testdata", name))
		require.NoError(t, err)
		for line := range strings.SplitSeq(string(data), "\n") {
			require.True(t, utf8.RuneCountInString(line) <= width || len(strings.Fields(strings.TrimSuffix(line, `\`))) == 1, "%s: %s", name, line)
		}
	}
}

func TestSameSeedSameCard(t *testing.T) {
	o := Options{Drills: []string{"zone-cut"}}
	manifests := os.DirFS("../../scenarios/manifests")
	require.Equal(t, card(t, manifests, "mysql.yaml", o), card(t, manifests, "mysql.yaml", o))
}

// A drill finds what it is there to find.
func TestDrillsFind(t *testing.T) {
	good, err := os.ReadFile("testdata/good.yaml")
	require.NoError(t, err)
	for _, c := range []struct {
		drill            string
		was, is          string
		verdict, because string
	}{
		{drill: "drain", verdict: Yes},
		{drill: "drain", was: "maxUnavailable: 1", is: "maxUnavailable: 0", verdict: No, because: "global timeout reached"},
		{drill: "slow-start", verdict: Yes},
		{drill: "slow-start", was: "failureThreshold: 120", is: "failureThreshold: 3", verdict: ByHand, because: "is not Ready"},
		{drill: "bad-update", was: "podManagementPolicy: Parallel", is: "podManagementPolicy: OrderedReady", verdict: ByHand, because: "is Pending"},
		{drill: "node-lost", was: "replicas: 3", is: "replicas: 1", verdict: No, because: "the Service db-rw does not come back"},
		{drill: "out-of-service", verdict: Yes},
		{drill: "node-cut", verdict: Lost, because: "acknowledged writes are missing"},
		{drill: "node-cut", was: "{name: db-rw}\nspec:\n  selector: {app: db, role: primary}", is: "{name: db-all}\nspec:\n  selector: {app: db}", verdict: Lost, because: "acknowledged writes are missing"},
	} {
		manifest := strings.Replace(string(good), c.was, c.is, 1)
		b, err := New(context.Background(), fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, ".", []string{"m.yaml"}, usual(Options{Drills: []string{c.drill}, Runs: []string{"db=replicated"}}))
		require.NoError(t, err)
		result, err := b.Run(context.Background(), 0)
		require.NoError(t, err)
		require.Equal(t, c.verdict, result.Verdict, "%+v: %s", c, result.Reason)
		require.Contains(t, result.Reason, c.because)
	}
}

// What cannot be used is said, with a fix; what is silly is taken as it is.
func TestInput(t *testing.T) {
	good, err := os.ReadFile("testdata/good.yaml")
	require.NoError(t, err)
	_, set, _ := strings.Cut(string(good), "kind: StatefulSet")
	set = "apiVersion: apps/v1\nkind: StatefulSet" + set
	for _, c := range []struct {
		manifest string
		o        Options
		err      string
	}{
		{"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\n", Options{}, "the given manifests contain no StatefulSet"},
		{strings.Replace(set, "replicas: 3", "replicas: -1", 1), Options{}, "must be greater than or equal to 0"},
		{strings.Replace(set, "replicas: 3", "replicsa: 3", 1), Options{}, "replicsa"},
		{set, Options{Runs: []string{"bd=raft"}}, `did you mean "db"?`},
		{set, Options{Runs: []string{"db=rfat"}}, `did you mean "raft"?`},
		{set, Options{Runs: []string{"db=raft,lease=1s"}}, `a process has no field "lease"`},
		{set, Options{Drills: []string{"dran"}}, `did you mean "drain"?`},
	} {
		_, err := New(context.Background(), fstest.MapFS{"m.yaml": {Data: []byte(c.manifest)}}, ".", []string{"m.yaml"}, usual(c.o))
		require.ErrorContains(t, err, c.err)
	}
	for _, manifest := range []string{
		set, // no Service, no StorageClass
		strings.Replace(set, "replicas: 3", "replicas: 90000", 1),
		strings.ReplaceAll(set, "memory: 1Gi", "memory: 8Ei"),
		strings.Replace(set, "terminationGracePeriodSeconds: 60", "nodeSelector: {disk: ssd}", 1),
		strings.Replace(set, "replicas: 3", "ordinals: {start: 7}", 1),
	} {
		card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"delete"}})
	}
}

// A large set is made smaller, and may lose as many pods as before.
func TestCut(t *testing.T) {
	good, err := os.ReadFile("testdata/good.yaml")
	require.NoError(t, err)
	for minAvailable, want := range map[string]string{"88": "7", "90": "9", "50": "0", "50%": "50%"} {
		manifest := strings.Replace(strings.Replace(string(good), "replicas: 3", "replicas: 90", 1), "maxUnavailable: 1", "minAvailable: "+minAvailable, 1)
		s, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "check", []string{"m.yaml"}, usual(Options{}))
		require.NoError(t, err)
		cut(s.Objects)
		set := s.Sets[0].StatefulSet
		require.EqualValues(t, mostReplicas, *set.Spec.Replicas)
		require.Equal(t, want, rules.BudgetsOf(set.Namespace, set.Spec.Template.Labels, s.Objects)[0].Spec.MinAvailable.String())
	}
}

// Pods that do not fit are the first finding, and nothing is drilled.
func TestDoesNotStart(t *testing.T) {
	heavy.Test(t)
	good, err := os.ReadFile("testdata/good.yaml")
	require.NoError(t, err)
	manifest := strings.Replace(string(good), "replicas: 3", "replicas: 7", 1)
	manifest = strings.Replace(manifest, "maxSkew: 1, topologyKey: kubernetes.io/hostname", "maxSkew: 1, minDomains: 7, topologyKey: kubernetes.io/hostname", 1)
	c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{})
	require.Len(t, c.Results, 1)
	require.Equal(t, No, c.Results[0].Verdict)
	require.Equal(t, "Pending", c.Results[0].Stuck[0].State)
	require.Contains(t, c.Verdict, "the sets do not start")
}

func TestFormats(t *testing.T) {
	c := &Card{Results: []Result{{Drill: "start", Verdict: Yes}, {Drill: "kill", Target: "a-0", Verdict: No, Reason: "it \x01 <broke>", Stuck: []Stuck{{Object: "Pod a-0"}}}},
		Advice: []Advice{{Rule: "grace-zero", Severity: rules.Must, What: "x"}, {Rule: "no-budget", Severity: rules.Should}}}
	c.judge()
	var b bytes.Buffer
	require.NoError(t, c.JUnit(&b))
	var read struct {
		Suites []junit.Suite `xml:"testsuite"`
	}
	require.NoError(t, xml.Unmarshal(b.Bytes(), &read))
	require.Equal(t, []int{1, 1}, []int{read.Suites[0].Failures, read.Suites[1].Failures})
	require.Equal(t, []int{2, len(rules.All)}, []int{read.Suites[0].Tests, read.Suites[1].Tests})
	require.Contains(t, read.Suites[0].Cases[1].Failure.Message, "<broke>")

	b.Reset()
	require.NoError(t, c.JSON(&b))
	back := Card{mark: c.mark, summary: c.summary}
	require.NoError(t, json.Unmarshal(b.Bytes(), &back))
	c.All = c.Findings() // only JSON has them as a field
	require.Len(t, back.All, 2)
	back.All[0].must = true                                            // its kind says so
	require.Equal(t, fmt.Sprintf("%+v", *c), fmt.Sprintf("%+v", back)) // in this form an empty list is the same as none
}

// A row describes the failovers that its drill brought, and not of those while everything was started.
func TestFailoversOfTheDrill(t *testing.T) {
	b := &Suite{base: &baseScenario{}}
	rec := &sim.Recording{Failovers: []sim.Failover{{At: 5 * time.Second, Recovery: 30 * time.Second, Recovered: true}, {At: time.Minute, Recovery: 2 * time.Second, Recovered: true}}}
	for _, c := range []struct {
		r         run
		failovers int
		recovery  float64
	}{
		{run{drill: &starting}, 0, 0},
		{run{drill: &drills[0], at: time.Minute}, 1, 2},
		{run{drill: &drills[0], at: time.Hour}, 0, 0},
	} {
		result := b.measure(&c.r, rec)
		require.Equal(t, []any{c.failovers, c.recovery}, []any{result.Failovers, result.Recovery}, c.r.drill.ID)
	}
}

// That two processes of one pod ran is said in plain words.
func TestTwoProcesses(t *testing.T) {
	rec := &sim.Recording{Doubles: []sim.Double{{Pod: "db-1", Nodes: [2]string{"a", "b"}}},
		Violations: []sim.Violation{{Invariant: oneProcess, Message: "container db of pod default/db-0 started"}}}
	r := run{drill: &drills[0]}
	require.Equal(t, "the old process of db-1 was still running on a when the new one started on b", (&Suite{base: &baseScenario{}}).measure(&r, rec).Reason)
}

// Sets that are not recognised are listed in one line, which does not say that they keep nothing.
func TestUnknownSets(t *testing.T) {
	web := "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: NAME}\nspec: {selector: {matchLabels: {app: NAME}}, template: {metadata: {labels: {app: NAME}}, spec: {containers: [{name: c, image: \"ours:1\"}]}}}\n"
	manifest := strings.ReplaceAll(web, "NAME", "one") + "---\n" + strings.ReplaceAll(web, "NAME", "two")
	st, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "check", []string{"m.yaml"}, usual(Options{}))
	require.NoError(t, err)
	told := slices.DeleteFunc(st.assumed, func(a string) bool { return !strings.Contains(a, "simulates independent servers") })
	require.Len(t, told, 1)
	require.Contains(t, told[0], "one, two")
}

// Whether a client is down at the end is told from its acknowledged operations alone.
func TestOutage(t *testing.T) {
	rec := &sim.Recording{Virtual: 100 * time.Second, Scenario: &scenarios.Scenario{Clients: make([]scenarios.Client, 2)}}
	for _, at := range []int{9, 10, 11, 15, 99} {
		rec.Requests = append(rec.Requests, sim.Request{Client: 0, Until: time.Duration(at) * time.Second, Outcome: invariants.Acknowledged},
			sim.Request{Client: 1, Until: time.Duration(at) * time.Second, Outcome: invariants.Failed})
	}
	for _, c := range []struct {
		client     int
		from, told time.Duration
		seconds    float64
		open       bool
	}{
		{0, 10 * time.Second, 84 * time.Second, 84, false},
		{0, 98 * time.Second, time.Second, 0, false},
		{1, 40 * time.Second, 0, 60, true},
		{1, 0, 0, 100, true},
		{0, 0, 84 * time.Second, 0, false},
	} {
		told := measure.Outage{Interval: measure.Interval{From: c.from, Until: c.from + c.told}}
		o := outage(c.from, rec, &measure.Client{Index: c.client, Outages: []measure.Outage{told}})
		require.Equal(t, c.seconds, tenths(o.Length()), c)
		require.Equal(t, c.open, o.Open, c)
	}
}

// Whoever watches a drill reads the card's outage in its story. That of an update begins between two requests.
func TestOutageIsTheStorys(t *testing.T) {
	b, err := New(t.Context(), os.DirFS("../../scenarios/manifests"), "", []string{"patroni.yaml"}, usual(Options{Drills: []string{"update"}}))
	require.NoError(t, err)
	rec, err := b.play(t.Context(), &b.runs[0])
	require.NoError(t, err)
	result := b.measure(&b.runs[0], rec)
	seconds, _ := result.down()
	require.Positive(t, seconds)
	require.True(t, slices.ContainsFunc(narration.Of(story.Of(rec)).Periods, func(p narration.Period) bool {
		return p.Tone == narration.Bad && tenths(p.Until-p.From) == seconds
	}), seconds)
}

// Each drill says what it does and why, under a name of its own, and rules name drills that there are.
func TestDrillsAreNamedOnce(t *testing.T) {
	seen := map[string]bool{}
	for _, d := range drills {
		require.False(t, seen[d.ID] || d.What == "" || d.Why == "", d.ID)
		seen[d.ID] = true
	}
	for _, r := range rules.All {
		require.True(t, r.Drill == "" || r.Drill == starting.ID || seen[r.Drill], r.ID)
	}
}

// What runs beside the sets takes part, no larger than the sets do, and is not judged: not even when it never starts.
func TestBesideTheSets(t *testing.T) {
	web := `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 500
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      nodeSelector: {disk: slow}
      affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [fast]}]}]}}}
      containers: [{name: web, image: "web:1", envFrom: [{secretRef: {name: web}}]}]
`
	good, err := os.ReadFile("testdata/good.yaml")
	require.NoError(t, err)
	b, err := New(t.Context(), fstest.MapFS{"m.yaml": {Data: []byte(string(good) + web)}}, ".", []string{"m.yaml"}, usual(Options{Drills: []string{"kill"}}))
	require.NoError(t, err)
	require.True(t, b.baseline.Survived(), b.baseline.Reason)
	assumed := strings.Join(b.base.assumed, "\n")
	require.Contains(t, assumed, "web has 500 replicas; the drills use 9 of them")
	require.Contains(t, assumed, "Secret web")
}

// Who interrupts a check that takes long sees what came of the runs until then.
func TestUnfinished(t *testing.T) {
	manifests := fstest.MapFS{"m.yaml": {Data: []byte(server("shop", "shop"))}}
	b, err := New(context.Background(), manifests, ".", []string{"m.yaml"}, usual(Options{Drills: []string{"kill", "delete", "drain"}}))
	require.NoError(t, err)
	results := make([]Result, b.Len())
	for task := range 2 {
		found, err := b.Try(context.Background(), task)
		require.NoError(t, err)
		b.Take(results, task, found)
	}
	c := b.Unfinished(results)
	require.False(t, c.Passed)
	require.Contains(t, c.Verdict, "interrupted after 2 of 3 runs; so far ")
	require.Len(t, c.Results, 3, "the start and two runs")
	for _, a := range c.Advice {
		if a.YAML != "" {
			require.Equal(t, "not tried: the check was interrupted", a.Proof, a.Rule)
		}
	}
	var page bytes.Buffer
	require.NoError(t, c.Text(&page, 80))
	require.NotContains(t, page.String(), "drain ")
}
