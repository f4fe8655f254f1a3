// Package ksm says what kube-state-metrics exports about the content of an API server.
package ksm

import "statefulsim/controller/store"

// Emit receives one sample. The labels are pairs of name and value, and must not be modified.
type Emit = func(name string, value float64, labels ...string)

// Exporter is one kube-state-metrics. It remembers the samples of each object, so that a scrape only computes what has changed.
type Exporter struct{}

// New returns an exporter of the metrics that wanted accepts, or of all if it is nil.
func New(wanted func(name string) bool) *Exporter { return &Exporter{} }

// Project emits the samples of a view, without the labels of the scrape. No value depends on the time of the scrape.
func (e *Exporter) Project(view *store.View, emit Emit) {}

// Same reports whether a view has the same samples as the one that was projected last. It may say false for one that has.
func (e *Exporter) Same(view *store.View) bool { return false }

// Names returns the metrics that an Exporter feeds, sorted.
func Names() []string { return nil }

// Absence is the reason why a metric of kube-state-metrics is not fed.
type Absence int

const (
	// Withheld means that a real cluster has the metric, but the simulated one lacks the facts. A rule that reads it cannot be judged.
	Withheld Absence = iota + 1
	// Off means that kube-state-metrics exports the metric only if a flag asks for it.
	Off
	// Removed means that kube-state-metrics no longer has the metric. A rule that needs it can never fire.
	Removed
	// Unknown means that the name begins with kube_, but kube-state-metrics has no such metric.
	Unknown
)

// Absent says why a metric is not fed, also as a sentence for the user. It returns 0 for a metric that is fed, and for one that is
// not kube-state-metrics' to export.
func Absent(name string) (Absence, string) { return 0, "" }
