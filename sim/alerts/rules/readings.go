package rules

import (
	"context"
	"slices"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/value"
	"github.com/prometheus/prometheus/storage"
	"github.com/prometheus/prometheus/tsdb/chunkenc"

	"statefulsim/sim/alerts/series"
)

// Reading is what one selector of a rule saw when an alert fired.
type Reading struct {
	Selector string
	Metric   string        // "" if the selector names none, or several
	Span     time.Duration // of its range; 0 if it reads only the latest sample
	Series   []Seen
}

// Seen is one series of a Reading, with its first and last value in the span.
type Seen struct {
	Labels      map[string]string // without the name
	First, Last float64
}

// Readings returns what the selectors of its rule saw when an alert fired. A series is left out if it has a label of the alert with another
// value, unless all have: then the rule has renamed that label, or joins different things.
func (e Episode) Readings() (all []Reading) {
	for _, in := range e.Rule.query.inputs {
		reading := Reading{Selector: in.VectorSelector.String(), Metric: series.NameIn(in.LabelMatchers), Span: in.span}
		if slices.ContainsFunc(all, func(was Reading) bool { return was.Selector == reading.Selector && was.Span == reading.Span }) {
			continue
		}
		until := e.db.Time(e.FiredAt - e.queryOffset - in.offset)
		querier, _ := e.db.Querier(until.Add(-in.length()).UnixMilli()+1, until.UnixMilli()) // it never fails
		var others []Seen
		for found := querier.Select(context.Background(), true, nil, in.LabelMatchers...); found.Next(); {
			switch seen, there := seenIn(found.At(), until.Add(-in.length()), until, in.span > 0); {
			case !there:
			case agree(seen.Labels, e.Labels):
				reading.Series = append(reading.Series, seen)
			case !in.excludes:
				others = append(others, seen)
			}
		}
		if reading.Series == nil {
			reading.Series = others
		}
		all = append(all, reading)
	}
	return all
}

// seenIn reads the samples of a series after one time and until another. One that has ended counts only for a range.
func seenIn(s storage.Series, after, until time.Time, ranged bool) (seen Seen, there bool) {
	samples := s.Iterator(nil)
	for kind := samples.Seek(after.UnixMilli() + 1); kind != chunkenc.ValNone && samples.AtT() <= until.UnixMilli(); kind = samples.Next() {
		_, v := samples.At()
		if value.IsStaleNaN(v) {
			there = there && ranged
			continue
		}
		if !there || !ranged {
			seen.First = v
		}
		seen.Last, there = v, true
	}
	seen.Labels = s.Labels().Map()
	delete(seen.Labels, model.MetricNameLabel)
	return seen, there
}

// agree reports whether two sets of labels have the same value for each name that both have.
func agree(a, b map[string]string) bool {
	for name, is := range a {
		if other, has := b[name]; has && other != is {
			return false
		}
	}
	return true
}
