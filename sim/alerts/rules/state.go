package rules

import (
	"fmt"
	"slices"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql"

	"statefulsim/sim/alerts/series"
)

// state is what one evaluation of a rule leaves for the next. It follows rules/alerting.go and rules/recording.go, which are not
// imported because they bring the clients of three clouds along.
type state struct {
	placed
	id     string
	begins time.Duration

	windows       []*series.Window // one for each input
	inputs, spare []uint64         // what the windows showed last time, and room for next time
	vector        promql.Vector
	err           error
	results       []result // made of vector, sorted by labels; nil until needed

	active  []*alert
	failure *Failure
}

// result is a sample of a query, with the labels that its rule gives it.
type result struct {
	labels labels.Labels
	sample promql.Sample
}

// alert is an episode that is pending or firing.
type alert struct {
	*Episode
	result
	absent      bool // only keep_firing_for keeps it
	absentSince time.Duration
}

func (e *evaluator) apply(s *state, at time.Duration) error {
	if s.results == nil || len(s.vector) > 0 && s.Alert != "" && varies(s.Labels) {
		if err := e.label(s, at); err != nil {
			return err
		}
	}
	if s.Alert != "" {
		return e.advance(s, at)
	}
	if limit := s.group.Limit; limit > 0 && len(s.results) > limit {
		return fmt.Errorf("it has %d series, and the limit of its group is %d", len(s.results), limit)
	}
	samples := make([]series.Sample, len(s.results))
	for i, r := range s.results {
		samples[i] = series.Sample{Labels: r.labels, Value: r.sample.F}
	}
	e.db.Record(s.id, at-s.group.QueryOffset, samples)
	return nil
}

// label makes the results of a rule from its vector.
func (e *evaluator) label(s *state, at time.Duration) error {
	results := make([]result, len(s.vector))
	for i, sample := range s.vector {
		b := labels.NewBuilder(sample.Metric).Set(model.MetricNameLabel, s.Record)
		for name, value := range s.Labels {
			if s.Alert != "" {
				value = e.expand(s.Rule, value, sample, at)
			}
			b.Set(name, value)
		}
		if s.Alert != "" {
			b.Set(labels.AlertName, s.Alert)
		}
		results[i] = result{b.Labels(), sample}
	}
	slices.SortFunc(results, func(a, b result) int { return labels.Compare(a.labels, b.labels) })
	for i := 1; i < len(results); i++ {
		if labels.Equal(results[i-1].labels, results[i].labels) {
			s.results = nil
			return fmt.Errorf("two of its results have the same labels, %s", results[i].labels)
		}
	}
	s.results = results
	return nil
}

// advance moves the alerts of a rule on by one evaluation.
func (e *evaluator) advance(s *state, at time.Duration) error {
	var active []*alert
	known := make([]bool, len(s.results))
	for _, a := range s.active {
		i, found := slices.BinarySearchFunc(s.results, a.labels, func(r result, l labels.Labels) int { return labels.Compare(r.labels, l) })
		if found {
			known[i], a.result, a.absent = true, s.results[i], false
		} else if !a.absent {
			a.absent, a.absentSince = true, at
		}
		if found || a.Fired && at-a.absentSince < s.KeepFiringFor {
			active = append(active, a)
		} else {
			a.Resolved, a.ResolvedAt = true, at
		}
	}
	old := len(active)
	for i, r := range s.results {
		if !known[i] {
			begun := &Episode{Rule: s.Rule, Labels: r.labels.Map(), PendingAt: at, queryOffset: s.group.QueryOffset, db: e.db}
			active = append(active, &alert{Episode: begun, result: r})
		}
	}
	if limit := s.group.Limit; limit > 0 && len(active) > limit {
		for _, a := range active {
			a.Resolved, a.ResolvedAt = true, at
		}
		s.active = nil
		return fmt.Errorf("it has %d alerts, and the limit of its group is %d", len(active), limit)
	}
	for i, a := range active {
		e.hold(a, at, i >= old)
	}
	s.active = active
	if e.keepsStates {
		e.recordStates(s, at)
	}
	return nil
}

// hold notes that an alert is pending or firing at an instant.
func (e *evaluator) hold(a *alert, at time.Duration, isNew bool) {
	fires := !a.Fired && at-a.PendingAt >= a.Rule.For
	if fires {
		a.Fired, a.FiredAt = true, at
	}
	if isNew {
		e.episodes = append(e.episodes, a.Episode)
	}
	if isNew || fires {
		e.annotate(a.Episode, a.sample, at)
	}
	a.LastAt = at
}

// recordStates writes ALERTS and ALERTS_FOR_STATE.
func (e *evaluator) recordStates(s *state, at time.Duration) {
	var samples []series.Sample
	for _, a := range s.active {
		b := labels.NewBuilder(a.labels)
		for name, value := range s.Labels {
			if !a.labels.Has(name) { // Prometheus writes the template itself where it expands to nothing
				b.Set(name, value)
			}
		}
		samples = append(samples, series.Sample{Labels: b.Set(model.MetricNameLabel, forStateMetric).Labels(), Value: float64(e.db.Time(a.PendingAt).Unix())})
		b.Set(model.MetricNameLabel, alertsMetric).Set("alertstate", "pending")
		if a.Fired {
			b.Set("alertstate", "firing")
		}
		samples = append(samples, series.Sample{Labels: b.Labels(), Value: 1})
	}
	e.db.Record(s.id, at-s.group.QueryOffset, samples)
}
