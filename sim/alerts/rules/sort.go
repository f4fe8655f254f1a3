package rules

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql/parser"

	"statefulsim/sim/alerts/series"
)

// Fed is what a simulated world feeds to Prometheus.
type Fed struct {
	Metrics  []string      // those that have a series whenever a real cluster would
	Jobs     []string      // the values of the label job, also of targets that are missing
	Interval time.Duration // between two scrapes, where the series do not show it; 0 is 30 s

	Gone Absence // its exporter has dropped or renamed a metric
	Off  Absence // its exporter leaves a metric out unless a flag asks for it
}

// Absence reports whether a real cluster lacks a metric for some reason, and words that as a clause. It may be nil.
type Absence func(metric string) (why string, absent bool)

// Sorted has each alerting rule of a set in one of three places.
type Sorted struct {
	Judged     *Set // with the recording rules that these alerts need
	NotJudged  []NotJudged
	CannotFire []CannotFire
}

// NotJudged is an alert whose silence would mean nothing.
type NotJudged struct {
	Rule    *Rule
	Metrics []string // what is missing, sorted: names, or selectors such as up{job="node-exporter"}

	Unmatched string // if only labels are missing: which, and what the series have instead, as a clause
}

// CannotFire is an alert that would be silent in a real cluster, whatever happened.
type CannotFire struct {
	Rule *Rule
	Why  string // a clause in lower case
}

// world answers what rules can find.
type world struct {
	Fed
	db      *series.DB
	fed     map[string]bool
	writers writers
	empty   map[*Rule]string

	unmatched map[string]string // by selector: why it matches nothing
}

// Sort says which alerts can be judged. The series show which namespaces, sets and targets the world has. Without them (nil), only
// names of metrics and jobs count, which is enough for a Horizon.
func (s *Set) Sort(fed Fed, db *series.DB) Sorted {
	w := &world{Fed: fed, db: db, fed: map[string]bool{}, writers: s.writers(), empty: map[*Rule]string{}, unmatched: map[string]string{}}
	w.Interval = cmp.Or(w.Interval, DefaultInterval)
	for _, name := range fed.Metrics {
		w.fed[name] = true
	}
	var sorted Sorted
	needed := map[*Rule]bool{}
	for g, r := range s.all {
		if r.Alert == "" {
			continue
		}
		if why := cmp.Or(w.whyEmpty(r), w.whyTooManyRestarts(g, r)); why != "" {
			sorted.CannotFire = append(sorted.CannotFire, CannotFire{r, why})
		} else if missing := w.missing(r, map[*Rule]bool{}); len(missing) > 0 {
			slices.Sort(missing)
			sorted.NotJudged = append(sorted.NotJudged, NotJudged{r, slices.Compact(slices.Clone(missing)), w.onlyUnmatched(missing)})
		} else {
			w.need(r, needed)
		}
	}
	sorted.Judged = s.with(func(r *Rule) *Rule {
		if needed[r] {
			return r
		}
		return nil
	})
	return sorted
}

// need marks a rule and the recording rules below it.
func (w *world) need(r *Rule, needed map[*Rule]bool) {
	if needed[r] {
		return
	}
	needed[r] = true
	var below []placed
	for _, in := range r.query.inputs {
		below = append(below, w.writers.of(in)...)
	}
	if len(r.asking) > 0 {
		for name, writers := range w.writers {
			if r.asks(name) {
				below = append(below, writers...)
			}
		}
	}
	for _, p := range below {
		if p.Record != "" {
			w.need(p.Rule, needed)
		}
	}
}

// missing returns what a rule, or one below it, reads and the world does not have.
func (w *world) missing(r *Rule, seen map[*Rule]bool) []string {
	if seen[r] {
		return nil
	}
	seen[r] = true
	missing := slices.Clone(r.query.beyond)
	for _, in := range r.query.inputs {
		if in.names() == nil { // it could match metrics that we have never heard of
			missing = append(missing, selector("", in.LabelMatchers))
		}
		for _, name := range in.names() {
			missing = append(missing, w.missingIn(in, name, seen)...)
		}
	}
	return missing
}

func (w *world) missingIn(in input, name string, seen map[*Rule]bool) (missing []string) {
	writers := w.writers.of(in)
	switch {
	case name == alertsMetric || name == forStateMetric:
		// A rule that names no alert, such as one that counts them, is judged on those that are judged.
		named := slices.DeleteFunc(slices.Clone(in.LabelMatchers), func(m *labels.Matcher) bool { return m.Name != labels.AlertName || m.Matches("") })
		if len(named) > 0 && len(writers) == 0 {
			return []string{selector(name, named)}
		} else if len(named) == 0 {
			return nil
		}
	case len(writers) == 0 && !w.fed[name]:
		if in.excludes && w.Off.why(name) != "" {
			return nil
		}
		return []string{name}
	default:
		if strangers := w.strangers(in, name, writers); len(strangers) > 0 {
			missing = append(missing, selector(name, strangers))
			w.unmatched[selector(name, strangers)] = w.whyUnmatched(name, strangers)
		}
	}
	for _, p := range writers {
		missing = append(missing, w.missing(p.Rule, seen)...)
	}
	return missing
}

// stateLabels say how something is, not which one it is. A value that never occurs in a run is an honest silence.
var stateLabels = []string{model.MetricNameLabel, "reason", "phase", "condition", "status", "key", "value", "effect", "resource", "unit", "type",
	"access_mode", "volume_mode", "owner_kind", "owner_is_controller", "created_by_kind", "qos_class", "host_network", "ephemeral", "ready",
	"when_deleted", "when_scaled", "concurrency_policy", "role", "state", "member_state"}

// targetLabels come from the scrape.
var targetLabels = []string{"job", "instance", "service", "endpoint", "metrics_path"}

// strangers returns the matchers of an input that name a target or an object of another cluster.
func (w *world) strangers(in input, name string, writers []placed) []*labels.Matcher {
	var target, object []*labels.Matcher
	for _, m := range in.LabelMatchers {
		switch {
		case m.Matches("") || slices.Contains(stateLabels, m.Name) || slices.ContainsFunc(writers, func(p placed) bool { return p.sets(m.Name) }):
		case name == "up" || slices.Contains(targetLabels, m.Name):
			target = append(target, m)
		case !in.excludes:
			object = append(object, m)
		}
	}
	jobs := slices.DeleteFunc(slices.Clone(target), func(m *labels.Matcher) bool { return m.Name != "job" })
	named := metric(name)
	knownJob := slices.ContainsFunc(w.Jobs, func(job string) bool { return accepts(jobs, "job", job) })
	switch {
	case len(jobs) > 0 && !knownJob && (w.db == nil || !w.has(named, jobs)):
		return jobs
	case w.db == nil || w.has(named, target, object):
		return nil
	case name == "up" && len(jobs) > 0 && !w.has(named, jobs): // the job has lost all its targets
		return nil
	case w.has(named) && !w.has(named, target), len(target) > len(jobs) && !w.has(target):
		return target
	case len(object) > 0 && !w.has(object):
		return object
	}
	for _, m := range object {
		if w.has(named) && !w.has(named, []*labels.Matcher{labels.MustNewMatcher(labels.MatchNotEqual, m.Name, "")}) {
			return []*labels.Matcher{m} // relabelling would have to add it to this metric
		}
	}
	return nil
}

func (w *world) has(matchers ...[]*labels.Matcher) bool {
	return len(w.db.Match(slices.Concat(matchers...)...)) > 0
}

// sets reports whether a recording rule may give its results a label of its own making.
func (r *Rule) sets(label string) bool {
	_, set := r.Labels[label]
	return set || strings.Contains(r.Expr, `"`+label+`"`) // as label_replace and label_join name it
}

func metric(name string) []*labels.Matcher {
	return []*labels.Matcher{labels.MustNewMatcher(labels.MatchEqual, model.MetricNameLabel, name)}
}

func selector(name string, matchers []*labels.Matcher) string {
	return (&parser.VectorSelector{Name: name, LabelMatchers: matchers}).String()
}
