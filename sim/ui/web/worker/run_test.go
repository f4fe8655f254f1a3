package worker

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim"
)

// result is what run and fork answer.
type result struct {
	Spec            spec
	Page            struct{ Runs []struct{ Film drawn } }
	Summary, Before outcome
	Command         string
	NeedsFile       bool
	Steps           []struct {
		At  int64
		Own bool
	}
	From, Parting micros
	Differs       bool
	Dropped       int
	Refusal       string
	Answer        []string
}

type drawn struct {
	Rows []struct{ Is, Name, Note string }
	Keys []struct {
		At   micros
		Rows []int
	}
	Clusters []struct {
		Name string
		Film drawn
	}
}

// things returns what the picture shows at an instant.
func (d *drawn) things(at micros, cluster string) (all []thing) {
	var rows []int
	for _, key := range d.Keys {
		if key.At <= at {
			rows = key.Rows
		}
	}
	for _, i := range rows {
		all = append(all, thing{Kind: d.Rows[i].Is, Name: d.Rows[i].Name, Cluster: cluster})
	}
	for _, c := range d.Clusters {
		all = append(all, c.Film.things(at, c.Name)...)
	}
	return all
}

const second micros = 1_000_000

var crash = spec{Main: "primary-crash"}

// runsIn counts how many runs a call plays.
func runsIn(name string, args any) (runs int) {
	last := micros(math.MaxInt64)
	Call(name, marshalled(args), func(news []byte) {
		var far howFar
		if json.Unmarshal(news, &far) == nil && far.At < last {
			runs++
		}
		last = far.At
	})
	return runs
}

func TestRunIsThatOfTheCommandLine(t *testing.T) {
	s, err := scenarios.Single(scenarios.Find("primary-crash"))
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: math.MaxUint64})
	require.NoError(t, err)

	asked := ofSpec{spec{Main: "primary-crash", Seed: new(seed(math.MaxUint64))}}
	news := 0
	Call("run", marshalled(asked), func([]byte) { news++ })
	assert.InDelta(t, reports, news, 5)
	r := valueOf[result](t, "run", asked)
	assert.Equal(t, rec.Hash, r.Summary.Hash)
	assert.Equal(t, "sim run primary-crash --seed 18446744073709551615", r.Command)
	assert.Equal(t, us(rec.Failovers[0].Recovery), r.Summary.Recovery)
	assert.Equal(t, r.Summary.Figures[0].Value, words.Span(r.Summary.Downtime.duration()), "its one outage is the downtime")
	assert.EqualValues(t, us(rec.Steps[0].From), r.Steps[0].At)
	assert.Equal(t, "Intervention", r.Summary.Intervention.Label)
	assert.Equal(t, 7, r.Summary.Held)
	assert.Equal(t, r.Summary, valueOf[outcome](t, "summary", ofSpec{r.Spec}))
	assert.Equal(t, rec.Hash, fmt.Sprintf("%x", sha256.Sum256([]byte(valueOf[download](t, "trace", asked).Text))))
	for format := range formats {
		assert.Contains(t, valueOf[download](t, "report", inFormat{asked.Spec, format}).Text, r.Command)
	}
}

func TestKillThePrimary(t *testing.T) {
	first := valueOf[result](t, "run", ofSpec{crash})
	_, r, err := crash.play(func(any) {})
	require.NoError(t, err)
	primary := r.rec.Failovers[0].NewPrimary
	kill := valueOf[menu](t, "actions", clicked{first.Spec, new(100 * second), thing{Kind: "pod", Name: primary}}).Actions[0]
	assert.Equal(t, action{question{Line: "kill the primary of mysql", Says: "kill its process"}, false, true}, kill)

	asked := typed{Spec: first.Spec, At: 100 * second, Line: kill.Line}
	assert.Equal(t, 1, runsIn("fork", asked), "the original is at hand")
	now := valueOf[result](t, "fork", asked)
	assert.Equal(t, 100*second+1000, now.From)
	assert.True(t, now.Differs && now.Parting >= now.From && now.NeedsFile && now.Steps[1].Own)
	assert.Equal(t, first.Summary, now.Before)
	assert.Equal(t, 2, now.Summary.Failovers)
	assert.Equal(t, first.Summary.Figures[0].Value, words.Span(first.Summary.Downtime.duration()))
	assert.NotEqual(t, now.Summary.Figures[0].Value, words.Span(now.Summary.Downtime.duration()), "the figure adds up both outages")
	assert.True(t, now.Summary.Pass, "the scenario expects one failover, but not of this run")

	both := valueOf[struct{ Parting micros }](t, "compare", twoSpecs{first.Spec, now.Spec})
	assert.Equal(t, now.From, both.Parting)

	kept = nil
	assert.Equal(t, 1, runsIn("run", ofSpec{now.Spec}), "a new worker needs only the last run")
	assert.Equal(t, now.Summary, valueOf[outcome](t, "summary", ofSpec{now.Spec}))
	now.Spec.Commands[0].Step = ""
	assert.Equal(t, now.Summary, valueOf[outcome](t, "summary", ofSpec{now.Spec}))
	assert.Equal(t, 1, valueOf[result](t, "fork", typed{Spec: now.Spec, At: 95 * second, Line: "cordon node-a"}).Dropped)
}

func TestOtherLines(t *testing.T) {
	line := func(at micros, line string) result {
		return valueOf[result](t, "fork", typed{Spec: crash, At: at * second, Line: line})
	}
	assert.Contains(t, line(90, "taint node node-a missing- && cordon node-a").Refusal, "not found")
	assert.Equal(t, 130*second, line(90, "for 10s").Summary.Length)
	assert.Equal(t, 240*second, line(120, "kill mysql-0").Summary.Length)
	for _, about := range []thing{{Kind: "pod", Name: "mysql-0"}, {Kind: "volume", Name: "data-mysql-0"}} {
		questions := valueOf[menu](t, "actions", clicked{crash, new(90 * second), about}).Questions
		assert.GreaterOrEqual(t, len(questions), 3)
		for _, q := range questions {
			assert.NotEmpty(t, line(90, q.Line).Answer, q.Line)
		}
	}
	assert.Contains(t, valueOf[[]question](t, "complete", typed{Spec: crash, At: 90 * second, Line: "kill my"}), question{Line: "kill mysql-1"})
}

// offered returns the line of the first entry in a menu that says something.
func offered(t *testing.T, s spec, at micros, about thing, says string) typed {
	t.Helper()
	all := valueOf[menu](t, "actions", clicked{s, &at, about}).Actions
	i := slices.IndexFunc(all, func(a action) bool { return strings.HasPrefix(a.Says, says) })
	require.GreaterOrEqual(t, i, 0, "%v has %v", about, all)
	return typed{s, at, all[i].Line, about.Cluster}
}

func TestLinksAreCutAndHealed(t *testing.T) {
	for _, c := range []struct {
		main string
		link thing
	}{
		{"primary-crash", thing{Kind: "link", Name: "mysql-0", To: "mysql-1"}},
		{"primary-crash", thing{Kind: "link", Name: "client writer", To: "node-b"}},
		{"export-pod-name", thing{Kind: "link", Name: "east-west"}},
	} {
		s := spec{Main: c.main}
		offered(t, s, 40*second, c.link, "make it slow")
		cut := valueOf[result](t, "fork", offered(t, s, 40*second, c.link, "cut"))
		require.Empty(t, cut.Refusal)
		for _, one := range cut.Page.Runs[0].Film.things(45*second, "") {
			if slices.Contains(kindsOfThings, one.Kind) {
				assert.NotEmpty(t, valueOf[menu](t, "actions", clicked{cut.Spec, new(45 * second), one}).Actions, one)
			}
		}
		healed := valueOf[result](t, "fork", offered(t, cut.Spec, 45*second, c.link, "restore the network"))
		assert.Equal(t, "cut it", valueOf[menu](t, "actions", clicked{healed.Spec, new(46 * second), c.link}).Actions[0].Says)
	}
}

func TestCommandsGoToTheirCluster(t *testing.T) {
	s := spec{Main: "export-pod-name"}
	kinds := map[string]bool{}
	for _, one := range valueOf[result](t, "run", ofSpec{s}).Page.Runs[0].Film.things(40*second, "") {
		if (one.Cluster == "west" || one.Name == "west") && !kinds[one.Kind] {
			kinds[one.Kind] = true
			now := valueOf[result](t, "fork", offered(t, s, 40*second, one, ""))
			require.Empty(t, now.Refusal)
			assert.Contains(t, now.Spec.Commands[0].Step, "west", one)
			repeats(t, now.Spec)
		}
	}
	assert.True(t, kinds["cluster"] && kinds["pod"] && kinds["node"], kinds)
}

func TestWhyAndItsCure(t *testing.T) {
	s := spec{Main: "dead-node-terminating-forever", Variant: "bug"}
	assert.Equal(t, "nothing is stuck", valueOf[diagnosis](t, "why", clicked{Spec: crash}).Fine)
	untried := valueOf[diagnosis](t, "why", clicked{Spec: s, Thing: thing{Kind: "service", Name: "none"}})
	require.NotEmpty(t, untried.Findings)
	assert.False(t, untried.Findings[0].Cures[0].Tried)

	tried := valueOf[diagnosis](t, "cures", clicked{Spec: s})
	best := tried.Findings[0].Cures[0]
	require.True(t, best.Tried, best)
	assert.True(t, best.Runs, best)
	assert.Contains(t, tried.Text, tried.Findings[0].Object)
	cured := valueOf[result](t, "fork", doing{typed{s, tried.At, best.Line, best.Cluster}, best.Steps})
	assert.Empty(t, valueOf[diagnosis](t, "why", clicked{Spec: cured.Spec}).Findings)
}

func TestCureWithoutCommandIsApplied(t *testing.T) {
	dead := valueOf[result](t, "fork", typed{Spec: crash, At: 120e6, Line: "crash node-c"}).Spec
	offered := valueOf[menu](t, "actions", clicked{dead, new(micros(200e6)), thing{Kind: "node", Name: "node-c"}})
	assert.Equal(t, question{Line: "heal crash-node-c", Says: "power it on"}, offered.Actions[0].question)

	told := valueOf[diagnosis](t, "why", clicked{Spec: dead})
	require.NotEmpty(t, told.Findings)
	cures := told.Findings[0].Cures
	at := slices.IndexFunc(cures, func(c remedy) bool { return strings.HasPrefix(c.Line, "power on the machine") })
	require.True(t, at >= 0 && cures[at].Runs, cures)
	cured := valueOf[result](t, "fork", doing{typed{dead, told.At, cures[at].Line, ""}, cures[at].Steps})
	assert.Equal(t, "heal crash-node-c", cured.Spec.Commands[1].Line)
	assert.Empty(t, valueOf[diagnosis](t, "why", clicked{Spec: cured.Spec}).Findings)
}

func TestOwnScenarioHasToBeSavedFirst(t *testing.T) {
	own := ofSpec{spec{Main: "a.yaml", Files: map[string]string{"a.yaml": beginning}, Set: []string{"for=1s"}}}
	r := valueOf[result](t, "run", own)
	assert.True(t, r.NeedsFile)
	assert.Equal(t, valueOf[saved](t, "save", own).Command, r.Command)
}

func TestFewRunsAreKept(t *testing.T) {
	short := func(n int) ofSpec {
		return ofSpec{spec{Main: "a.yaml", Files: map[string]string{"a.yaml": beginning}, Set: []string{"for=1s"}, Seed: new(seed(n))}}
	}
	for n := range 2 * mostKept {
		valueOf[result](t, "run", short(n))
	}
	assert.Len(t, kept, mostKept)
	before := slices.Clone(kept)
	valueOf[outcome](t, "summary", short(100))
	assert.True(t, slices.Equal(before, kept), "many seeds leave the user's runs alone")

	kept[mostKept-2].rec = &sim.Recording{Events: make([]sim.Event, mostKeptEvents)}
	valueOf[result](t, "run", short(100))
	assert.Len(t, kept, 2)
}
