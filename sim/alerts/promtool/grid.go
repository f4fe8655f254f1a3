package promtool

import (
	"context"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/prometheus/model/labels"

	"statefulsim/controller/lazy"
	"statefulsim/sim/alerts/rules"
	"statefulsim/sim/alerts/series"
)

// lookback is how long a sample without a successor counts: Prometheus' default of --query.lookback-delta.
const lookback = 5 * time.Minute

// sampled is a series on the grid.
type sampled struct {
	labels labels.Labels
	cells  []cell
}

// cell is a series at one instant of the grid.
type cell struct {
	value  float64
	exists bool
}

// instants matches the metrics whose values are times, which have to move with the clock.
var instants = lazy.Regexp(`_(created|time|timestamp)(_seconds)?$`)

// resample returns the series that some rules read, with their latest value at each instant of the grid.
func resample(db *series.DB, readBy *rules.Set, origin, until time.Duration) (all []*sampled) {
	began := float64(db.Time(origin).Unix())
	for _, s := range db.All() {
		if !readBy.Wants(s.Name()) {
			continue
		}
		on, points, isTime, ever := &sampled{labels: s.Labels}, s.Points(), instants.MatchString(s.Name()), false
		for at := origin; at <= until; at += spacing {
			for len(points) > 1 && points[1].At <= at {
				points = points[1:]
			}
			p := points[0]
			c := cell{p.Value, p.At <= at && at-p.At < lookback && !p.Stale}
			if isTime && c.value > began/2 { // 0 stands for never, and some such names are durations
				c.value -= began
			}
			on.cells, ever = append(on.cells, c), ever || c.exists
		}
		if ever {
			all = append(all, on)
		}
	}
	return all
}

// evaluate evaluates rules as promtool will. The times of the result are on its clock.
func evaluate(ctx context.Context, groups []*rules.Group, all []*sampled, length time.Duration) (rules.Result, error) {
	set := &rules.Set{}
	for _, g := range groups {
		aligned := *g
		aligned.Name, aligned.Interval = "", step // the name decides the phase
		set.Groups = append(set.Groups, &aligned)
	}
	phase := (&rules.Group{Interval: step}).Next(0, 0)
	db := series.New(time.Unix(0, 0).Add(-phase))
	for i := range int(length/spacing) + 1 {
		var samples []series.Sample
		for _, s := range all {
			if s.cells[i].exists {
				samples = append(samples, series.Sample{Labels: s.labels, Value: s.cells[i].value})
			}
		}
		db.Record("", phase+time.Duration(i)*spacing, samples)
	}
	result, err := rules.Evaluate(ctx, set, db, phase, phase+length, 0)
	for i := range result.Episodes {
		e := &result.Episodes[i]
		e.PendingAt, e.FiredAt, e.ResolvedAt, e.LastAt = e.PendingAt-phase, e.FiredAt-phase, e.ResolvedAt-phase, e.LastAt-phase
	}
	return result, err
}

// notation returns cells as promtool expands them: "1x3" is 1 and three more, "0+30x2" is 0 30 60, and "_x3" is three missing samples.
func notation(cells []cell) string {
	var parts []string
	for i := 0; i < len(cells); {
		n, text := 1, ""
		switch {
		case cells[i].exists:
			n, text = progression(cells[i:])
		case i > 0 && cells[i-1].exists:
			text = "stale"
		default:
			for i+n < len(cells) && !cells[i+n].exists {
				n++
			}
			if i+n == len(cells) {
				return strings.Join(parts, " ")
			}
			if text = "_"; n > 1 {
				text += "x" + strconv.Itoa(n)
			}
		}
		parts, i = append(parts, text), i+n
	}
	return strings.Join(parts, " ")
}

// progression returns how many cells from the first on one term can stand for, and that term. promtool adds the difference again and again,
// and so does this, to round as it does.
func progression(cells []cell) (n int, text string) {
	first := cells[0].value
	if text = number(first); len(cells) == 1 || math.IsNaN(first) || math.IsInf(first, 0) {
		return 1, text
	}
	by := cells[1].value - first
	for n = 1; n < len(cells) && cells[n].exists && cells[n].value == cells[n-1].value+by; {
		n++
	}
	switch {
	case n > 1 && by == 0:
		return n, text + "x" + strconv.Itoa(n-1)
	case n < 3 || math.IsInf(by, 0):
		return 1, text
	case by > 0:
		text += "+"
	}
	return n, text + number(by) + "x" + strconv.Itoa(n-1)
}

func number(v float64) string { return strings.TrimPrefix(strconv.FormatFloat(v, 'f', -1, 64), "+") }
