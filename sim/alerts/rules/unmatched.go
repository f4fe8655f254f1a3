package rules

import (
	"slices"
	"strconv"
	"strings"

	"github.com/prometheus/prometheus/model/labels"

	"statefulsim/controller/words"
)

// onlyUnmatched explains the first of some missing inputs if each is a selector of a metric that is there. Otherwise it returns "".
func (w *world) onlyUnmatched(missing []string) string {
	if slices.ContainsFunc(missing, func(input string) bool { return w.unmatched[input] == "" }) {
		return ""
	}
	return w.unmatched[missing[0]]
}

// whyUnmatched names the label because of which matchers find no series of a metric, and the values that it has instead.
func (w *world) whyUnmatched(name string, matchers []*labels.Matcher) string {
	const most = 3
	why := selector(name, matchers) + " matches no series here"
	if w.db == nil || !w.has(metric(name)) {
		return why
	}
	at := slices.IndexFunc(matchers, func(m *labels.Matcher) bool { return !w.has(metric(name), []*labels.Matcher{m}) })
	if at < 0 { // each matches some, but none matches all
		return why
	}
	label := matchers[at].Name
	var values []string
	for _, s := range w.db.Match(metric(name)...) {
		if value := s.Labels.Get(label); value != "" {
			values = append(values, strconv.Quote(value))
		}
	}
	slices.Sort(values)
	switch values = slices.Compact(values); {
	case len(values) == 0:
		return why + ": the metric has no label " + label
	case len(values) > most:
		return why + ": the label " + label + " is " + strings.Join(values[:most-1], ", ") + " or one of " + words.Count(len(values)-most+1, "other")
	}
	return why + ": the label " + label + " is " + strings.Join(values, " or ")
}
