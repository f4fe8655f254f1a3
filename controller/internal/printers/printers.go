// Package printers creates the tables with which the API server answers `kubectl get`.
// Source: pkg/printers/internalversion/printers.go.
package printers

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// Columns are the columns of a kind's table.
type Columns struct {
	Titles []string
	Wide   int // how many of the last columns are shown only with -o wide
	cells  func(obj store.Object, now time.Time) []string
}

// own are the columns of the registered kinds.
var own [kinds.Count]Columns

// register adds the columns for a kind, which is given by the type of cells' objects. Each file does so for its kinds.
func register[T store.Object](cells func(obj T, now time.Time) []string, wide int, titles ...string) {
	var zero T
	own[store.KindOf(zero)] = typed(cells, wide, titles...)
}

// ColumnsOf returns the columns of a kind: its own, or a name and an age.
func ColumnsOf(kind store.Kind) Columns {
	if kind.Registered() && own[kind].cells != nil {
		return own[kind]
	}
	return Columns{Titles: []string{"NAME", "AGE"}, cells: func(obj store.Object, now time.Time) []string {
		return []string{obj.GetName(), age(obj.GetCreationTimestamp(), now)}
	}}
}

// Rows returns the cells of objects of one kind. The default storage class is marked only in a list, not when objects are
// requested by name or reported by a watch.
func Rows(objects []store.Object, list bool, now time.Time) [][]string {
	if len(objects) == 0 {
		return nil
	}
	return ColumnsOf(store.KindOf(objects[0])).Rows(objects, list, now)
}

// Rows is the function Rows with these columns.
func (columns Columns) Rows(objects []store.Object, list bool, now time.Time) [][]string {
	rows := make([][]string, len(objects))
	for i, obj := range objects {
		rows[i] = columns.cells(obj, now)
	}
	if marked := defaultClass(objects); list && marked >= 0 {
		rows[marked][0] += " (default)"
	}
	return rows
}

// age returns the time since a moment, as kubectl shows it.
// Source: pkg/printers/internalversion/printers.go:translateTimestampSince.
func age(since metav1.Time, now time.Time) string {
	if since.IsZero() {
		return "<unknown>"
	}
	return duration.HumanDuration(now.Sub(since.Time))
}

// typed returns columns for objects of one Go type.
func typed[T store.Object](cells func(obj T, now time.Time) []string, wide int, titles ...string) Columns {
	return Columns{titles, wide, func(obj store.Object, now time.Time) []string { return cells(obj.(T), now) }}
}
