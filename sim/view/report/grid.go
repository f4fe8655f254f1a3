package report

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
)

// grid has the runs of a file with variants and a matrix of one key: a line for each variant, and a column for each value.
type grid struct {
	key              string
	variants, values []string
	rows             []Row // line by line
}

// gridOf returns nil unless the runs fill a grid of at least two by two, and have clients that write.
func gridOf(rows []Row) *grid {
	g := &grid{rows: rows}
	for _, row := range rows {
		variant, cell, _ := strings.Cut(row.Variant, ", ")
		key, value, matrix := strings.Cut(cell, "=")
		if !matrix || strings.Contains(variant+value, "=") || !row.Writes || row.Name != rows[0].Name {
			return nil
		}
		if g.key = key; !slices.Contains(g.variants, variant) {
			g.variants = append(g.variants, variant)
		}
		if !slices.Contains(g.values, value) {
			g.values = append(g.values, value)
		}
	}
	if len(g.variants) < 2 || len(g.values) < 2 || len(rows) != len(g.variants)*len(g.values) {
		return nil
	}
	return g
}

// measures are the lines of each variant.
var measures = []struct {
	name string
	of   func(*Row) string
}{
	{"longest outage", func(r *Row) string { return outage(r.Outage) }},
	{"median write", func(r *Row) string {
		return strconv.FormatInt(r.Median.Round(time.Millisecond).Milliseconds(), 10) + " ms"
	}},
	{"lost writes", func(r *Row) string { return strconv.Itoa(r.LostWrites) }},
	{"leader", func(r *Row) string {
		switch {
		case r.Stuck > 0:
			return "none"
		case r.Changed:
			return "changed"
		}
		return "the same"
	}},
}

// outage words the length of an outage as the story does.
func outage(d time.Duration) string {
	if d == 0 {
		return "none"
	}
	return words.Span(d)
}

func (p *page) grid(g *grid) {
	p.heading("Side by side, for each " + g.key)
	t := &table{numbers: map[int]bool{}}
	t.row(append([]string{"variant", " "}, g.values...)...)
	for i, variant := range g.variants {
		for _, measure := range measures {
			cells := []string{variant, measure.name}
			for j := range g.values {
				t.numbers[len(cells)] = true
				cells = append(cells, measure.of(&g.rows[i*len(g.values)+j]))
			}
			t.row(cells...)
			variant = " "
		}
	}
	p.table(t)
}

// medianWrite returns how long the usual acknowledged write took, or 0 if there was none.
func medianWrite(rec *record.Recording) time.Duration {
	var took []time.Duration
	for _, r := range rec.Requests {
		if r.Outcome == invariants.Acknowledged && rec.Scenario.Clients[r.Client].Writes {
			took = append(took, r.Until-r.From)
		}
	}
	if len(took) == 0 {
		return 0
	}
	slices.Sort(took)
	return took[len(took)/2]
}
