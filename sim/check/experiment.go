package check

import (
	"cmp"
	"slices"

	"statefulsim/sim/check/rules"
)

// lab finds out by experiment what changes do. It is made anew from the trials so far, and goes as far as these allow: what it misses on the
// way is the next round of work. So the order of the answers does not matter, and no run is made that an earlier one has made needless.
type lab struct {
	*Suite
	results []Result // of all runs, after that of the start
	missed  []int    // the numbers of the trials that it waits for

	tried    map[int]*dossier // by the numbers of the changes
	symptoms []symptom        // the worst first
}

// dossier is what the trials of one change have shown.
type dossier struct {
	pairs   map[int][]pair // by drill: the runs without it and with it, one pair for each seed that was tried
	veiled  []int          // the drills that end without it or with it as is not simulated
	asked   bool           // some run was wanted with it
	held    bool           // it has made some drill better on all seeds
	pending bool           // that is still being tried
}

// experiment makes a lab of the results of all runs, after that of the start.
func (b *Suite) experiment(results []Result) *lab {
	l := &lab{Suite: b, results: results, tried: map[int]*dossier{}}
	for tip := range b.tips {
		l.weigh(tip)
	}
	l.symptoms = l.observe()
	if l.missed == nil {
		l.explainAll()
	}
	return l
}

func (l *lab) of(tip int) *dossier {
	if l.tried[tip] == nil {
		l.tried[tip] = &dossier{pairs: map[int][]pair{}}
	}
	return l.tried[tip]
}

// own are the runs of a drill that can hit a set, as the manifests are. worst is the place of the worst among them.
func (l *lab) own(s *rules.Set, drill int) (runs []*Result, worst int) {
	if drill == 0 {
		return []*Result{&l.baseline}, 0
	}
	w := l.worldOf(s)
	for i := range l.runs {
		if r, is := &l.runs[i], l.results[i+1].ofPods(); r.in == w && is.Drill == drills[drill-1].ID && about(s, r.set) {
			if runs = append(runs, is); worse(is, runs[worst]) {
				worst = len(runs) - 1
			}
		}
	}
	return runs, worst
}

// worstOf returns the worst of some runs of a trial's drill; nil if none has a result. It asks for those that are not made yet.
func (l *lab) worstOf(t trial, nths ...int) (worst *Result, known bool) {
	known = true
	for _, t.nth = range nths {
		found, made := l.trials[l.number(t)]
		switch {
		case !made:
			l.missed, known = append(l.missed, l.number(t)), false
		case len(found) > 0 && (worst == nil || worse(found[0].ofPods(), worst)):
			worst = found[0].ofPods()
		}
	}
	return worst, known
}

// weigh tries the advice of a rule. What is given in any case is tried for harm. The rest is tried only where it has something to mend.
func (l *lab) weigh(tip int) {
	t, concerned := &l.tips[tip], l.concerned(tip)
	given := t.Rule.Practice && !t.MustHelp && !t.Slight && cmp.Or(t.Severity, t.Rule.Severity) != rules.Could
	for _, drill := range concerned {
		runs, worst := l.own(t.Set, drill)
		if given || t.OfResource || l.focus != nil || len(runs) > 0 && improvable(runs[worst]) {
			l.examine(tip, drill, false)
		}
	}
	if l.of(tip).held {
		l.harmless(tip)
	}
}

// glance repeats the worst run of a drill with a change.
func (l *lab) glance(tip, drill int) (is pair, known bool) {
	runs, worst := l.own(l.tip(tip).Set, drill)
	if len(runs) == 0 || slices.Contains(l.unproven, tip) {
		return pair{}, true
	}
	l.of(tip).asked = true
	if is.before = runs[worst]; is.before.Verdict != NotSimulated {
		if is.after, known = l.worstOf(trial{tip: tip, drill: drill}, worst); !known || is.after == nil {
			return pair{}, known
		}
	}
	if !is.before.telling() || !is.after.telling() { // neither says what the change is worth
		if e := l.of(tip); !slices.Contains(e.veiled, drill) {
			e.veiled = append(e.veiled, drill)
		}
		return pair{}, true
	}
	return is, true
}

// examine finds out what a change does to a drill. The first drill that it makes better is repeated on all seeds, and so is any if thorough.
func (l *lab) examine(tip, drill int, thorough bool) (better, known bool) {
	is, known := l.glance(tip, drill)
	if is.after == nil {
		return false, known
	}
	e, pairs := l.of(tip), []pair{is}
	switch differs := is.differ(); {
	case differs < same:
		pairs, known = l.unlucky(tip, drill, is)
	case differs > same && e.pending:
		return false, false
	case differs > same:
		thorough = thorough || !e.held
		pairs, known = l.confirm(tip, drill, is, thorough)
		e.pending = !known && !e.held
	}
	if !known {
		return false, false
	}
	e.pairs[drill], better = pairs, worst(pairs).differ() > same
	e.held = e.held || better
	return better, true
}

// confirm repeats a drill whose worst run is better with a change, and stops at the first seed that refutes it. If all its runs were as bad, one
// stands for all. Otherwise all count: with the change, or with another seed, the primary may be another pod.
func (l *lab) confirm(tip, drill int, is pair, thorough bool) (pairs []pair, known bool) {
	t := l.tip(tip)
	runs, worstRun := l.own(t.Set, drill)
	alike := !slices.ContainsFunc(runs, func(r *Result) bool { return pair{is.before, r}.differ() > same })
	all := len(runs)
	if drill > 0 && t.Path == "spec.replicas" {
		all, alike = max(all, mostMembers), false
	}
	for seed := 0; seed == 0 || thorough && seed < agreeing; seed++ {
		var nths []int
		for nth := range all {
			if nth == (worstRun+seed)%all || !alike && (thorough || is.before.fails()) {
				nths = append(nths, nth)
			}
		}
		after, known := l.worstOf(trial{tip: tip, drill: drill, seed: seed}, nths...)
		if !known {
			return nil, false
		}
		if after != nil && after.telling() {
			pairs = append(pairs, pair{is.before, after})
		}
		if len(pairs) == 0 || worst(pairs).differ() <= same {
			return append(pairs, pair{is.before, is.before}), true
		}
	}
	return pairs, true
}

// unlucky looks for a seed with which a drill ends as badly without a change as it did with it: then the change is not to blame.
func (l *lab) unlucky(tip, drill int, is pair) (pairs []pair, known bool) {
	for seed := 1; seed < agreeing; seed++ {
		like, known := l.recurs(l.tip(tip).Set, drill, seed, is.after)
		if like != nil || !known {
			return []pair{is, {like, is.after}}, known
		}
	}
	return []pair{is}, true
}

// recurs returns a run of a drill with another seed and no change that is no better than one; nil if there is none.
func (l *lab) recurs(s *rules.Set, drill, seed int, bad *Result) (like *Result, known bool) {
	runs, worst := l.own(s, drill)
	for i := range runs {
		is, known := l.worstOf(trial{tip: l.firstVariation(s), drill: drill, seed: seed, before: true}, (worst+i)%len(runs))
		if !known || is != nil && is.telling() && (pair{bad, is}).differ() <= same {
			return is, known
		}
	}
	return nil, true
}

// firstVariation is the number of the first variation of a set. The trials without a change go by it, so that all changes share them.
func (b *Suite) firstVariation(s *rules.Set) int {
	at := slices.IndexFunc(b.base.Sets, func(is rules.Set) bool { return is.StatefulSet == s.StatefulSet })
	return len(b.tips) + at*len(rules.Variations)
}

// harmless tries a change that helps in the other drills that it may affect.
func (l *lab) harmless(tip int) (harmless, known bool) {
	known = true
	for _, drill := range l.concerned(tip) {
		if l.of(tip).pairs[drill] == nil {
			_, made := l.examine(tip, drill, false)
			known = known && made
		}
	}
	return l.compare(tip).proof().helps, known
}

// compare gathers the drills in which a change was tried.
func (l *lab) compare(tip int) *comparison {
	var c comparison
	for drill := range len(drills) + 1 {
		if pairs := l.of(tip).pairs[drill]; pairs != nil {
			c.add(pairs[0].before.Drill, pairs...)
		}
	}
	return &c
}
