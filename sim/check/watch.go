package check

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	alerting "statefulsim/sim/alerts/rules"
	"statefulsim/sim/alerts/verdict"
	"statefulsim/sim/internal/propose"
)

// everyday are the drills in which nothing fails. No alert should fire in them, as long as they harm no client.
var everyday = []string{starting.ID, "drain", "update", "restart", "node-upgrade"}

// Watching says how a card judges alerting rules.
type Watching struct {
	Given  scenarios.Alerts // besides the PrometheusRules among the manifests
	Must   bool             // a drill that hurts clients and pages nobody fails the card
	Halved bool             // also find out what the rules would do if each waited half as long
}

// watch holds alerting rules against runs. Judging a run costs more than making it, so the runs that the card speaks of are made again once all
// results are known, and no trial of advice is judged.
type watch struct {
	Watching

	runs       []run // those of the suite, then the start and the everyday drills that it lacks, then slow rollouts and those of blind spots
	spots      map[int]*spot
	slow       map[int]rollout
	labels     propose.Labels // that the user's rules show
	own        []string       // the texts of those rules
	candidates []candidate
	notTried   []string                 // clauses about the blind spots that have no run
	sets       map[*Suite]*alerting.Set // the candidates for each world, once they are read

	asked []int // the runs that are to be judged
	seen  map[int]*Result
}

// candidate is a rule that may be proposed.
type candidate struct {
	propose.Rule              // as it is tried
	offered      propose.Rule // the same with the labels of the user's rules
	about        *subject
	forSpot      bool // it is made for the blind spots of its subject
}

// Watched is what alerting rules did in a run. It only travels from Try to Take.
type Watched struct {
	Verdict  *verdict.Verdict      // of the user's rules
	Warnings []string              // Verdict.General
	Halved   *verdict.Verdict      // of those with half their for, if that is wanted
	Tried    map[int]verdict.Alert // the first alert of each candidate that fired
	Close    []int                 // the candidates that came within their margin of firing
	Start    verdict.Time          // of the slowest pod in a slow rollout that ended
	Told     bool                  // of a CronJob that has stopped, which takes longer than a verdict looks
}

// Watch lets the card judge alerting rules. It reports whether there are any. The error is of type scenarios.Problems if the given files are at fault.
func (b *Suite) Watch(o Watching) (bool, error) {
	s := &scenarios.Scenario{Others: b.base.Others, Alerts: o.Given}
	if problems := alerts.Validate(s); len(problems) > 0 {
		return false, problems
	}
	b.base.warnings = append(b.base.warnings, alerts.Warnings(s)...)
	if !alerts.Wanted(s) || !b.starts() {
		return alerts.Wanted(s), nil
	}
	b.watch = &watch{Watching: o, runs: slices.Clone(b.runs), spots: map[int]*spot{}, slow: map[int]rollout{}, sets: map[*Suite]*alerting.Set{}, seen: map[int]*Result{}}
	b.watch.own = ruleTexts(o.Given.Rules, b.base.Others)
	b.watch.labels = propose.LabelsIn(b.watch.own)
	b.watchEveryday()
	b.watchSets()
	b.watchCronJobs()
	return true, nil
}

// watchEveryday adds the everyday drills that the user did not choose: a rule is proposed only if it is silent in all of them.
func (b *Suite) watchEveryday() {
	w := b.watch
	w.runs = append(w.runs, run{in: b, drill: &starting, patience: b.base.patience()})
	var worlds []*Suite
	for i := range b.base.Sets {
		if world := b.worldOf(&b.base.Sets[i]); !slices.Contains(worlds, world) && (world != b || !b.apart()) {
			worlds = append(worlds, world)
		}
	}
	for i := range drills {
		d := &drills[i]
		if slices.Contains(everyday, d.ID) && !slices.ContainsFunc(b.runs, func(r run) bool { return r.drill == d }) {
			for _, world := range worlds {
				w.runs = append(w.runs, d.runs(world)...)
			}
		}
	}
}

// apart reports whether groups of sets have worlds of their own.
func (b *Suite) apart() bool { return len(b.runs) > 0 && b.runs[0].in != b }

// firstWatch is the number of the first task that judges alerts. All other tasks come before.
func (b *Suite) firstWatch() int { return b.firstCure() + 1 + len(b.runs) }

// watches are the numbers of the tasks that judge alerts, once all runs are made. Of a failure that hurts no client for certain, only the run in the
// card's row is judged.
func (b *Suite) watches(results []Result) (tasks []int) {
	w := b.watch
	if w == nil {
		return nil
	}
	c := b.Part(results)
	rows := c.rows()
	for i := range w.runs {
		wanted := i >= len(results)
		if !wanted {
			r := &c.Results[i+1]
			row := rows[slices.IndexFunc(rows, func(row row) bool { return row.drill.ID == r.Drill })]
			wanted = r.hurts() || slices.Contains(everyday, r.Drill) || row.worst == r && (r.Verdict != Yes || r.mayHurt()) && !slices.ContainsFunc(row.runs, (*Result).hurts)
			wanted = wanted && r.Bug == "" // the run would end in the same way
		}
		if wanted {
			w.asked, tasks = append(w.asked, i), append(tasks, b.firstWatch()+i)
		}
	}
	return tasks
}

// hurts reports whether the card knows that a run lost writes, or kept clients waiting for long enough that somebody should hear of it.
func (r *Result) hurts() bool {
	_, open := r.down()
	return r.Verdict != NotSimulated && (open || r.loses() || r.mayHurt() && !r.doubts(outageFigure))
}

// mayHurt reports whether the simulated clients waited that long. The real ones may fare differently.
func (r *Result) mayHurt() bool {
	seconds, open := r.down()
	return open || seconds >= verdict.Threshold.Seconds()
}

// healthy reports whether a run is everyday work in which nothing is known to have failed.
func (r *Result) healthy() bool {
	return slices.Contains(everyday, r.Drill) && r.Verdict == Yes && !r.hurts()
}

// judgeAlerts makes one of the watch's runs, and evaluates the user's rules and the candidates on it.
func (b *Suite) judgeAlerts(ctx context.Context, which int) ([]Result, error) {
	w := b.watch
	r, spot := &w.runs[which], w.spots[which]
	r.watched = true
	rec, err := r.in.play(ctx, r)
	if err != nil {
		return nil, err
	}
	result := Result{Drill: r.drill.ID}
	rollout, slow := w.slow[which]
	if which >= len(b.runs) && spot == nil && !slow { // the card does not have it
		result = r.in.measure(r, rec)
	}
	rec.Scenario.Alerts = w.Given
	seen, err := alerts.Observe(ctx, rec, b.running(r))
	if err != nil {
		return nil, err
	}
	switch {
	case slow:
		result.Watched = &Watched{Start: verdict.Time(rollout.start(r, rec))}
		err = w.tryCandidates(ctx, r, seen, result.Watched)
	case spot != nil && spot.gap > 0:
		result.Watched, err = w.later(ctx, spot, r, rec, seen)
	default:
		result.Watched, err = w.judge(ctx, r, seen)
	}
	if err == nil {
		err = ctx.Err()
	}
	return []Result{result}, err
}

func (w *watch) judge(ctx context.Context, r *run, seen *alerts.Observation) (*Watched, error) {
	own, err := seen.Judge(ctx, nil)
	if err != nil {
		return nil, err
	}
	own.Pending = nil // long, and each failure has the closest
	is := &Watched{Verdict: own, Warnings: own.General}
	if w.Halved && r.drill != &spotting {
		halved := seen.Clusters[0].Rules.Map(func(rule *alerting.Rule) bool { rule.For /= 2; return true })
		if is.Halved, err = seen.Judge(ctx, halved); err != nil {
			return nil, err
		}
	}
	if !slices.Contains(everyday, r.drill.ID) && len(own.Failures) > 0 && !slices.ContainsFunc(own.Failures, func(f verdict.Failure) bool { return f.PagedAfter == nil }) {
		return is, nil
	}
	return is, w.tryCandidates(ctx, r, seen, is)
}

// tryCandidates notes which candidates fire in a run, and which come close.
func (w *watch) tryCandidates(ctx context.Context, r *run, seen *alerts.Observation, is *Watched) error {
	is.Tried = map[int]verdict.Alert{}
	if w.sets[r.in] == nil {
		w.sets[r.in] = w.read(func(c *candidate) bool { return c.about.set == "" || slices.Contains(r.in.base.keys(), c.about.set) })
	}
	tried, err := seen.Judge(ctx, w.sets[r.in])
	if err != nil {
		return err
	}
	for _, a := range tried.Pending {
		if i := candidateOf(a.Alert); a.For-a.PendingFor <= w.candidates[i].margin(r) {
			is.Close = append(is.Close, i)
		}
	}
	for _, a := range slices.Backward(tried.Fired) {
		if i := candidateOf(a.Alert); a.Tells || !is.Tried[i].Tells {
			is.Tried[i] = a
		}
	}
	return nil
}

// read returns some candidates as rules. Each has its number behind its name, since several share one.
func (w *watch) read(wanted func(*candidate) bool) *alerting.Set {
	var some []propose.Rule
	for i, c := range w.candidates {
		if wanted(&c) {
			c.Alert += "_" + strconv.Itoa(i)
			some = append(some, c.Rule)
		}
	}
	if some == nil {
		return &alerting.Set{}
	}
	set, problems := alerting.Read("proposed", []byte(propose.File(some)))
	if len(problems) > 0 {
		panic(fmt.Sprintf("check: a proposed rule is invalid: %v", problems))
	}
	return set
}

func candidateOf(alert string) int {
	i, _ := strconv.Atoi(alert[strings.LastIndex(alert, "_")+1:])
	return i
}

// running returns the options with which a run is made.
func (b *Suite) running(r *run) sim.Options {
	return sim.Options{
		Seed:             b.seed,
		StopWhenDecided:  r.files == nil,         // while commands wait for a copy, all is well
		StopAtStandstill: r.at > 0 && !r.watched, // an alert may take all that time to fire
	}
}
