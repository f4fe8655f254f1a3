package check

import (
	"cmp"
	"maps"
	"slices"

	"statefulsim/sim/check/rules"
)

// attempt is a change that was tried against some symptoms.
type attempt struct {
	likeness
	tip int
}

// explainAll looks for the cause of each symptom. Those of one world take turns, the worst first: its cause may be that of the others, too.
func (l *lab) explainAll() {
	vain, waiting := map[attempt]bool{}, map[*Suite]bool{}
	for i := range l.symptoms {
		s := &l.symptoms[i]
		if w := l.worldOf(s.set); !waiting[w] {
			s.searched = l.explain(s, vain)
			waiting[w] = !s.searched
		}
	}
}

// explain tries changes against a symptom, the likeliest first, until one makes it go away. It returns false while it waits for trials.
func (l *lab) explain(s *symptom, vain map[attempt]bool) bool {
	drill, like := drillNumber(s.Drill), s.likeness()
	for _, suspects := range l.suspects(s) {
		var hopeful []int
		gains, known := map[int]difference{}, true
		for _, tip := range suspects {
			if e := l.of(tip); vain[attempt{like, tip}] && e.pairs[drill] == nil && !(e.held && s.fails()) {
				s.vain = append(s.vain, l.title(tip))
				continue
			}
			s.unproven = s.unproven || slices.Contains(l.unproven, tip)
			is, made := l.glance(tip, drill)
			switch known = known && made; {
			case is.after == nil:
			case is.mends() && (harmOf(is.after) != stalls || l.of(tip).held && l.tip(tip).Rule.Drill == s.Drill): // a broken invariant ends a run early
				hopeful, gains[tip] = append(hopeful, tip), is.differ()
			default:
				s.vain, vain[attempt{like, tip}] = append(s.vain, l.title(tip)), true
			}
		}
		if !known {
			return false
		}
		slices.SortStableFunc(hopeful, func(a, b int) int { return cmp.Compare(gains[b], gains[a]) })
		for _, tip := range hopeful {
			if is, known := l.causes(tip, s); is || !known {
				return known
			}
			if !s.seldom {
				s.vain, vain[attempt{like, tip}] = append(s.vain, l.title(tip)), true
			}
		}
	}
	return true
}

// causes reports whether a change that looks hopeful mends a symptom on all seeds, and notes it there. A fix also has to make nothing worse.
func (l *lab) causes(tip int, s *symptom) (is, known bool) {
	t, v, drill := l.tip(tip), l.variation(tip), drillNumber(s.Drill)
	heads := !slices.ContainsFunc(l.symptoms, func(other symptom) bool { return other.mendedBy(t) })
	// Among many changes that no rule expects to help, one wins a race. So the symptom has to recur, unless a rule of Kubernetes makes it.
	racy := heads && drill > 0 && !l.of(tip).held && !slices.ContainsFunc(s.Stuck, func(is Stuck) bool { return is.byKubernetes() })
	for seed := 1; racy && seed < agreeing; seed++ {
		like, known := l.recurs(t.Set, drill, seed, &s.Result)
		if like == nil {
			s.seldom = known
			return false, known
		}
	}
	is, known = l.examine(tip, drill, heads)
	if is = is && worst(l.of(tip).pairs[drill]).mends(); is && (v == nil || l.safe(tip)) {
		is, known = l.harmless(tip)
	}
	if is && known {
		s.cause, s.varied, s.after = t, v, worst(l.of(tip).pairs[drill]).after
		s.fellows, s.wipes = l.fellows(t), l.wipes(t)
	}
	return is && known, known
}

// mends reports whether a change may be called the cause: the harm's own measure has to go away or clearly shrink. Half of the missing
// writes have to be there; an outage has to end, or to lose a quarter and to read as shorter.
func (p pair) mends() bool {
	was, _ := p.before.down()
	is, _ := p.after.down()
	switch harm := harmOf(p.before); {
	case p.differ() <= same:
		return false
	case harm == losesData:
		return !p.after.emptied()
	case harm == losesWrites:
		return p.after.Survived() || p.after.Lost <= p.before.Lost/2
	case harm == staysDown:
		return !p.after.unserved()
	case harm == longOutage || p.differ() == shortened:
		return is <= 0.75*was && inWords(is) != inWords(was)
	}
	return true
}

// mendedBy reports whether a change was found to be the cause.
func (s *symptom) mendedBy(t *rules.Tip) bool {
	return s.cause != nil && t != nil && s.cause.Set == t.Set && s.cause.Rule == t.Rule && s.cause.Path == t.Path && s.cause.What == t.What
}

// awaits reports whether a symptom comes of data that is not kept, by advice that cannot be followed yet. No other field can help then.
func (s *symptom) awaits(t rules.Tip) bool {
	ofData := s.lost() || s.harm == staysDown && !slices.ContainsFunc(s.Stuck, func(is Stuck) bool { return is.byKubernetes() })
	return ofData && t.Set == s.set && t.Empties && !t.Triable() && t.Then() != ""
}

// safe reports whether a variation may be offered as a fix.
func (l *lab) safe(tip int) bool { return l.variation(tip).Risk == "" }

// suspects are the changes that may mend a symptom: those that have mended something, then other advice of the rules, then safe variations,
// and last those that can only show the cause.
func (l *lab) suspects(s *symptom) (tiers [4][]int) {
	w, signs := l.worldOf(s.set), s.signs()
	near := func(set *rules.Set) bool { return set.Replicas > 0 && about(set, s.Set) && l.worldOf(set) == w }
	searches := l.focus == nil && !s.waived && !s.chosen() && !slices.ContainsFunc(l.tips, s.awaits)
	for tip := range l.tips {
		t := &l.tips[tip]
		switch held := l.of(tip).held; {
		case !near(t.Set) || !l.triable(t) || held && !l.compare(tip).proof().helps:
		case held:
			tiers[0] = append(tiers[0], tip)
		case l.of(tip).pairs[drillNumber(s.Drill)] != nil || searches && l.adrift(t) == "" && t.Bears(signs):
			tiers[1] = append(tiers[1], tip)
		}
	}
	for i := 0; searches && i < len(l.base.Sets); i++ {
		set := &l.base.Sets[i]
		if !near(set) || s.Drill == starting.ID && set != s.set {
			continue
		}
		for j := range rules.Variations {
			tip, v := l.firstVariation(set)+j, &rules.Variations[j]
			mended := l.tried[tip] != nil && l.tried[tip].held
			if !v.Bears(signs) && !(mended && l.safe(tip)) || l.tip(tip) == nil || l.adrift(l.tip(tip)) != "" {
				continue
			}
			tier := 2
			switch {
			case !l.safe(tip):
				tier = 3
			case mended && l.compare(tip).proof().helps:
				tier = 0
			}
			tiers[tier] = append(tiers[tier], tip)
		}
	}
	return tiers
}

// title names a change in a list.
func (l *lab) title(tip int) string {
	if v := l.variation(tip); v != nil {
		return v.Change
	}
	return "the advice " + l.tips[tip].Rule.ID
}

// offered are the numbers of the changes that may become advice: that of the rules, and the safe variations that are the cause of something.
func (l *lab) offered() (all []int) {
	for tip := range l.tips {
		all = append(all, tip)
	}
	for _, tip := range slices.Sorted(maps.Keys(l.tried)) {
		if tip >= len(l.tips) && l.safe(tip) && slices.ContainsFunc(l.symptoms, func(s symptom) bool { return s.mendedBy(l.tip(tip)) }) {
			all = append(all, tip)
		}
	}
	return all
}
