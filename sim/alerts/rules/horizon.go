package rules

import (
	"slices"
	"strings"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
)

// The metrics in which Prometheus keeps the states of alerts.
const (
	alertsMetric   = "ALERTS"
	forStateMetric = "ALERTS_FOR_STATE"
)

// maxChain is how many rules in a row are followed. It ends the circles that recording rules can form.
const maxChain = 10

// Horizon is how far the alerts of a set look back, and how long they wait.
type Horizon struct {
	Range  time.Duration // the longest look back, with offsets and through recording rules; at most a day
	For    time.Duration // the longest for
	Settle time.Duration // how long after the last change an alert may still begin to fire; a range counts for 15 minutes at most
}

// Horizon returns the horizon of all alerts.
func (s *Set) Horizon() Horizon {
	var h Horizon
	leads, writers := s.leads(), s.writers()
	for g, r := range s.all {
		for _, in := range r.query.inputs {
			h.Range = min(max(h.Range, leads[r]+g.QueryOffset+in.offset+min(in.span, maxHistory)), maxHistory)
		}
		if r.Alert != "" {
			// The first evaluation may come one interval late, and so may the one that ends the for.
			delay := min(writers.reach(r, map[*Rule]time.Duration{}), 15*time.Minute) + g.QueryOffset + 2*g.Interval
			h.For, h.Settle = max(h.For, r.For), max(h.Settle, delay+r.For)
		}
	}
	return h
}

// witnesses are the metrics from which Sort learns what objects and targets the world has.
var witnesses = []string{"up", "kube_pod_info", "kube_pod_container_info", "kube_node_info", "kube_statefulset_replicas", "kube_cronjob_created",
	"kube_persistentvolumeclaim_info", "kube_job_status_active", "kube_deployment_spec_replicas", "velero_backup_failure_total"}

// Wants reports whether Sort or Evaluate needs the series of a metric.
func (s *Set) Wants(metric string) bool { return slices.Contains(witnesses, metric) || s.reads(metric) }

func (s *Set) reads(metric string) bool {
	for _, r := range s.all {
		if r.asks(metric) || slices.ContainsFunc(r.query.inputs, func(in input) bool { return accepts(in.LabelMatchers, model.MetricNameLabel, metric) }) {
			return true
		}
	}
	return false
}

// asks reports whether a template of the rule may query a metric.
func (r *Rule) asks(metric string) bool {
	return slices.ContainsFunc(r.asking, func(text string) bool { return strings.Contains(text, metric) })
}

// accepts reports whether all matchers of a label take a value.
func accepts(matchers []*labels.Matcher, label, value string) bool {
	return !slices.ContainsFunc(matchers, func(m *labels.Matcher) bool { return m.Name == label && !m.Matches(value) })
}

// placed is a rule with its group.
type placed struct {
	*Rule
	group *Group
}

// writers has the rules that write each metric.
type writers map[string][]placed

func (s *Set) writers() writers {
	w := writers{}
	for g, r := range s.all {
		if r.Alert == "" {
			w[r.Record] = append(w[r.Record], placed{r, g})
		} else {
			w[alertsMetric] = append(w[alertsMetric], placed{r, g})
		}
	}
	w[forStateMetric] = w[alertsMetric]
	return w
}

// of returns the rules whose series an input may select.
func (w writers) of(in input) []placed {
	var found []placed
	for _, name := range in.names() {
		for _, p := range w[name] {
			fits := p.Alert == "" || accepts(in.LabelMatchers, labels.AlertName, p.Alert)
			for label, value := range p.Labels {
				fits = fits && (strings.Contains(value, "{{") || accepts(in.LabelMatchers, label, value))
			}
			if fits {
				found = append(found, p)
			}
		}
	}
	return found
}

// reach returns for how long a change of a scraped series can go on changing the result of a rule.
func (w writers) reach(r *Rule, known map[*Rule]time.Duration) time.Duration {
	if reach, seen := known[r]; seen {
		return reach
	}
	known[r] = 0
	for _, in := range r.query.inputs {
		own := in.offset + min(in.span, maxHistory)
		known[r] = max(known[r], own)
		for _, p := range w.of(in) {
			known[r] = max(known[r], min(own+p.group.Interval+p.For+w.reach(p.Rule, known), maxHistory))
		}
	}
	return known[r]
}

// leads returns how long before the alerts each recording rule must begin, so that its series have the history that others read.
func (s *Set) leads() map[*Rule]time.Duration {
	leads, w := map[*Rule]time.Duration{}, s.writers()
	for round, changed := 0, true; changed && round < maxChain; round++ {
		changed = false
		for g, r := range s.all {
			for _, in := range r.query.inputs {
				for _, p := range w.of(in) {
					lead := min(leads[r]+g.QueryOffset+in.offset+min(in.span, maxHistory)+p.group.Interval, maxHistory)
					if p.Record != "" && lead > leads[p.Rule] {
						leads[p.Rule], changed = lead, true
					}
				}
			}
		}
	}
	return leads
}
