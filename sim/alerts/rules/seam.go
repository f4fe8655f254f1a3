package rules

import (
	"context"
	"errors"
	"time"

	"statefulsim/scenarios/source"
	"statefulsim/sim/alerts/series"
)

type input struct{}

// Read reads a rules file, PrometheusRules, a List of them, or several documents. Other objects are skipped. If there are problems, the set is nil.
func Read(name string, data []byte) (*Set, source.Problems) {
	return nil, source.Problems{{What: "not built yet"}}
}

// Horizon is how far the alerts of a set look back, and how long they wait.
type Horizon struct {
	Range  time.Duration // the longest look back, with offsets and through recording rules; at most a day
	For    time.Duration // the longest for
	Settle time.Duration // how long after the last change an alert may still begin to fire; a range counts for 15 minutes at most
}

// Horizon returns the horizon of all alerts.
func (s *Set) Horizon() Horizon { return Horizon{} }

// Wants reports whether Sort or Evaluate needs the series of a metric.
func (s *Set) Wants(metric string) bool { return true }

// Fed is what a simulated world feeds to Prometheus.
type Fed struct {
	Metrics  []string          // those that have a series whenever a real cluster would
	Jobs     []string          // the values of the label job, also of targets that are missing
	Renamed  map[string]string // the present name of each metric that its exporter has renamed
	Interval time.Duration     // between two scrapes; 0 is 30 s
}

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
}

// CannotFire is an alert that would be silent in a real cluster, whatever happened.
type CannotFire struct {
	Rule *Rule
	Why  string // a clause in lower case
}

// Sort says which alerts can be judged. The series show which namespaces, sets and targets the world has. Without them (nil), only
// names of metrics and jobs count, which is enough for a Horizon.
func (s *Set) Sort(fed Fed, db *series.DB) Sorted { return Sorted{Judged: s} }

// Episode is one alert from the evaluation that made it pending to the one that ended it.
type Episode struct {
	Rule        *Rule             // has the name and the for
	Labels      map[string]string // with alertname
	Annotations map[string]string // expanded when it fired, or else when it became pending
	Text        string            // the first line of its description, summary or message; the user's text
	Value       float64           // at that time

	PendingAt  time.Duration
	FiredAt    time.Duration // if Fired
	ResolvedAt time.Duration // if Resolved: the first evaluation without it, also if it was only pending
	LastAt     time.Duration // the last evaluation at which it was pending or firing

	Fired, Resolved bool
}

// Failure is a rule whose evaluation failed, as it would in Prometheus.
type Failure struct {
	Rule  *Rule
	At    time.Duration // the first time
	Times int
	What  string
}

// Result is what the rules did.
type Result struct {
	Episodes []Episode // by PendingAt
	Failures []Failure
}

// Evaluate evaluates the rules from one instant until another, beginning with nothing pending. It does not change db. The seed
// chooses the phase of each group. The only error is that of ctx.
func Evaluate(ctx context.Context, set *Set, db *series.DB, from, until time.Duration, seed uint64) (Result, error) {
	return Result{}, errors.ErrUnsupported
}
