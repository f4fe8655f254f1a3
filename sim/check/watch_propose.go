package check

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"statefulsim/sim/alerts/verdict"
	"statefulsim/sim/internal/propose"
)

// consider adds candidates. The simulated series have the labels of kube-prometheus unless a monitor among the manifests changes them, so a rule with
// other labels is tried in both spellings.
func (w *watch) consider(about *subject, forSpot bool, with func(propose.Labels) []propose.Rule) {
	usual := with(propose.Labels{})
	for i, offered := range with(w.labels) {
		if usual[i].Expr == offered.Expr {
			w.candidates = append(w.candidates, candidate{offered, offered, about, forSpot})
		} else if !slices.ContainsFunc(w.own, func(text string) bool { return strings.HasPrefix(text, offered.Expr) }) { // else it is installed, and only not judged
			w.candidates = append(w.candidates, candidate{offered, offered, about, forSpot}, candidate{usual[i], offered, about, forSpot})
		}
	}
}

// assume says which labels the proposed rules depend on.
func (a *Alerts) assume(w *watch, chosen []int) {
	var offered []propose.Rule
	how, respelled := "as kube-prometheus has them", false
	for _, n := range chosen {
		c := &w.candidates[n]
		if offered = append(offered, c.offered); c.Expr != c.offered.Expr {
			respelled = true
			how = "following your own rules (sim tried the same expressions with the labels of kube-prometheus)"
		} else if w.labels != (propose.Labels{}) && !respelled {
			how = "following your own rules"
		}
	}
	if offered != nil {
		var labels string
		labels, a.Check = propose.Assumed(offered)
		a.Labels = "assumed labels: " + labels + ", " + how + "; with other labels a rule stays silent, so check that this query has a result in your Prometheus"
	}
}

// propose chooses among the candidates. gaps has the runs of which nobody was told, with nil for a blind spot.
func (a *Alerts) propose(w *watch, gaps map[int]*Told, quiet []int) {
	trials := make([]propose.Trial, len(w.candidates))
	for n := range trials {
		trials[n] = w.trial(n, gaps, quiet)
	}
	chosen := propose.Choose(trials)
	a.assume(w, chosen)
	for _, n := range chosen {
		c := w.candidates[n]
		p := Proposal{Rule: c.offered, Object: c.about.title, YAML: c.offered.YAML(), about: c.about}
		if c.SeesStarts {
			p.Start = w.startOf(c.about)
		}
		for _, i := range w.asked {
			after, tells := trials[n].Tells[i]
			if !tells {
				continue
			}
			if gaps[i] != nil {
				gaps[i].Cured, gaps[i].paged = true, gaps[i].paged || w.seen[i].Watched.Tried[n].PagedAt != nil
				p.show(gaps[i].Drill, after)
			} else {
				p.show(w.spots[i].name, after)
			}
			alert := w.seen[i].Watched.Tried[n]
			p.Unrouted = cmp.Or(p.Unrouted, alert.NotPaged)
			if a.Alertmanager != "" && alert.PagedAt != nil {
				p.Delay = max(p.Delay, *alert.PagedAt-*alert.FiredAt)
			}
		}
		slices.SortStableFunc(p.Tells, func(x, y Shown) int { return cmp.Compare(x.After, y.After) })
		a.Proposed = append(a.Proposed, p)
	}
}

// trial says what a candidate did. A blind spot is told only by the rule that is made for it: another one may fire while the pods end, and fall silent then.
func (w *watch) trial(n int, gaps map[int]*Told, quiet []int) propose.Trial {
	c := &w.candidates[n]
	t := propose.Trial{Tells: map[int]time.Duration{}}
	t.Noisy = c.SeesStarts && w.startOf(c.about) == 0 || slices.ContainsFunc(quiet, func(i int) bool {
		seen := w.seen[i].Watched
		return seen.Tried[n].FiredAt != nil || slices.Contains(seen.Close, n) // with another phase of the scrapes, or slower pods, it would fire
	})
	for i, told := range gaps {
		alert, began := w.seen[i].Watched.Tried[n], w.runs[i].at
		if told != nil {
			began = told.Failure.From.Duration()
		} else if w.spots[i].about != c.about || !c.forSpot {
			continue
		}
		if told != nil && told.Failure.Told() && alert.PagedAt == nil { // an alert that reaches nobody is there already
			continue
		}
		if alert.Tells && alert.FiredAt.Duration() >= began {
			t.Tells[i] = (alert.FiredAt.Duration() - began).Round(time.Second)
		}
	}
	return t
}

func (p *Proposal) show(what string, after time.Duration) {
	at := slices.IndexFunc(p.Tells, func(s Shown) bool { return s.What == what })
	if at < 0 {
		at, p.Tells = len(p.Tells), append(p.Tells, Shown{What: what})
	}
	p.Tells[at].After = max(p.Tells[at].After, verdict.Time(after))
}
