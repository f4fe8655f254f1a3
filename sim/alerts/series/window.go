package series

import (
	"time"

	"github.com/prometheus/prometheus/model/labels"
)

// Detail is how much of the samples in a window the result of a query depends on.
type Detail int

// The levels of detail.
const (
	Latest Detail = iota // the last value, unless a staleness marker follows it
	Values               // the values in their order, however often each repeats
	Slope                // like Shape, but all windows with several samples of one value are alike
	Shape                // every sample, and its distance from the end of the window
)

// Window watches what a selector sees as time goes by.
type Window struct {
	db       *DB
	matchers []*labels.Matcher
	name     string
	length   int64
	detail   Detail
	matched  []*Series
	among    int // the number of series that matched was chosen from
}

// Window returns a window of a length over the series that match. Only db may still grow, not what is below it.
func (db *DB) Window(matchers []*labels.Matcher, length time.Duration, detail Detail) *Window {
	return &Window{db: db, matchers: matchers, name: NameIn(matchers), length: millis(length), detail: detail, among: -1}
}

// Describe appends a description of the samples in the window that ends at an instant, and reports whether there are any. If two
// descriptions are equal, so are the samples, in the window's detail.
func (w *Window) Describe(to []uint64, end time.Duration) ([]uint64, bool) {
	among := len(w.db.byText)
	if w.name != "" {
		among = len(w.db.byName[w.name])
	}
	if among != w.among {
		w.matched, w.among = w.db.Match(w.matchers...), among
	}
	last, seen := millis(end), false
	first := last - w.length + 1 // a window is open on the left
	to = append(to, uint64(len(w.matched)))
	for _, s := range w.matched {
		at := len(to)
		to = w.describe(append(to, 0), s.between(first, last), first, last)
		to[at] = uint64(len(to) - at - 1)
		seen = seen || to[at] > 0
	}
	return to, seen
}

func (w *Window) describe(to []uint64, runs []run, first, last int64) []uint64 {
	if w.detail == Latest && len(runs) > 0 {
		runs = runs[len(runs)-1:]
	}
	if w.detail == Slope && flat(runs, first, last) {
		return append(to, runs[0].bits)
	}
	begin := len(to)
	for _, r := range runs {
		from, upTo := r.from(first), r.upTo(last)
		switch {
		case from > upTo, r.stale() && w.detail != Shape: // the window lies between two samples, or the marker is ignored
		case w.detail >= Slope:
			to = append(to, r.bits, uint64(last-from), uint64(last-upTo), uint64(r.step))
		case len(to) == begin || to[len(to)-1] != r.bits:
			to = append(to, r.bits)
		}
	}
	return to
}

// flat reports whether there are several samples from first to last, all with one value.
func flat(runs []run, first, last int64) bool {
	for _, r := range runs {
		if r.bits != runs[0].bits || r.stale() {
			return false
		}
	}
	return len(runs) > 1 || len(runs) == 1 && runs[0].from(first) < runs[0].upTo(last)
}
