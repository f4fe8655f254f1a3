package story

import (
	"maps"
	"slices"
	"time"
)

// spanList collects the spans of one lane.
type spanList struct {
	spans []Span
	open  bool // the last span has not ended
}

// become starts a new span, unless nothing changes. States that last no time are dropped.
func (l *spanList) become(s Span) {
	if l.open && l.last().showsSameAs(s) {
		return
	}
	l.end(s.From)
	if n := len(l.spans); n > 0 && l.last().Until == s.From && l.last().showsSameAs(s) {
		l.open = true
		return
	}
	l.spans, l.open = append(l.spans, s), true
}

// end ends the current span.
func (l *spanList) end(at time.Duration) {
	if !l.open {
		return
	}
	l.open = false
	l.last().Until = at
	if l.last().From >= at {
		l.spans = l.spans[:len(l.spans)-1]
	}
}

func (l *spanList) last() *Span { return &l.spans[len(l.spans)-1] }

// showsSameAs reports whether two spans look the same.
func (s *Span) showsSameAs(other Span) bool {
	return s.State == other.State && s.Text == other.Text && s.Term == other.Term
}

// spanLists has the spans of one kind of lane, by name.
type spanLists map[string]*spanList

// named returns the list with a name, and creates it if needed.
func (all spanLists) named(name string) *spanList {
	t := all[name]
	if t == nil {
		t = &spanList{}
		all[name] = t
	}
	return t
}

// appendTo appends the lanes, sorted by name.
func (all spanLists) appendTo(lanes []Lane, kind LaneKind) []Lane {
	for _, name := range slices.SortedFunc(maps.Keys(all), CompareNames) {
		lanes = append(lanes, Lane{Kind: kind, Name: name, Spans: all[name].spans})
	}
	return lanes
}
