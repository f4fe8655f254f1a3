package exporter

import "strings"

// All returns every exporter.
func All() []*Exporter { return all }

// Images returns how the names of its images end.
func (e *Exporter) Images() []string { return strings.Fields(e.images) }

// Metrics yields each metric that the exporter can feed in some setup, with what its values assume, or "" if they are exact.
func (e *Exporter) Metrics(yield func(name, assumes string) bool) {
	for _, f := range e.families {
		for name := range strings.FieldsSeq(f.names) {
			if !yield(name, f.assumes) {
				return
			}
		}
	}
}
