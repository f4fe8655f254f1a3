package alerts

import (
	"context"
	"fmt"
	"maps"
	"math"
	"net/url"
	"slices"
	"testing"
	"time"

	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/model/value"
	"github.com/prometheus/prometheus/promql"
	upstream "github.com/prometheus/prometheus/rules"
	"github.com/prometheus/prometheus/storage"
	"github.com/prometheus/prometheus/util/annotations"

	"statefulsim/sim/alerts/rules"
	"statefulsim/sim/alerts/series"
)

// lists is a storage that shares no code with ours: a plain list of samples for each series. The embedded interfaces stand for the
// methods that rules never call.
type lists struct {
	storage.Appender
	storage.LabelQuerier
	byName map[string]map[string]*promql.Series
}

type appendable struct{ *lists }

func (a appendable) Appender(context.Context) storage.Appender { return a.lists }

func (l *lists) Append(_ storage.SeriesRef, of labels.Labels, t int64, v float64) (storage.SeriesRef, error) {
	name, key := of.Get(labels.MetricName), of.String()
	if l.byName[name] == nil {
		l.byName[name] = map[string]*promql.Series{}
	}
	if l.byName[name][key] == nil {
		l.byName[name][key] = &promql.Series{Metric: of}
	}
	s := l.byName[name][key]
	if len(s.Floats) > 0 && s.Floats[len(s.Floats)-1].T >= t {
		return 0, storage.ErrOutOfOrderSample
	}
	s.Floats = append(s.Floats, promql.FPoint{T: t, F: v})
	return 0, nil
}

func (*lists) Commit() error                                   { return nil }
func (*lists) Close() error                                    { return nil }
func (*lists) SetOptions(*storage.AppendOptions)               {}
func (l *lists) Querier(int64, int64) (storage.Querier, error) { return l, nil }

func (l *lists) Select(_ context.Context, _ bool, _ *storage.SelectHints, matchers ...*labels.Matcher) storage.SeriesSet {
	found := &selected{at: -1}
	for name, all := range l.byName {
		if slices.ContainsFunc(matchers, func(m *labels.Matcher) bool { return m.Name == labels.MetricName && !m.Matches(name) }) {
			continue
		}
		for _, s := range all {
			if !slices.ContainsFunc(matchers, func(m *labels.Matcher) bool { return !m.Matches(s.Metric.Get(m.Name)) }) {
				found.all = append(found.all, s)
			}
		}
	}
	slices.SortFunc(found.all, func(a, b *promql.Series) int { return labels.Compare(a.Metric, b.Metric) })
	return found
}

type selected struct {
	all []*promql.Series
	at  int
}

func (s *selected) Next() bool                      { s.at++; return s.at < len(s.all) }
func (s *selected) At() storage.Series              { return promql.NewStorageSeries(*s.all[s.at]) }
func (*selected) Err() error                        { return nil }
func (*selected) Warnings() annotations.Annotations { return nil }

func copyOf(t *testing.T, db *series.DB) *lists {
	l := &lists{byName: map[string]map[string]*promql.Series{}}
	for _, s := range db.All() {
		for _, p := range s.Points() {
			if p.Stale {
				p.Value = math.Float64frombits(value.StaleNaN)
			}
			if _, err := l.Append(0, s.Labels, db.Time(p.At).UnixMilli(), p.Value); err != nil {
				t.Fatal(err)
			}
		}
	}
	return l
}

// load has Prometheus read a file. Its groups evaluate their rules, and write results and staleness markers, into a copy of db.
func load(t *testing.T, file string, db *series.DB) map[string]*upstream.Group {
	store := copyOf(t, db)
	engine := promql.NewEngine(promql.EngineOpts{MaxSamples: 50_000_000, Timeout: time.Hour, EnableAtModifier: true,
		NoStepSubqueryIntervalFn: func(int64) int64 { return 30_000 }})
	manager := upstream.NewManager(&upstream.ManagerOptions{QueryFunc: upstream.EngineQueryFunc(engine, store), Appendable: appendable{store},
		Queryable: store, ExternalURL: &url.URL{}, NotifyFunc: func(context.Context, string, ...*upstream.Alert) {}})
	loaded, errs := manager.LoadGroups(30*time.Second, labels.EmptyLabels(), "", nil, false, file)
	if len(errs) > 0 {
		t.Fatal(errs)
	}
	groups := map[string]*upstream.Group{}
	for _, g := range loaded {
		groups[g.Name()] = g
		for _, r := range g.AlertingRules() {
			r.SetRestored(true) // as after its start; only then does it write ALERTS
		}
	}
	return groups
}

// tally is how much was compared.
type tally struct{ evaluations, states, differences int }

func (n tally) String() string {
	return fmt.Sprintf("%d evaluations, %d states of alerts, %d differences", n.evaluations, n.states, n.differences)
}

// compare evaluates a file on both sides, at the instants that we choose. After each evaluation of a group it compares the labels of
// all alerts, since when each is pending and firing, and its annotations when it fires. At the end it compares how often each rule failed.
func (n *tally) compare(t *testing.T, file string, set *rules.Set, db *series.DB, from, until time.Duration, seed uint64) {
	ours, err := rules.Evaluate(t.Context(), set, db, from, until, seed)
	if err != nil {
		t.Fatal(err)
	}
	theirs, next, failed := load(t, file, db), map[*rules.Group]time.Duration{}, map[*rules.Rule]int{}
	for _, g := range set.Groups {
		next[g] = g.Next(from, seed)
	}
	for {
		g := slices.MinFunc(set.Groups, func(a, b *rules.Group) int { return int(next[a] - next[b]) })
		at := next[g]
		if at > until {
			break
		}
		theirs[g.Name].Eval(t.Context(), db.Time(at))
		for i, r := range theirs[g.Name].Rules() {
			if n.evaluations++; r.LastError() != nil {
				failed[g.Rules[i]]++
			}
			if alerting, is := r.(*upstream.AlertingRule); is {
				want, got := theirStates(alerting, db.Time(at)), ourStates(ours, g.Rules[i], db, at)
				if n.states += len(want); !slices.Equal(want, got) {
					n.differences++
					t.Fatalf("seed %d, %s at %s:\nPrometheus %q\nours       %q", seed, r.Name(), at, want, got)
				}
			}
		}
		next[g] += g.Interval
	}
	ourFailures := map[*rules.Rule]int{}
	for _, f := range ours.Failures {
		ourFailures[f.Rule] = f.Times
	}
	if !maps.Equal(failed, ourFailures) {
		n.differences++
		t.Errorf("seed %d: Prometheus has the failures %v, we have %v", seed, failed, ours.Failures)
	}
}

func state(of, annotations map[string]string, pending, fired, now time.Time) string {
	if !fired.Equal(now) {
		annotations = nil
	}
	return fmt.Sprint(of, pending, fired, annotations)
}

func theirStates(r *upstream.AlertingRule, now time.Time) (states []string) {
	for _, a := range r.ActiveAlerts() {
		states = append(states, state(a.Labels.Map(), a.Annotations.Map(), a.ActiveAt, a.FiredAt, now))
	}
	slices.Sort(states)
	return states
}

func ourStates(result rules.Result, r *rules.Rule, db *series.DB, at time.Duration) (states []string) {
	for _, e := range result.Episodes {
		if e.Rule == r && e.PendingAt <= at && (!e.Resolved || at < e.ResolvedAt) {
			var fired time.Time
			if e.Fired && e.FiredAt <= at {
				fired = db.Time(e.FiredAt)
			}
			states = append(states, state(e.Labels, e.Annotations, db.Time(e.PendingAt), fired, db.Time(at)))
		}
	}
	slices.Sort(states)
	return states
}
