package html

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/story"
)

var update = flag.Bool("update", false, "rewrite the golden files")

var plays sync.Map

// playedAll returns recordings of the runs of an embedded scenario. Tests share the recordings.
func playedAll(name string, variants ...string) []*sim.Recording {
	play, _ := plays.LoadOrStore(name+strings.Join(variants, " "), sync.OnceValue(func() (recs []*sim.Recording) {
		runs, err := scenarios.Find(name)
		if err != nil {
			panic(err)
		}
		for _, s := range runs {
			if !slices.Contains(variants, s.Variant) {
				continue
			}
			rec, err := alerts.Run(context.Background(), s, sim.Options{Seed: 1, Logs: true})
			if err != nil {
				panic(err)
			}
			recs = append(recs, rec)
		}
		return recs
	}))
	return play.(func() []*sim.Recording)()
}

func crash() *sim.Recording { return playedAll("primary-crash", "")[0] }

func pageWith(recs ...*sim.Recording) *Page {
	p := &Page{}
	for _, rec := range recs {
		p.Add(rec, report.Context{Reproduce: "sim run " + rec.Scenario.Name + " --seed 1"})
	}
	return p
}

func write(t *testing.T, p *Page) []byte {
	var b bytes.Buffer
	require.NoError(t, p.Write(&b))
	return b.Bytes()
}

// nasty is a hostile text that a scenario might contain.
const nasty = "</script><script>window.owned=1</script>\"'`<img src=x onerror=owned=1>\u2028\u202e{{data}}"

func small() *sim.Recording {
	rec := &sim.Recording{
		Scenario: &scenarios.Scenario{Name: "small", Title: "A small one", For: 10 * time.Second}, Seed: 7, Hash: "abc", Virtual: 10 * time.Second,
		Expectations: []sim.Outcome{{Name: "it holds", Passed: true, At: 10 * time.Second}},
	}
	happened := func(at time.Duration, cause int, actor, verb, kind, name string, level sim.Level) {
		rec.Events = append(rec.Events, sim.Event{Seq: len(rec.Events) + 1, At: at, Cause: cause, Actor: actor, Verb: verb, Kind: kind, Name: name, Level: level})
	}
	happened(time.Second, 0, "step", "begin", "Step", "crash", sim.Headline)
	happened(1500*time.Millisecond, 1, "network", "lose", "Message", "a→b", sim.Detail)
	happened(1600*time.Millisecond, 1, "network", "lose", "Message", "a→b", sim.Detail)
	happened(2*time.Second, 2, "kubelet/a", "remove", "Pod", "a", sim.Headline)
	return rec
}

func hostile() *sim.Recording {
	rec := small()
	rec.Scenario.Name, rec.Scenario.Title, rec.Scenario.Why, rec.Scenario.Variant = nasty, nasty, nasty, nasty
	rec.Scenario.Links = []string{"javascript:owned=1"}
	for i := range rec.Events {
		rec.Events[i].Actor, rec.Events[i].Name, rec.Events[i].Detail = nasty, nasty, nasty
	}
	rec.Expectations = append(rec.Expectations, sim.Outcome{Name: nasty, Message: nasty})
	rec.Violations = []sim.Violation{{Invariant: nasty, Message: nasty, Why: nasty}}
	rec.Failovers = []sim.Failover{{Set: nasty, Cause: nasty, CauseSeq: 1, OldPrimary: nasty, At: time.Second, Phases: []sim.Phase{{Name: nasty, Took: time.Second, Seq: 4}}}}
	rec.Pods = []sim.PodState{{Namespace: nasty, Name: nasty, Node: nasty}}
	rec.Clients = []sim.ClientResult{{Name: nasty}}
	return rec
}

// Events that led to nothing are compressed. The causes of all others are not.
func TestData(t *testing.T) {
	got, err := json.MarshalIndent(tell(small(), nil).Events, "", " ")
	require.NoError(t, err)
	golden := filepath.Join("testdata", "events.json")
	if *update {
		require.NoError(t, os.WriteFile(golden, got, 0o600))
	}
	want, err := os.ReadFile(golden)
	require.NoError(t, err)
	require.Equal(t, string(want), string(got))
	require.Equal(t, 1, tell(small(), nil).More)
	require.Equal(t, 0, tell(small(), []int{3}).More)
}

// If an event is in the page, so are all its causes.
func TestChainsAreComplete(t *testing.T) {
	rec := crash()
	kept := keep(rec, nil)
	for i := range rec.Events {
		if e := &rec.Events[i]; kept[i] && e.Cause > 0 {
			require.True(t, kept[rec.Place(e.Cause)])
		}
	}
}

func TestHostileNames(t *testing.T) {
	page := string(write(t, pageWith(hostile())))
	require.False(t, strings.Contains(page, "<script>window"))
	require.False(t, strings.Contains(page, "<img"))
	require.False(t, strings.Contains(page, "\u2028"))
	require.False(t, strings.Contains(page, "\u202e"))
	require.False(t, strings.Contains(page, `href="javascript:`))
	require.Equal(t, 2, strings.Count(page, "</script>"))
}

// The page loads nothing from elsewhere, and its policy forbids doing so.
func TestSelfContained(t *testing.T) {
	page := write(t, pageWith(crash()))
	require.Less(t, len(page), 600_000)
	require.Regexp(t, `default-src (&#39;|')none`, string(page))
	for _, url := range regexp.MustCompile(`(?:src|href|url\()\s*=?\s*["']?(https?:|//)[^"')]*`).FindAllString(string(page), -1) {
		require.Regexp(t, `^href="https://`, url, "only links for the reader")
	}
}

// Previews of links and readers without scripts get the story too.
func TestHeadlineNeedsNoScript(t *testing.T) {
	p := pageWith(crash())
	page, r := string(write(t, p)), p.runs[0]
	require.Contains(t, page, "<title>"+r.Title+"</title>")
	require.Contains(t, page, `<meta name="description" content="`+r.Outcome.Headline+`">`)
	require.Equal(t, len(r.Moments), strings.Count(p.plain(), "<li>"))
	require.Contains(t, page, "<noscript>"+p.plain())
	require.Contains(t, p.plain(), r.Title+" (3 Raft peers)")
}

func TestKnobs(t *testing.T) {
	of := func(names ...string) []knob {
		var p Page
		for _, name := range names {
			scenario, variant, _ := strings.Cut(name, "/")
			p.runs = append(p.runs, &run{scenario: scenario, variant: variant, Name: name})
		}
		return p.knobs()
	}
	require.Empty(t, of("x/bug"))
	require.Equal(t, []knob{{"variant", []string{"bug", "cure"}}}, of("x/bug", "x/cure"))
	require.Equal(t, []knob{{"variant", []string{"bug", "bug", "cure"}}, {"n", []string{"1", "3", "1"}}}, of("x/bug, n=1", "x/bug, n=3", "x/cure, n=1"))
	require.Equal(t, []knob{{"n", []string{"1", "a, b"}}}, of("x/bug, n=1", "x/bug, n=a, b"), "a knob with one position is left out")
	require.Equal(t, []knob{{"run", []string{"x/bug", "y/cure"}}}, of("x/bug", "y/cure"))
	require.Equal(t, []knob{{"run", []string{"x/bug #1", "x/bug #2"}}}, of("x/bug", "x/bug"))
}

func TestLargePagesLeaveOutMessages(t *testing.T) {
	r := pageWith(crash()).runs[0]
	p := &Page{runs: []*run{r, r, r}}
	whole := len(marshalled(p))
	d := p.within(whole - 1)
	require.Less(t, len(marshalled(d)), whole)
	require.NotEmpty(t, d.Runs[1].Events.Rest)
	require.Empty(t, d.Runs[2].Events.Rest)
	require.Equal(t, r.Moments, d.Runs[2].Moments)
	require.NotEmpty(t, r.Film.Requests, "the page itself is unchanged")
}

// The picture of a large cluster keeps what is in trouble, and counts the rest.
func TestCrop(t *testing.T) {
	pod := func(name, node string, state story.State) filmRow {
		return filmRow{Is: "pod", Name: name, On: node, State: string(state)}
	}
	rows := []filmRow{
		{Is: "node", Name: "a", State: "serving"}, {Is: "node", Name: "b", State: "failed"},
		pod("db-0", "a", story.Serving), pod("db-1", "a", story.Primary), pod("db-2", "a", story.Unready), pod("db-3", "b", story.Failed), pod("db-4", "", story.Waiting),
	}
	require.Equal(t, rows, crop{pods: mostPods}.of(rows))
	require.Equal(t, []filmRow{rows[0], rows[3], rows[4], rows[6], {Is: "nodes", Cells: "2"}, {Is: "rest", Name: "Not shown: 2 pods (1 not serving)"}},
		crop{map[string]bool{"a": true}, 2}.of(rows))
	require.Equal(t, []time.Duration{0, 3, 4}, thinned([]time.Duration{0, 1, 2, 3, 4}, 2))
}

// A shaded failover ends with the recovery, with the next loss of a primary of the same set, or with the run. One that a command ended is not shaded.
func TestBandsOfFailovers(t *testing.T) {
	rec := small()
	rec.Failovers = []sim.Failover{
		{Set: "a", At: 1 * time.Second, Recovered: true, Recovery: time.Second}, {Set: "a", At: 3 * time.Second, EndedBy: sim.Overtaken},
		{Set: "b", At: 4 * time.Second}, {Set: "b", At: 4 * time.Second, EndedBy: "the StatefulSet was deleted"},
		{Set: "a", At: 5 * time.Second, Recovered: true, Recovery: time.Second},
	}
	var lengths []micros
	for _, b := range bandsOf(rec) {
		lengths = append(lengths, b.Until-b.From)
	}
	require.Equal(t, []micros{1e6, 2e6, 6e6, 1e6}, lengths)
}

func TestTitleOfTwoRuns(t *testing.T) {
	of := func(name, variant string) *scenarios.Scenario {
		return &scenarios.Scenario{Name: name, Variant: variant}
	}
	require.Equal(t, "x: bug and cure", titleOfBoth(of("x", "bug"), of("x", "cure")))
	require.Equal(t, "Two runs of x (bug)", titleOfBoth(of("x", "bug"), of("x", "bug")))
	require.Equal(t, "x and y (cure)", titleOfBoth(of("x", ""), of("y", "cure")))
}

// A pod that has been waiting for minutes looks different from one that is starting.
func TestOverduePods(t *testing.T) {
	spans := overdue(&story.Lane{Kind: story.PodLane, Spans: []story.Span{
		{From: 0, Until: 20 * time.Second, State: story.Waiting}, {From: 20 * time.Second, Until: 200 * time.Second, State: story.Starting}, {From: 200 * time.Second, Until: 900 * time.Second, State: story.Serving},
	}})
	var states []story.State
	for _, s := range spans {
		states = append(states, s.State)
	}
	require.Equal(t, []story.State{story.Waiting, story.Starting, late, story.Serving}, states)
	require.Equal(t, 80*time.Second, spans[2].From)
}

// The bar is red for as long as the headline says, and a client that waits for the first start does not fail.
func TestPeriodsAgreeWithTheStory(t *testing.T) {
	s := story.Of(crash())
	n := narration.Of(s)
	r := runOf(s, n, report.Context{})
	var down micros
	for _, p := range r.Periods {
		if p.Tone == narration.Bad && p.Until-p.From > down {
			down = p.Until - p.From
		}
	}
	require.Equal(t, narration.Good, r.Periods[0].Tone)
	require.Equal(t, n.Outcome.Figures[0].Value, words.Span(down.duration()))
	for _, c := range r.Film.Clients {
		for _, failing := range c.Failing {
			require.Greater(t, failing[1], r.Start, c.Name)
		}
	}
}

func TestCalmRunOpensWhenItIsUp(t *testing.T) {
	up := narration.Moment{At: 30 * time.Second, Tone: narration.Good}
	require.Equal(t, up.At, opening(&narration.Narration{Moments: []narration.Moment{up}}))
	require.Equal(t, 59*time.Second, opening(&narration.Narration{Moments: []narration.Moment{up, {At: time.Minute, Cause: true}}}))
}

// A run in which a client only goes on for longer has gained nothing.
func TestMoreWritesAreNoGain(t *testing.T) {
	was, is := report.Served{Client: report.Client{Acknowledged: 100}}, report.Served{Client: report.Client{Acknowledged: 114, Failed: 6}}
	for _, row := range servedRows(report.Pair[report.Served]{First: &was, Second: &is}) {
		require.Equal(t, map[string]string{"failed": "+6"}[row.Name], row.Less, row.Name)
	}
}
