package check

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
)

// followed is the suite of the manifests as a trial needs them; it has none if they cannot be used.
type followed struct {
	trial
	*Suite
}

// Tasks are the numbers of the runs, with which a card begins. What follows from them is Further.
func (b *Suite) Tasks() (all []int) {
	for i := range b.runs {
		all = append(all, i)
	}
	return all
}

// Runs are the numbers of the runs of some drills. Nothing follows from them.
func (b *Suite) Runs(drills []string) (some []int) {
	b.stage = finished
	for i := range b.runs {
		if slices.Contains(drills, b.runs[i].drill.ID) {
			some = append(some, i)
		}
	}
	return some
}

// concerned are the drills that a tip may change, of those that are run.
func (b *Suite) concerned(tip int) (which []int) {
	r := b.tips[tip].Rule
	if !b.focus.tries(&b.tips[tip]) {
		return nil
	}
	if !b.tips[tip].Triable() || r.ID == "image-latest" { // the version to write is the one that runs now: nothing starts better with it
		return nil
	}
	if !b.starts() || r.Drill == starting.ID || b.partly && b.base.Exits(b.tips[tip].Set) != "" {
		which = append(which, 0)
	}
	if b.adrift(&b.tips[tip]) != "" || b.oneOfSeveral(&b.tips[tip]) {
		return which
	}
	for i := range drills {
		id := drills[i].ID
		if (id == r.Drill || slices.Contains(r.Beside, id) || slices.Contains(b.tips[tip].Shows, id)) && slices.ContainsFunc(b.runs, func(r run) bool { return r.drill.ID == id }) {
			which = append(which, i+1)
		}
	}
	return which
}

// adrift is the advice that comes before a tip because the members of its set have their data on the nodes, or in one claim: how a drill ends then depends on where the scheduler
// puts them, and not on the tip. It is "" if there is none.
func (b *Suite) adrift(t *rules.Tip) string {
	at := slices.IndexFunc(b.tips, func(other rules.Tip) bool { return b.decides(&other) && other.Set == t.Set })
	if at < 0 || t.Set.Replicas < 2 || slices.Contains(aboutPlace, t.Rule.ID) || t.Rule == b.tips[at].Rule || t.Rule.Severity == rules.Must && t.Set.Divides() {
		return ""
	}
	return b.tips[at].Rule.ID
}

// oneOfSeveral reports whether a tip gives volumes to a set while another set of its database in parts lacks them too. Alone it makes drills worse:
// members that kept their data refuse those that did not.
func (b *Suite) oneOfSeveral(t *rules.Tip) bool {
	return t.Rule.ID == "no-data-volume" && t.Set.Divides() && slices.ContainsFunc(b.tips, func(other rules.Tip) bool {
		return other.Rule == t.Rule && other.Set != t.Set && slices.Contains(b.base.Ensemble(t.Set), other.Set)
	})
}

// decides reports whether a tip is about where the data is, or gives copies to data that has none.
func (b *Suite) decides(t *rules.Tip) bool {
	return slices.Contains(aboutPlace, t.Rule.ID) || t.Rule.ID == string(software.Single) && t.Set.Divides() && b.base.Copies(t.Set).N == 1
}

// Try does a task. The error is that of ctx or of sim.Run.
func (b *Suite) Try(ctx context.Context, task int) ([]Result, error) {
	if task < len(b.runs) {
		result, err := b.Run(ctx, task)
		return []Result{result}, err
	}
	if task >= b.firstWatch() {
		return b.judgeAlerts(ctx, task-b.firstWatch())
	}
	if task >= b.firstCure() {
		return b.cure(ctx, task-b.firstCure())
	}
	t := b.trialOf(task)
	f, err := b.follow(ctx, t)
	if err != nil || f == nil {
		return nil, err
	}
	if t.drill == 0 || !f.starts() {
		return []Result{f.baseline}, nil
	}
	var results []Result
	for _, r := range drills[t.drill-1].runs(f) {
		if !about(&b.tips[t.tip], r.set) {
			continue
		}
		rec, err := f.play(ctx, &r)
		if err != nil {
			return nil, err
		}
		result, err := f.awaitDetach(ctx, r, f.measure(&r, rec))
		if err != nil {
			return nil, err
		}
		results = append(results, result)
		if !everywhere(&b.tips[t.tip], r.drill.ID) {
			break
		}
	}
	return results, nil
}

// follow starts everything as a trial needs it. It returns nil if the manifests can then not be used, as when the advice is only an example.
func (b *Suite) follow(ctx context.Context, t trial) (*Suite, error) {
	t.drill = 0
	if b.followed != nil && b.followed.trial == t {
		return b.followed.Suite, nil
	}
	b.followed = &followed{trial: t}
	w := b.worldOf(b.tips[t.tip].Set)
	base, err := b.base, error(nil)
	if !w.base.near {
		base = base.unnarrowed() // the trial is compared with the runs in that world
	}
	switch tip := &b.tips[t.tip]; {
	case t.before:
	case tip.Writes():
		base, err = base.following(tip)
	default:
		base = base.supposing(tip)
	}
	var wrong scenarios.Problems
	switch {
	case errors.As(err, &wrong):
		return nil, nil
	case err != nil:
		return nil, err
	}
	if w != b {
		base = base.worldFor(w.base.keys())
	}
	changed := &Suite{base: base, seed: judging[t.seed]}
	if err := changed.begin(ctx, nil); err != nil {
		return nil, err
	}
	b.followed.Suite = changed
	return changed, nil
}

// Take remembers what came of a task. results are those of all runs.
func (b *Suite) Take(results []Result, task int, found []Result) {
	switch {
	case task < len(b.runs):
		results[task] = found[0]
	case task >= b.firstWatch():
		b.watch.seen[task-b.firstWatch()] = &found[0]
	case task >= b.firstCure():
		b.takeCures(results, task, found)
	default:
		b.trials[task] = found
	}
}

// proof is what came of trying a tip.
type proof struct {
	kind     proofKind
	detail   string   // what its kind leaves open
	untried  []string // further drills that the change may affect
	helps    bool     // something is better, and nothing is worse
	survived []string // the drills that are survived, and were not
	harms    bool     // something ends worse
	slows    bool     // nothing does, but clients wait for longer: that is no reason against a good practice
	tried    []string // the drills that were run for it, those first in which something is better
	better   []string // those
}

// proofKind is what a proof says.
type proofKind int

const (
	plainProof   proofKind = iota // only its detail, which may be empty
	someBetter                    // the detail is what is better
	onlySlower                    // the detail is what takes longer
	noDifference                  // the detail names the drills
	noDrill                       // no drill can show it
	notTried                      // the detail is why
	notShown                      // the detail names the drills that are not simulated
	noStart                       // it was tried, and the sets still do not start
)

// inconclusive reports whether the drills could not judge the change.
func (p *proof) inconclusive() bool {
	return p.kind == notTried || p.kind == notShown || p.kind == noStart
}

// practice is what advice is called that makes no drill end better.
const practice = "best practice"

// text words the proof. A must is never called a practice: it has its reason, whether or not a drill shows that. together means that the
// change was tried alone before, and now stands among others.
func (p *proof) text(must, together bool) string {
	text, label := p.detail, practice+": "
	if must {
		label = ""
	}
	switch {
	case p.kind == someBetter:
		text = "with this change, " + p.detail + "; other drills were not compared"
	case p.kind == onlySlower && must:
		text = "with this change, " + p.detail
	case p.kind == onlySlower:
		text = practice + ", although " + p.detail
	case p.kind == noDifference && must:
		text = "its benefit does not show in " + p.detail
	case p.kind == noDifference:
		text = label + "it makes no difference in " + p.detail
	case p.kind == noDrill && together:
		text = label + "it made no difference in the drills where it was tried alone"
	case p.kind == noDrill:
		text = label + "no drill can show it"
	case p.kind == notTried:
		text = "not tried" + p.detail
	case p.kind == notShown:
		text = "not shown: how " + p.detail + " is not simulated"
	case p.kind == noStart:
		text = "tried" + p.detail
	}
	switch {
	case p.untried == nil:
		return text
	case p.kind == someBetter:
		return text + ", such as " + words.And(p.untried) + ", which it may also affect"
	}
	return text + "; not tried in " + strings.Join(p.untried, ", ") + ", which it may also affect"
}

// prove compares the drills that a tip concerns with how they went without it.
func (b *Suite) prove(tip int, results []Result) proof {
	var c comparison
	for _, d := range b.tried(tip) {
		if pairs := b.compared(tip, d, results); len(pairs) > 0 {
			c.add(pairs[0].before.Drill, pairs...)
		}
	}
	if len(b.base.Sets) > 1 {
		c.of = strings.TrimPrefix(b.tips[tip].Object, "StatefulSet ")
	}
	is, needs, untried := c.proof(), b.tips[tip].Rule.Drill, b.untried(tip)
	is.tried = slices.Clone(c.tried)
	slices.SortStableFunc(is.tried, func(a, b string) int { return cmp.Compare(c.gain(a), c.gain(b)) })
	is.better = slices.DeleteFunc(slices.Clone(is.tried), func(drill string) bool { return c.gain(drill) > 0 })
	switch {
	case !b.tips[tip].Triable():
		is.kind, is.detail = plainProof, ""
	case len(c.tried) == 0 && b.oneOfSeveral(&b.tips[tip]):
		is.kind, is.detail = notTried, " alone: give volumes to all sets of this database together"
	case b.starts() && len(c.tried) == 0 && needs+strings.Join(b.tips[tip].Rule.Beside, "") != "" && b.adrift(&b.tips[tip]) != "":
		is.kind, is.detail = notTried, ": the results depend on "+b.adrift(&b.tips[tip])+"; fix that first"
	case b.interrupted && len(c.tried) == 0:
		is.kind, is.detail = notTried, ": the check was interrupted"
	case (!b.starts() || b.partly && b.base.Exits(b.tips[tip].Set) != "") && len(c.tried) > 0 && !is.helps && !is.harms:
		is.kind, is.detail = noStart, b.besides(tip)
	case !b.starts() && len(c.tried) == 0 && len(b.concerned(tip)) == 0:
		is.kind, is.detail = notTried, ": the sets do not start"
	case len(c.tried) == 0 && b.tips[tip].Undrilled:
		is.kind, is.detail = notShown, "start ends"
	case len(c.tried) == 0 && b.veiled(tip, results) != nil:
		veiled := b.veiled(tip, results)
		is.kind, is.detail = notShown, words.And(veiled)+" "+words.Plural(len(veiled), "ends", "end")
	case len(b.concerned(tip)) > 0 && len(c.tried) == 0:
		is.kind, is.detail = notTried, ": the YAML is only an example"
	case needs != "" && len(c.tried) == 0 && slices.ContainsFunc(b.notRun, func(n NotRun) bool { return n.Drill == needs }): // nobody could run it
	case needs != "" && len(c.tried) == 0:
		is.kind, is.detail = notTried, ": needs the drill "+needs
	case len(c.tried) == 0 && untried != nil:
		is.kind, is.detail = notTried, ": needs "+words.Plural(len(untried), "the drill ", "the drills ")+strings.Join(untried, ", ")
	default:
		is.untried = untried
	}
	return is
}

// besides says that a tip alone does not make the sets start, and which others have to be followed for that, too.
func (b *Suite) besides(tip int) string {
	var others []string
	for i := range b.tips {
		other := &b.tips[i]
		if i != tip && other.Rule.Drill == starting.ID && other.Rule != b.tips[tip].Rule && !other.Rule.Doubtful && cmp.Or(other.Severity, other.Rule.Severity) == rules.Must && !slices.Contains(others, other.Rule.ID) {
			others = append(others, other.Rule.ID)
		}
	}
	if others == nil {
		return ": the sets still do not start"
	}
	return " alone: the sets still do not start; " + words.And(others) + " must change too"
}

// veiled are the drills that a tip concerns, and that end without it or with it as is not simulated. With a tip that is only an example there were none.
func (b *Suite) veiled(tip int, results []Result) (ids []string) {
	for _, d := range b.concerned(tip) {
		if d > 0 && (b.untold(tip, d, results) || len(b.trials[b.number(trial{tip: tip, drill: d})]) > 0) {
			ids = append(ids, drills[d-1].ID)
		}
	}
	return ids
}

// about reports whether a run that hits a set, or "" for several, can show what the tip is worth.
func about(t *rules.Tip, set string) bool {
	return set == "" || set == trace.Name(t.Set.Namespace, t.Set.Name)
}

// worstFor is the worst of the results of a drill, "" for any, that can show what the tip is worth.
// Of a drill that the tip only changes beside its own it is the first, which alone is tried again.
func worstFor(t *rules.Tip, drill string, results []Result) (worst *Result) {
	for i := range results {
		is := &results[i]
		if !about(t, is.Set) || drill != "" && is.Drill != drill {
			continue
		}
		if worst == nil || everywhere(t, is.Drill) && worse(is, worst) {
			worst = is
		}
	}
	return worst
}
