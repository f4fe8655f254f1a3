package scrape

import (
	"maps"
	"slices"

	"statefulsim/sim/alerts/internal/exporter"
	"statefulsim/sim/alerts/ksm"
)

// Source is a program that has metrics.
type Source struct {
	Name    string   // as in a sentence
	Images  []string // of a database's exporter: how their names end
	BuiltIn bool     // the database itself serves the metrics
	Metrics []Metric
}

// Metric is a metric that some run can have.
type Metric struct {
	Name    string
	Assumes string // a sentence; "" if nothing is assumed
}

// Sources returns all that a run can be scraped from. Fed says which of it one run has.
func Sources() []Source {
	all := []Source{
		sourceOf("Prometheus", "up"),
		sourceOf(ksmJob, ksm.Names()...),
		sourceOf("kubelet", buildInfo, nodeName, runningPods, evictions, volumeCapacity, volumeUsed, volumeAvailable, workingSet),
		sourceOf("Velero", append([]string{backupTotal, backupLastStatus, backupLastSuccess}, backupCounters...)...),
	}
	for _, e := range exporter.All() {
		s := Source{Name: e.Name, Images: e.Images(), BuiltIn: e.BuiltIn}
		for name, assumes := range e.Metrics {
			if !slices.ContainsFunc(s.Metrics, func(m Metric) bool { return m.Name == name }) {
				s.Metrics = append(s.Metrics, Metric{name, assumes})
			}
		}
		all = append(all, s)
	}
	return all
}

func sourceOf(name string, metrics ...string) Source {
	s := Source{Name: name}
	for _, metric := range metrics {
		s.Metrics = append(s.Metrics, Metric{metric, ksm.Assumes(metric)})
	}
	return s
}

// Former returns the names of the metrics that are Gone, other than those of kube-state-metrics.
func Former() []string { return slices.Sorted(maps.Keys(former)) }
