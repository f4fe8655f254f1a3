package explore

import (
	"cmp"
	"slices"

	"statefulsim/sim/rehearse"
)

// Worst is the worst of several strikes.
type Worst struct {
	Alerts  Alerting
	Unpaged *Strike // the first in which clients were hurt and nobody was paged, or nil

	Data     *Strike   // with the greatest loss; nil if none lost anything
	Time     *Strike   // with the longest recovery; nil if none recovered
	Stops    []Stop    // where the runbook failed
	Unserved []*Strike // those after which the runbook was followed to its end, but clients were not served
	Missed   int       // the disaster did not happen, for example because its target did not exist
	Passed   int
}

// Stop is a line of the runbook at which people could not go on, with the strikes after which that happened.
type Stop struct {
	*rehearse.Failure
	Strikes []*Strike
}

// WorstOf evaluates strikes, earliest first.
func WorstOf(strikes []Strike) (w Worst) {
	slices.SortFunc(strikes, func(a, b Strike) int { return cmp.Compare(a.At, b.At) })
	for i := range strikes {
		s := &strikes[i]
		r := s.Report
		if !r.Struck {
			w.Missed++
			continue
		}
		if r.Passed {
			w.Passed++
		}
		if w.Alerts.add(&Result{Alerts: toldOf(r.Alerts)}); w.Unpaged == nil && w.Alerts.Unpaged > 0 {
			w.Unpaged = s
		}
		if r.Loss.Writes > 0 && (w.Data == nil || compareLoss(r.Loss, w.Data.Report.Loss) > 0) {
			w.Data = s
		}
		switch {
		case r.Failure != nil:
			w.stopped(s)
		case !r.Recovered:
			w.Unserved = append(w.Unserved, s)
		case w.Time == nil || r.Took > w.Time.Report.Took:
			w.Time = s
		}
	}
	return w
}

// compareLoss compares by the length of time that is lost: all of it is more than any part.
func compareLoss(a, b rehearse.Loss) int {
	switch {
	case a.Everything && !b.Everything:
		return 1
	case b.Everything && !a.Everything:
		return -1
	}
	return cmp.Or(cmp.Compare(a.Span, b.Span), cmp.Compare(a.Writes, b.Writes))
}

func (w *Worst) stopped(s *Strike) {
	for i := range w.Stops {
		if w.Stops[i].Line == s.Report.Failure.Line {
			w.Stops[i].Strikes = append(w.Stops[i].Strikes, s)
			return
		}
	}
	w.Stops = append(w.Stops, Stop{s.Report.Failure, []*Strike{s}})
}
