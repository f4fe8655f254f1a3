package check

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"statefulsim/sim/alerts/verdict"
)

// alerts gathers what the rules did in the runs of a card. It returns nil without rules, and until all runs are judged.
func (b *Suite) alerts(c *Card) *Alerts {
	w := b.watch
	if w == nil || w.asked == nil || len(w.seen) < len(w.asked) {
		return nil
	}
	a := &Alerts{Must: w.Must, Runs: []Told{}, Healthy: []string{}, False: []FalseAlarm{}, Blind: []BlindSpot{}, Proposed: []Proposal{},
		Silent: []string{}, NotTried: w.notTried, files: w.Given.Rules, objects: b.base.Others}
	gaps, healthy := map[int]*Told{}, []int{} // by their numbers in the watch
	var numbers []int
	for _, i := range w.asked {
		r, v := w.seen[i], w.seen[i].Watched.Verdict
		if i < len(b.runs) {
			r = &c.Results[i+1]
		}
		a.takeRules(v, r.Drill == starting.ID)
		a.Warnings = withNew(a.Warnings, w.seen[i].Watched.Warnings...)
		switch s := w.spots[i]; {
		case s != nil && s.missed(w.seen[i].Watched):
			a.takeSpot(s)
			gaps[i] = nil
		case s != nil, r.Drill == slowRestart.ID:
		case r.healthy():
			a.Healthy, a.False = withNew(a.Healthy, r.Drill), withFalse(a.False, r.Drill, v.False)
			healthy = append(healthy, i)
		case i < len(b.runs):
			if t, is := b.toldOf(r, v, w.runs[i].at); is {
				a.Runs, numbers = append(a.Runs, t), append(numbers, i)
			}
		}
	}
	for n, i := range numbers {
		t := &a.Runs[n]
		t.Failure.Unknown = !t.Failure.Told() && len(a.NotJudged) > 0 // by the card's count: a run may have only some of the sets
		if t.Unpaged && t.Failure.Kind != verdict.LostWrites {
			gaps[i] = t
		}
	}
	slices.SortFunc(a.Healthy, asEveryday)
	a.takeOthers(c)
	a.propose(w, gaps, a.quietRuns(w))
	a.takeAssumptions(w, w.seen[len(b.runs)].Watched.Verdict)
	if w.Halved {
		b.halve(a, numbers, healthy)
	}
	return a
}

// takeOthers sorts the drills of the card that have no row and are not healthy.
func (a *Alerts) takeOthers(c *Card) {
	named := slices.Concat(a.Healthy, a.drills(func(*Told) bool { return true }))
	a.Harmless, a.Unknown = []string{}, []string{}
	for _, row := range c.rows() {
		switch {
		case slices.Contains(named, row.drill.ID):
		case row.unknown():
			a.Unknown = append(a.Unknown, row.drill.ID)
		default:
			a.Harmless = append(a.Harmless, row.drill.ID)
		}
	}
}

// takeRules notes what a verdict says about the rules themselves. The start has all sets, so it decides which rules can be judged.
func (a *Alerts) takeRules(v *verdict.Verdict, start bool) {
	if v == nil {
		return
	}
	if start {
		a.Sources, a.Alertmanager, a.Rules, a.Judged, a.NotJudged, a.CannotFire = v.Sources, v.Alertmanager, v.Rules, v.Judged, v.NotJudged, v.CannotFire
	}
	a.Always = withNew(a.Always, v.Always...)
}

func asEveryday(x, y string) int { return slices.Index(everyday, x) - slices.Index(everyday, y) }

func withNew(all []string, more ...string) []string {
	for _, s := range more {
		if !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	return all
}

// takeAssumptions keeps those that all runs share. The others are about the times of one run.
func (a *Alerts) takeAssumptions(w *watch, start *verdict.Verdict) {
	a.Assumptions = []string{"The cluster had long been healthy before a drill, and nobody helps after it."}
	for _, sentence := range start.Assumptions {
		lacks := func(i int) bool {
			v := w.seen[i].Watched.Verdict
			return v != nil && !slices.Contains(v.Assumptions, sentence)
		}
		if !slices.ContainsFunc(w.asked, lacks) {
			a.Assumptions = append(a.Assumptions, sentence)
		}
	}
}

// withFalse adds the false alarms of a healthy drill to those of others.
func withFalse(all []FalseAlarm, drill string, alerts []verdict.Alert) []FalseAlarm {
	for _, alert := range alerts {
		at := slices.IndexFunc(all, func(f FalseAlarm) bool { return f.Alert == alert.Alert })
		if at < 0 {
			at, all = len(all), append(all, FalseAlarm{Alert: alert.Alert, Severity: alert.Severity, Why: alert.Why()})
		}
		all[at].Drills = withNew(all[at].Drills, drill)
		slices.SortFunc(all[at].Drills, asEveryday)
	}
	return all
}

// halve says what the rules would tell sooner, and where they would be noisy, if each waited half as long. numbers are those of a.Runs in the watch.
func (b *Suite) halve(a *Alerts, numbers, healthy []int) {
	h := &Halved{Sooner: []Told{}, False: []FalseAlarm{}}
	worst := a.worst()
	for n, i := range numbers {
		was := &a.Runs[n]
		is, _ := b.toldOf(was.result, b.watch.seen[i].Watched.Halved, b.watch.runs[i].at)
		if after, before := is.Failure.ToldAfter, was.Failure.ToldAfter; slices.Contains(worst, was) && after != nil && (before == nil || *after < *before) {
			h.Sooner = append(h.Sooner, is)
		}
	}
	for _, i := range healthy {
		seen := b.watch.seen[i]
		h.False = withFalse(h.False, seen.Drill, slices.DeleteFunc(slices.Clone(seen.Watched.Halved.False), func(alert verdict.Alert) bool {
			return slices.ContainsFunc(seen.Watched.Verdict.False, func(had verdict.Alert) bool { return had.Alert == alert.Alert })
		}))
	}
	a.Halved = h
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
func (b *Suite) toldOf(r *Result, v *verdict.Verdict, began time.Duration) (Told, bool) {
	failures := v.Hurt()
	if len(failures) == 0 && r.loses() { // as the software's documentation says
		failures = []verdict.Failure{{Kind: verdict.LostWrites, What: r.Reason, Hurts: true, Unsaid: true}}
	}
	if len(failures) == 0 {
		failures = v.Failures
	}
	if len(failures) == 0 && r.hurts() {
		failures = []verdict.Failure{scattered(r, v, verdict.Time(began))}
	}
	if len(failures) == 0 {
		return Told{}, false
	}
	t := Told{Drill: r.Drill, Target: r.Target, Failure: slices.MaxFunc(failures, toldLater), Lost: r.hurts() && r.loses(), result: r}
	t.Failure.Hurts = t.Failure.Hurts || r.hurts()
	t.Unknown = t.Failure.Hurts && !r.hurts()
	t.Unpaged = r.hurts() && t.Failure.PagedAfter == nil
	t.Accepted = cmp.Or(b.accepted[r.Drill], b.annotated(r.Set, r.Drill))
	if t.Failure.Kind == verdict.LostWrites { // also a loss by design: no rule could make it pass
		t.Accepted = cmp.Or(t.Accepted, r.Accepted)
	}
	return t, true
}

// scattered returns the outage of a run in which only the card saw one, as when one part of the data is away after another. Nothing else happens in
// a drill, so any alert in it is about that.
func scattered(r *Result, v *verdict.Verdict, began verdict.Time) verdict.Failure {
	seconds, _ := r.down()
	f := verdict.Failure{Kind: verdict.Outage, What: "requests failed for " + inWords(seconds), Hurts: true, From: began, Note: "no alert fired"}
	for _, a := range v.Fired {
		if !a.Counts || *a.FiredAt < began {
			continue
		}
		if !f.Told() {
			f.ToldBy, f.ToldAfter, f.Note = a.Alert, new(*a.FiredAt-began), a.Alert
		}
		if a.PagedAt != nil && (f.PagedAfter == nil || *a.PagedAt-began < *f.PagedAfter) {
			f.PagedBy, f.PagedAfter = a.Alert, new(*a.PagedAt-began)
		}
	}
	return f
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

// assumed returns the assumptions in the form of the card's own.
func (a *Alerts) assumed() (clauses []string) {
	for _, sentence := range a.Assumptions {
		if first, rest, _ := strings.Cut(sentence, " "); slices.Contains([]string{"The", "A", "An", "Every", "Each", "All", "No"}, first) { // others are names
			sentence = strings.ToLower(first) + " " + rest
		}
		clauses = append(clauses, "for alerts, "+strings.TrimSuffix(sentence, "."))
	}
	return clauses
}
