//go:build !slim

package alerts

import (
	"context"
	"iter"
	"slices"
	"sort"
	"time"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts/internal/paging"
	"statefulsim/sim/alerts/rules"
	"statefulsim/sim/alerts/scrape"
	"statefulsim/sim/alerts/series"
	"statefulsim/sim/view/story"
)

// Start is what the clock shows when a run begins, unless its scenario has a date.
var Start = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

// startOf returns what the clock showed when a run began.
func startOf(rec *sim.Recording) time.Time {
	if rec.Scenario.Begins.IsZero() {
		return Start
	}
	return rec.Scenario.Begins
}

// Observation is what monitoring would have seen of a run. It is not safe for concurrent use.
type Observation struct {
	Clusters    []*Prometheus // one for each cluster
	From, Until time.Duration // rules are evaluated between these instants

	rec      *sim.Recording // the user's
	whole    *sim.Recording // the same run with its sequel, or rec
	steady   time.Duration  // the instant whose state is the history; 0: there is none, and Prometheus sees the start
	causes   []time.Duration
	failures []*failure
	paging   *paging.Config
}

// Prometheus is the monitoring of one cluster.
type Prometheus struct {
	Cluster string
	Rules   *rules.Set // the scenario's own
	DB      *series.DB // has the metrics of all rules that were judged so far

	story   *story.Story
	feed    *scrape.Feed
	loaded  map[string][]span  // when each of its own alerting rules was there
	leftOut scenarios.Problems // the first mistake of each PrometheusRule that has any
	scraped map[string]bool    // the metrics in DB
	history time.Duration      // how far back DB goes
}

// Observe prepares a recording to be judged. The scenario need not have rules. o are the options of the run. The recording does not change.
func Observe(ctx context.Context, rec *sim.Recording, o sim.Options) (*Observation, error) {
	if rec.All != nil {
		rec = rec.All
	}
	if problems := Validate(rec.Scenario); len(problems) > 0 {
		return nil, problems
	}
	seen := &Observation{rec: rec}
	seen.paging, _ = readPaging(rec.Scenario)
	seen.watch(rec)
	if err := seen.goOn(ctx, o); err != nil {
		return nil, err
	}
	seen.causes = causesOf(seen.whole)
	seen.begin()
	seen.failures = seen.findFailures()
	return seen, nil
}

// watch sets up the monitoring of each cluster of a recording.
func (o *Observation) watch(rec *sim.Recording) {
	o.whole, o.Clusters = rec, nil
	for _, name := range rec.Scenario.ClusterNames() {
		p := &Prometheus{Cluster: name, story: story.Of(rec.Of(name)), scraped: map[string]bool{}}
		p.feed = scrape.Fed(p.story)
		p.install()
		o.Clusters = append(o.Clusters, p)
	}
}

// causesOf returns when the steps began that break or change something, in order.
func causesOf(rec *sim.Recording) (all []time.Duration) {
	for i, result := range rec.Steps {
		do := rec.Scenario.Steps[i].Do
		if _, heals := do.(scenarios.Heal); result.Began && !heals && !story.Looks(do) {
			all = append(all, result.From)
		}
	}
	slices.Sort(all)
	return all
}

// begin chooses from when rules are evaluated. A run has had no past, so that an alert could still be pending from its start when the first
// fault strikes. So the state before that fault is taken to have lasted for long. A run without a fault, or with one before the pods are up, is about
// the start, and has no history.
func (o *Observation) begin() {
	const settled = 2 * time.Minute // what happens later than this after the start is no part of it, even if no step is to blame
	o.From = scrape.Interval        // each target has been scraped once
	if len(o.causes) == 0 {
		return
	}
	steady, lead := o.causes[0]-time.Millisecond, time.Minute
	var started time.Duration
	for _, p := range o.Clusters {
		at, ever := startedAt(p.story.Rec)
		if viewAt(p.story.Rec, steady).Len(store.StatefulSet) > 0 {
			if !ever || at > steady {
				return
			}
			started = max(started, at)
		}
		for _, g := range p.Rules.Groups {
			lead = max(lead, min(g.Interval, time.Hour))
		}
	}
	o.steady = min(steady, started+settled)
	o.From = o.steady - lead
}

// startedAt returns when all sets of a cluster first had all their pods ready.
func startedAt(rec *sim.Recording) (at time.Duration, ever bool) {
	var seen *store.View
	for i := range rec.Frames {
		if f := &rec.Frames[i]; f.Store != seen && f.Store.Len(store.StatefulSet) > 0 {
			if seen = f.Store; setsWell(seen) {
				return f.At, true
			}
		}
	}
	return 0, false
}

// scrape makes the series for some rules, unless DB has them.
func (o *Observation) scrape(ctx context.Context, p *Prometheus, set *rules.Set) error {
	var history time.Duration
	if o.steady > 0 {
		history = o.steady - o.From + set.Sort(p.fed(), nil).Judged.Horizon().Range + scrape.Interval
	}
	enough := p.DB != nil && history <= p.history
	for _, metric := range p.feed.Metrics {
		if !p.scraped[metric] && set.Wants(metric) {
			p.scraped[metric], enough = true, false
		}
	}
	if enough {
		return nil
	}
	p.DB, p.history = series.New(startOf(o.rec)), max(history, p.history)
	err := scrape.Fill(ctx, p.DB, p.story, scrape.Plan{Seed: o.rec.Seed, Steady: o.steady, History: p.history, Until: o.Until,
		Wanted: func(metric string) bool { return p.scraped[metric] }})
	if err != nil {
		p.DB = nil
	}
	return err
}

func (p *Prometheus) fed() rules.Fed {
	return rules.Fed{Metrics: p.feed.Metrics, Jobs: p.feed.Jobs, Interval: scrape.Interval, Gone: scrape.Gone, Off: scrape.Off}
}

// viewAt returns the objects of a cluster at an instant.
func viewAt(rec *sim.Recording, at time.Duration) *store.View {
	i := sort.Search(len(rec.Frames), func(i int) bool { return rec.Frames[i].At > at })
	if i == 0 {
		return &store.View{}
	}
	return rec.Frames[i-1].Store
}

// samples yields the objects of a cluster every second, or less often in a long run, and at its end.
func samples(rec *sim.Recording) iter.Seq2[time.Duration, *store.View] {
	const most = 4000
	return func(yield func(time.Duration, *store.View) bool) {
		step := max(time.Second, (rec.Virtual / most).Truncate(time.Second))
		for at := time.Duration(0); at < rec.Virtual; at += step {
			if !yield(at, viewAt(rec, at)) {
				return
			}
		}
		yield(rec.Virtual, viewAt(rec, rec.Virtual))
	}
}
