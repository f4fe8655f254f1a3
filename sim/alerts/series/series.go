package series

import (
	"math"
	"sort"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/model/value"
)

// Series is one time series. Most values change seldom, so it stores runs of equal samples.
type Series struct {
	Labels labels.Labels

	runs []run // in the order of time; never empty
}

// run is a stretch of samples with one value at equal distances. Times are milliseconds since the start.
type run struct {
	first, last int64
	step        int64  // 0 for a single sample
	bits        uint64 // of the value, so that NaNs compare
}

// Point is a sample, or a staleness marker.
type Point struct {
	At    time.Duration
	Value float64
	Stale bool // the series ends here, and Value means nothing
}

// Name returns the name of the metric.
func (s *Series) Name() string { return s.Labels.Get(model.MetricNameLabel) }

// Points returns all samples and staleness markers, in the order of time.
func (s *Series) Points() []Point {
	var points []Point
	for _, r := range s.runs {
		for t := r.first; t <= r.last; t += max(r.step, 1) {
			points = append(points, Point{time.Duration(t) * time.Millisecond, math.Float64frombits(r.bits), r.stale()})
		}
	}
	return points
}

// Interval returns the least distance between two samples in a row that have one value, or 0 if there are none.
func (s *Series) Interval() time.Duration {
	var least int64
	for _, r := range s.runs {
		if r.step > 0 && (least == 0 || r.step < least) {
			least = r.step
		}
	}
	return time.Duration(least) * time.Millisecond
}

func (r run) stale() bool { return r.bits == value.StaleNaN }

// from returns the time of the first sample at or after t, which must not be after the last one.
func (r run) from(t int64) int64 {
	if t <= r.first {
		return r.first
	}
	return r.last - (r.last-t)/r.step*r.step
}

// upTo returns the time of the last sample at or before t, which must not be before the first one.
func (r run) upTo(t int64) int64 {
	if t >= r.last {
		return r.last
	}
	return r.first + (t-r.first)/r.step*r.step
}

// add appends a sample. Like Prometheus, it drops one that is not later than the last.
func (s *Series) add(t int64, bits uint64) {
	if len(s.runs) > 0 {
		switch r := &s.runs[len(s.runs)-1]; {
		case t <= r.last:
			return
		case r.bits == bits && (r.step == 0 || r.step == t-r.last):
			r.step, r.last = t-r.last, t
			return
		}
	}
	s.runs = append(s.runs, run{first: t, last: t, bits: bits})
}

// repeat appends the last value again at first, and after every step up to last.
func (s *Series) repeat(first, last, step int64) {
	bits := s.runs[len(s.runs)-1].bits
	for t := first; t <= last; t += step {
		s.add(t, bits)
		if r := &s.runs[len(s.runs)-1]; r.last == t && r.step == step {
			r.last = last
			return
		}
	}
}

// between returns the runs that overlap the times from first to last, both included.
func (s *Series) between(first, last int64) []run {
	runs := s.runs[sort.Search(len(s.runs), func(i int) bool { return s.runs[i].last >= first }):]
	return runs[:sort.Search(len(runs), func(i int) bool { return runs[i].first > last })]
}

// millis rounds down, also before the start.
func millis(d time.Duration) int64 {
	if d%time.Millisecond < 0 {
		return d.Milliseconds() - 1
	}
	return d.Milliseconds()
}
