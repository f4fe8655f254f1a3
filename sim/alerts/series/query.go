package series

import (
	"context"
	"errors"
	"math"

	"github.com/prometheus/prometheus/model/histogram"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/storage"
	"github.com/prometheus/prometheus/tsdb/chunkenc"
	"github.com/prometheus/prometheus/util/annotations"
)

// Querier implements storage.Queryable.
func (db *DB) Querier(first, last int64) (storage.Querier, error) {
	start := db.start.UnixMilli()
	return querier{db, max(first, math.MinInt64/2) - start, min(last, math.MaxInt64/2) - start}, nil
}

type querier struct {
	db          *DB
	first, last int64
}

func (q querier) Select(_ context.Context, _ bool, _ *storage.SelectHints, matchers ...*labels.Matcher) storage.SeriesSet {
	found, start := &seriesSet{at: -1}, q.db.start.UnixMilli()
	for _, s := range q.db.Match(matchers...) {
		if runs := s.between(q.first, q.last); len(runs) > 0 {
			found.all = append(found.all, part{s.Labels, runs, start})
		}
	}
	return found
}

// The engine never asks for label values or names.
func (querier) LabelValues(context.Context, string, *storage.LabelHints, ...*labels.Matcher) ([]string, annotations.Annotations, error) {
	return nil, nil, errors.ErrUnsupported
}

func (querier) LabelNames(context.Context, *storage.LabelHints, ...*labels.Matcher) ([]string, annotations.Annotations, error) {
	return nil, nil, errors.ErrUnsupported
}

func (querier) Close() error { return nil }

type seriesSet struct {
	all []part
	at  int
}

func (s *seriesSet) Next() bool                      { s.at++; return s.at < len(s.all) }
func (s *seriesSet) At() storage.Series              { return &s.all[s.at] }
func (*seriesSet) Err() error                        { return nil }
func (*seriesSet) Warnings() annotations.Annotations { return nil }

// part is what a query sees of a series.
type part struct {
	labels labels.Labels
	runs   []run
	start  int64
}

func (p *part) Labels() labels.Labels { return p.labels }

func (p *part) Iterator(reuse chunkenc.Iterator) chunkenc.Iterator {
	it, ok := reuse.(*iterator)
	if !ok {
		it = &iterator{}
	}
	*it = iterator{runs: p.runs, start: p.start, t: p.runs[0].first - 1}
	return it
}

type iterator struct {
	runs     []run // the first has the present sample
	start, t int64
}

func (it *iterator) Next() chunkenc.ValueType { return it.Seek(it.start + it.t + 1) }

// unixMilli is a time as Prometheus counts it. chunkenc.Iterator prescribes Seek, and go vet takes one with a plain int64 for a wrong io.Seeker.
type unixMilli = int64

func (it *iterator) Seek(unix unixMilli) chunkenc.ValueType {
	t := max(unix, it.start+it.t) - it.start
	for len(it.runs) > 0 && it.runs[0].last < t {
		it.runs = it.runs[1:]
	}
	if len(it.runs) == 0 {
		return chunkenc.ValNone
	}
	it.t = it.runs[0].from(t)
	return chunkenc.ValFloat
}

func (it *iterator) At() (int64, float64) { return it.AtT(), math.Float64frombits(it.runs[0].bits) }
func (it *iterator) AtT() int64           { return it.start + it.t }
func (*iterator) AtST() int64             { return 0 }
func (*iterator) Err() error              { return nil }

func (*iterator) AtHistogram(*histogram.Histogram) (int64, *histogram.Histogram) { return 0, nil }

func (*iterator) AtFloatHistogram(*histogram.FloatHistogram) (int64, *histogram.FloatHistogram) {
	return 0, nil
}
