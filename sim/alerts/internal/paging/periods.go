package paging

import (
	"slices"
	"strconv"
	"strings"
	"time"
	_ "time/tzdata" // a machine without time zones reads the same files

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// period is a named entry of time_intervals. It holds whenever one of its windows does.
type period struct {
	name    string
	windows []window
}

// window holds when all its fields do. A field without spans always holds.
type window struct {
	location                               *time.Location
	minutes, weekdays, days, months, years []span
}

// span includes both ends.
type span struct{ from, to int }

func (p *period) contains(t time.Time) bool {
	return slices.ContainsFunc(p.windows, func(w window) bool { return w.contains(t) })
}

func (w window) contains(t time.Time) bool {
	t = t.In(w.location)
	last := time.Date(t.Year(), t.Month()+1, 0, 0, 0, 0, 0, time.UTC).Day()
	within := func(spans []span, n int) bool {
		fromEnd := func(day int) int { // -1 is the last day of the month
			if day < 0 {
				return last + day + 1
			}
			return day
		}
		return spans == nil || slices.ContainsFunc(spans, func(s span) bool { return fromEnd(s.from) <= n && n <= fromEnd(s.to) })
	}
	return within(w.minutes, t.Hour()*60+t.Minute()) && within(w.weekdays, int(t.Weekday())) && within(w.days, t.Day()) &&
		within(w.months, int(t.Month())) && within(w.years, t.Year())
}

var (
	weekdays = strings.Fields("sunday monday tuesday wednesday thursday friday saturday")
	months   = strings.Fields("january february march april may june july august september october november december")
)

func (r *reader) readPeriods(list *source.Node) {
	for _, n := range r.List(list, "the time intervals") {
		if !r.fields(n, "a time interval", "name", "time_intervals") {
			continue
		}
		p := &period{name: r.Text(r.Required(n, "the time interval", "name", "routes refer to it by its name"))}
		if r.periods[p.name] != nil {
			r.Wrong(n, "there are two time intervals named "+words.Quoted(p.name), "rename one")
		}
		r.periods[p.name] = p
		for _, w := range r.list(n, "time_intervals") {
			if r.fields(w, "a time interval", "times", "weekdays", "days_of_month", "months", "years", "location") {
				p.windows = append(p.windows, r.window(w))
			}
		}
	}
}

func (r *reader) window(n *source.Node) window {
	w := window{location: time.UTC}
	if name := r.get(n, "location"); name != nil {
		w.location = r.location(name)
	}
	for _, item := range r.list(n, "times") {
		w.minutes = append(w.minutes, r.minutes(item))
	}
	w.weekdays = r.spans(n, "weekdays", "monday:friday; the week begins on sunday", weekdays, 0, 6)
	w.days = r.spans(n, "days_of_month", "1:5, or -3:-1 for the last three days", nil, -31, 31)
	w.months = r.spans(n, "months", "may:august or 1:3", months, 1, 12)
	w.years = r.spans(n, "years", "2030:2032", nil, 0, 9999)
	return w
}

func (r *reader) location(n *source.Node) *time.Location {
	name := r.Text(n)
	if name == "Local" { // the zone of this computer would make runs differ
		r.assume("Alertmanager's local time is UTC.")
		return time.UTC
	}
	location, err := time.LoadLocation(name)
	if err != nil {
		r.Wrong(n, words.Quoted(name)+" is not a time zone", "write it like Europe/Berlin")
		return time.UTC
	}
	return location
}

func (r *reader) minutes(n *source.Node) span {
	if !r.fields(n, "an entry of times", "start_time", "end_time") {
		return span{}
	}
	minute := func(key string) int {
		text := r.Text(r.get(n, key))
		if text == "24:00" {
			return 24 * 60
		}
		t, err := time.Parse("15:04", text)
		if err != nil {
			return -1
		}
		return t.Hour()*60 + t.Minute()
	}
	from, to := minute("start_time"), minute("end_time")
	switch {
	case from < 0 || to < 0:
		r.Wrong(n, "an entry of times needs "+r.key("start_time")+" and "+r.key("end_time"), `write them like "09:00" and "24:00"`)
	case from >= to:
		r.Wrong(n, "the time span does not end after it starts", "split a night in two: until 24:00, and from 00:00")
	}
	return span{from, to - 1}
}

// spans reads a list of values and ranges. The first of the names stands for least.
func (r *reader) spans(parent *source.Node, key, example string, names []string, least, most int) (all []span) {
	number := func(text string) (int, bool) {
		if i := slices.Index(names, strings.ToLower(text)); i >= 0 {
			return least + i, true
		}
		n, err := strconv.Atoi(text)
		return n, err == nil && least <= n && n <= most && n != 0
	}
	for _, n := range r.list(parent, key) {
		first, second, isRange := strings.Cut(n.Text, ":")
		if r.resource != "" && n.Kind == source.Mapping {
			first, second, isRange = n.TextAt("start"), n.TextAt("end"), n.Get("end") != nil
		}
		if !isRange {
			second = first
		}
		from, fromValid := number(first)
		to, toValid := number(second)
		if backward := from > to && (from < 0) == (to < 0) || from < 0 && to > 0; !fromValid || !toValid || backward {
			r.Wrong(n, source.Describe(n)+" is not a range of "+r.key(key), "write it like "+example)
		}
		all = append(all, span{from, to})
	}
	return all
}
