package kubectl

import (
	"strings"
	"time"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/internal/printers"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// table prints objects of one kind, one row each, below one header. Its columns never become narrower: a later row is aligned
// with the widest cells so far, and printed rows stay as they are.
// Source: k8s.io/cli-runtime pkg/printers/tableprinter.go; tabwriter.go, which makes the tab writer remember its widths.
type table struct {
	printers.Columns
	kind       store.Kind
	look       look
	headerDone bool
	widths     []int
}

// look is the part of a table beside the kind's own columns.
type look struct {
	wide, namespace, kind, noHeader, labels bool
	labelColumns                            []string
}

func newTable(view *store.View, of store.Kind, g cmdline.Get, namespace, kind bool) *table {
	return &table{Columns: printers.ColumnsIn(view, of, g.Output == "wide"), kind: of, look: look{
		wide: g.Output == "wide", namespace: namespace, kind: kind, noHeader: g.NoHeaders, labels: g.ShowLabels, labelColumns: g.LabelColumns,
	}}
}

// batch is a group of objects that were found together: all of one kind, in the API server's order, or those with the given
// names.
type batch struct {
	kind    string
	objects []store.Object
	list    bool
}

// print returns the lines for some objects. Without objects there is no header.
func (t *table) print(b batch, now time.Time) []string {
	if len(b.objects) == 0 {
		return nil
	}
	var rows [][]string
	if !t.headerDone && !t.look.noHeader {
		rows = append(rows, t.header())
	}
	t.headerDone = true
	for i, cells := range t.Rows(b.objects, b.list, now) {
		rows = append(rows, t.row(b.objects[i], cells))
	}
	t.fit(rows)
	lines := make([]string, len(rows))
	for i, row := range rows {
		lines[i] = t.line(row)
	}
	return lines
}

// visible returns how many of the kind's own columns are shown.
func (t *table) visible() int {
	if t.look.wide {
		return len(t.Titles)
	}
	return len(t.Titles) - t.Wide
}

func (t *table) header() (row []string) {
	if t.look.namespace {
		row = append(row, "NAMESPACE")
	}
	row = append(row, t.Titles[:t.visible()]...)
	for _, key := range t.look.labelColumns {
		row = append(row, strings.ToUpper(key[strings.LastIndexByte(key, '/')+1:]))
	}
	if t.look.labels {
		row = append(row, "LABELS")
	}
	return row
}

func (t *table) row(obj store.Object, cells []string) (row []string) {
	if t.look.namespace {
		row = append(row, obj.GetNamespace())
	}
	at := len(row)
	row = append(row, cells[:t.visible()]...)
	if t.look.kind && t.Titles[0] == "NAME" {
		row[at] = strings.ToLower(t.kind.GroupVersionKind().GroupKind().String()) + "/" + row[at]
	}
	for _, key := range t.look.labelColumns {
		row = append(row, obj.GetLabels()[key])
	}
	if t.look.labels {
		row = append(row, labels.FormatLabels(obj.GetLabels()))
	}
	for i, cell := range row {
		if end := strings.IndexAny(cell, "\f\n\r"); end >= 0 {
			row[i] = cell[:end] + "..."
		}
	}
	return row
}

// The dimensions of kubectl's tab writer, in characters.
const (
	narrowest = 6 // minimum width of a column, with padding
	padding   = 3
)

// fit widens the columns for some rows. The last column has no width, since nothing follows it.
func (t *table) fit(rows [][]string) {
	for _, row := range rows {
		for len(t.widths) < len(row)-1 {
			t.widths = append(t.widths, narrowest)
		}
		for i, cell := range row[:len(row)-1] {
			t.widths[i] = max(t.widths[i], utf8.RuneCountInString(cell)+padding)
		}
	}
}

func (t *table) line(row []string) string {
	var b strings.Builder
	for i, cell := range row {
		b.WriteString(cell)
		if i < len(row)-1 {
			for range t.widths[i] - utf8.RuneCountInString(cell) {
				b.WriteByte(' ')
			}
		}
	}
	return b.String()
}
