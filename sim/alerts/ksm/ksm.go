// Package ksm says what kube-state-metrics exports about the content of an API server.
//
// It follows kube-state-metrics 2.20 with its default flags. The source of each kind's metrics is the file of that kind in
// kubernetes/kube-state-metrics: internal/store. The module conformance compares the two.
package ksm

import (
	"slices"

	"statefulsim/controller/store"
)

// Emit receives one sample. The labels are pairs of name and value, and must not be modified.
type Emit = func(name string, value float64, labels ...string)

// Exporter is one kube-state-metrics. It remembers the samples of each object, so that a scrape only computes what has changed.
type Exporter struct {
	watches []watch
	view    *store.View // the one that was projected last
}

// watch is a kind with its wanted metrics, and its objects in the last view.
type watch struct {
	source
	objects []store.Object
	samples map[store.Object][]sample // the store never modifies an object, so its address stands for its content
}

// New returns an exporter of the metrics that wanted accepts, or of all if it is nil.
func New(wanted func(name string) bool) *Exporter {
	e := &Exporter{}
	for _, s := range sources() {
		s.families = slices.DeleteFunc(slices.Clone(s.families), func(f family) bool { return wanted != nil && !wanted(f.name) })
		if len(s.families) > 0 {
			e.watches = append(e.watches, watch{source: s})
		}
	}
	return e
}

// Project emits the samples of a view, without the labels of the scrape and without empty labels. No value depends on the time of
// the scrape. The order depends only on the view.
func (e *Exporter) Project(view *store.View, emit Emit) {
	for i := range e.watches {
		w := &e.watches[i]
		if view != e.view && !w.same(view) {
			w.follow(view)
		}
		for _, obj := range w.objects {
			for _, s := range w.samples[obj] {
				emit(s.name, s.value, s.labels...)
			}
		}
	}
	e.view = view
}

// Same reports whether a view has the same samples as the one that was projected last. It may say false for one that has.
func (e *Exporter) Same(view *store.View) bool {
	return e.view != nil && (view == e.view || !slices.ContainsFunc(e.watches, func(w watch) bool { return !w.same(view) }))
}

func (w *watch) same(view *store.View) bool {
	if view.Len(w.kind) != len(w.objects) {
		return false
	}
	i := 0
	for obj := range view.Objects(w.kind) {
		if obj != w.objects[i] {
			return false
		}
		i++
	}
	return true
}

// follow computes the samples of the objects that are new or have changed, and forgets those that are gone.
func (w *watch) follow(view *store.View) {
	before := w.samples
	w.objects, w.samples = w.objects[:0], make(map[store.Object][]sample, view.Len(w.kind))
	for obj := range view.Objects(w.kind) {
		samples, known := before[obj]
		if !known {
			samples = w.describe(obj)
		}
		w.objects, w.samples[obj] = append(w.objects, obj), samples
	}
}

// Names returns the metrics that an Exporter feeds, sorted.
func Names() (names []string) {
	for _, s := range sources() {
		for _, f := range s.families {
			names = append(names, f.name)
		}
	}
	slices.Sort(names)
	return names
}
