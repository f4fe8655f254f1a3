package battery

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"statefulsim/sim/alerts/propose"
	"statefulsim/sim/alerts/verdict"
)

// alerts gathers what the rules did in the runs of a card. It returns nil without rules, and until all runs are judged.
func (b *Battery) alerts(c *Card) *Alerts {
	w := b.watch
	if w == nil || w.asked == nil || len(w.seen) < len(w.asked) {
		return nil
	}
	a := &Alerts{Must: w.must, Runs: []Told{}, Healthy: []string{}, False: []FalseAlarm{}, Blind: []BlindSpot{}, Proposed: []Proposal{}, Assumptions: []string{},
		files: w.given.Rules, objects: b.base.Others}
	gaps, healthy := map[int]*Told{}, []int{} // by their numbers in the watch
	var numbers []int
	for _, i := range w.asked {
		r, v := w.seen[i], w.seen[i].Watched.Verdict
		if i < len(b.runs) {
			r = &c.Results[i+1]
		}
		a.takeRules(v, r.Drill == starting.ID)
		switch s := w.spots[i]; {
		case s != nil && s.missed(w.seen[i].Watched):
			a.takeSpot(s)
			gaps[i] = nil
		case r.healthy():
			a.takeHealthy(r.Drill, v)
			healthy = append(healthy, i)
		case i < len(b.runs):
			if t, is := b.toldOf(r, v); is {
				a.Runs, numbers = append(a.Runs, t), append(numbers, i)
			}
		}
	}
	for n, i := range numbers {
		if t := &a.Runs[n]; t.unheard() && t.Failure.Kind != verdict.LostWrites {
			gaps[i] = t
		}
	}
	slices.SortStableFunc(a.Healthy, func(x, y string) int { return slices.Index(everyday, x) - slices.Index(everyday, y) })
	a.propose(w, gaps, healthy)
	return a
}

// takeRules notes what a verdict says about the rules themselves. The start has all sets, so it decides which rules can be judged.
func (a *Alerts) takeRules(v *verdict.Verdict, start bool) {
	if v == nil {
		return
	}
	a.Warnings = withNew(a.Warnings, v.Warnings...)
	if start {
		a.Sources, a.Alertmanager, a.Rules, a.Judged, a.NotJudged, a.CannotFire = v.Sources, v.Alertmanager, v.Rules, v.Judged, v.NotJudged, v.CannotFire
		a.Assumptions = withNew(a.Assumptions, v.Assumptions...)
	}
	a.Always = withNew(a.Always, v.Always...)
}

func withNew(all []string, more ...string) []string {
	for _, s := range more {
		if !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	return all
}

func (a *Alerts) takeHealthy(drill string, v *verdict.Verdict) {
	a.Healthy = withNew(a.Healthy, drill)
	for _, alert := range v.False {
		at := slices.IndexFunc(a.False, func(f FalseAlarm) bool { return f.Alert == alert.Alert })
		if at < 0 {
			at, a.False = len(a.False), append(a.False, FalseAlarm{Alert: alert.Alert, Severity: alert.Severity})
		}
		a.False[at].Drills = withNew(a.False[at].Drills, drill)
	}
}

// missed reports whether the failure happened, and no rule of the user told of it.
func (s *spot) missed(is *Watched) bool {
	if s.gap > 0 {
		return !is.Told
	}
	return len(is.Verdict.Failures) > 0 && !slices.ContainsFunc(is.Verdict.Failures, func(f verdict.Failure) bool { return f.Told() })
}

func (a *Alerts) takeSpot(s *spot) {
	if n := len(a.Blind) - 1; n >= 0 && a.Blind[n].Object == s.about.title {
		a.Blind[n].What += " or " + s.state
		return
	}
	a.Blind = append(a.Blind, BlindSpot{Object: s.about.title, What: "the " + s.about.title + " is " + s.state, name: s.name, at: s.about.at})
}

// toldOf says who was told of a run; false if nothing failed in it. The card decides whether clients were hurt, since it knows which of the simulated
// figures hold for the user's software.
func (b *Battery) toldOf(r *Result, v *verdict.Verdict) (Told, bool) {
	failures := v.Hurt()
	if len(failures) == 0 && r.loses() { // as the software's documentation says
		failures = []verdict.Failure{{Kind: verdict.LostWrites, What: r.Reason, Hurts: true, Unsaid: true}}
	}
	if len(failures) == 0 {
		failures = v.Failures
	}
	if len(failures) == 0 {
		return Told{}, false
	}
	t := Told{Drill: r.Drill, Target: r.Target, Failure: slices.MaxFunc(failures, toldLater), Lost: r.hurts() && r.loses(), result: r}
	t.Failure.Hurts = t.Failure.Hurts || r.hurts()
	t.Unknown = t.Failure.Hurts && !r.hurts()
	t.Untold = r.hurts() && t.Failure.PagedAfter == nil
	t.Accepted = cmp.Or(b.accepted[r.Drill], b.annotated(r.Set, r.Drill))
	return t, true
}

// toldLater orders failures by how long nobody knew of them. Of two that stay unknown, the one that a rule could tell is last.
func toldLater(x, y verdict.Failure) int {
	key := func(f *verdict.Failure) []verdict.Time {
		const never = verdict.Time(1 << 62)
		key := []verdict.Time{never, never, 0}
		for i, after := range []*verdict.Time{f.PagedAfter, f.ToldAfter} {
			if after != nil {
				key[i] = *after
			}
		}
		if f.Kind == verdict.Outage {
			key[2] = 2
		} else if f.Kind != verdict.LostWrites {
			key[2] = 1
		}
		return key
	}
	return slices.Compare(key(&x), key(&y))
}

// propose chooses among the candidates. gaps has the runs of which nobody was told, with nil for a blind spot.
func (a *Alerts) propose(w *watch, gaps map[int]*Told, healthy []int) {
	trials := make([]propose.Trial, len(w.candidates))
	for n := range trials {
		trials[n] = w.trial(n, gaps, healthy)
	}
	for _, n := range propose.Choose(trials) {
		c := w.candidates[n]
		p := Proposal{Rule: c.Rule, Object: c.about.title, YAML: c.YAML(), about: c.about}
		for _, i := range w.asked {
			after, tells := trials[n].Tells[i]
			if !tells {
				continue
			}
			if gaps[i] != nil {
				gaps[i].Cured = true
				p.show(gaps[i].Drill, after)
			} else {
				p.show(w.spots[i].name, after)
			}
			p.Unrouted = cmp.Or(p.Unrouted, w.seen[i].Watched.Tried[n].NotPaged)
		}
		slices.SortStableFunc(p.Tells, func(x, y Shown) int { return cmp.Compare(x.After, y.After) })
		a.Proposed = append(a.Proposed, p)
	}
}

// trial says what a candidate did. A blind spot is told only by the rule that is made for it: another one may fire while the pods end, and fall silent then.
func (w *watch) trial(n int, gaps map[int]*Told, healthy []int) propose.Trial {
	c := &w.candidates[n]
	t := propose.Trial{Tells: map[int]time.Duration{}}
	t.Noisy = slices.ContainsFunc(healthy, func(i int) bool { return w.seen[i].Watched.Tried[n].FiredAt != nil })
	for i, told := range gaps {
		alert, began := w.seen[i].Watched.Tried[n], w.runs[i].at
		if told != nil {
			began = told.Failure.From.Duration()
		} else if w.spots[i].about != c.about || !c.forSpot {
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

// assumed returns the assumptions in the form of the card's own.
func (a *Alerts) assumed() (clauses []string) {
	for _, sentence := range a.Assumptions {
		clauses = append(clauses, "alerts: "+strings.TrimSuffix(sentence, "."))
	}
	return clauses
}
