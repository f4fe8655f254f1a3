package scrape

import (
	"slices"
	"strings"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/model/relabel"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/alerts/internal/exporter"
	"statefulsim/sim/alerts/series"
)

// target is something that Prometheus scrapes.
type target struct {
	labels   []string // pairs
	key      string
	interval time.Duration
	renames  bool              // a sample's label that the target has too gets the prefix exported_, as without honorLabels
	rewrites []*relabel.Config // metricRelabelings
	ticks    bool              // its samples change with the clock alone

	listed  func(*instant) bool // whether discovery still finds it; nil: always
	answers func(*instant) bool
	samples func(*instant, series.Emit) // nil: it has only up
	same    func(*instant) bool         // whether the samples are those of the last call of samples; may be nil

	setup   *exporter.Setup // nil unless it is the exporter of a database
	watches string          // the set that this exporter asks from a pod of its own, as events name it
	found   string          // the assumption by which Prometheus finds it; "" if there is none
	assumes string          // any other assumption about it
}

func newTarget(labels ...string) *target {
	return &target{labels: labels, key: strings.Join(labels, "\xff"), interval: Interval}
}

// scrapeAs takes the settings of a finding.
func (t *target) scrapeAs(f finding) {
	t.interval, t.renames, t.rewrites, t.found = f.interval(), !f.HonorLabels, f.MetricRelabelings, f.by
}

// label returns the value of one of its labels, or "".
func (t *target) label(name string) string {
	for i := 0; i < len(t.labels); i += 2 {
		if t.labels[i] == name {
			return t.labels[i+1]
		}
	}
	return ""
}

// labelled returns an Emit that adds the target's labels to the wanted samples.
func (t *target) labelled(wanted func(string) bool, emit series.Emit) series.Emit {
	var all []string
	return func(name string, value float64, own ...string) {
		if !wanted(name) {
			return
		}
		all = append(append(all[:0], own...), t.labels...)
		for i := 0; t.renames && i < len(own); i += 2 {
			if t.label(own[i]) != "" {
				all[i] = "exported_" + own[i]
			}
		}
		if t.rewrites == nil {
			emit(name, value, all...)
			return
		}
		if b := builderOf(append(all, model.MetricNameLabel, name)); relabel.ProcessBuilder(b, t.rewrites...) && b.Get(model.MetricNameLabel) != "" {
			emit(b.Get(model.MetricNameLabel), value, pairsOf(b)...)
		}
	}
}

// builderOf returns labels from pairs. Of two with one name the first counts.
func builderOf(pairs []string) *labels.Builder {
	b := labels.NewBuilder(labels.EmptyLabels())
	for i := len(pairs) - 2; i >= 0; i -= 2 {
		if pairs[i+1] != "" {
			b.Set(pairs[i], pairs[i+1])
		}
	}
	return b
}

// pairsOf returns the labels in order, without Prometheus' internal ones.
func pairsOf(b *labels.Builder) (pairs []string) {
	b.Labels().Range(func(l labels.Label) {
		if !strings.HasPrefix(l.Name, "__") {
			pairs = append(pairs, l.Name, l.Value)
		}
	})
	return pairs
}

// targets returns the targets that Prometheus discovers at the instant.
func (now *instant) targets() []*target {
	view := now.discovered()
	now.noteServices(view)
	all := slices.Clone(now.standing)
	for node := range store.All[*corev1.Node](view) {
		all = append(all, now.kubelet(node)...)
	}
	for pod := range store.All[*corev1.Pod](view) {
		if scrapable(pod) {
			all = append(all, now.targetsIn(pod)...)
		}
	}
	return all
}
