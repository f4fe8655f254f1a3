package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/check/origin"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/internal/measure"
)

// Finding is one entry of a card, as the terminal, a comment and the browser show it. Its texts are sentences.
type Finding struct {
	Kind   FindingKind `json:"kind"`
	Says   string      `json:"says"`
	Drills []string    `json:"drills,omitempty"` // that end so, the worst first
	Rule   string      `json:"rule,omitempty"`   // of the advice that it gives
	Where  string      `json:"where,omitempty"`

	Milder []string `json:"milderIn,omitempty"` // the drills in which the cause of a failure does harm, but fails nothing

	Why   string   `json:"why,omitempty"`
	Cause string   `json:"cause,omitempty"`       // the field that decides it, or that none does
	Tried string   `json:"tried,omitempty"`       // how the drill ends when that is changed, as a clause
	Vain  []string `json:"triedInVain,omitempty"` // the changes that do not help

	Remedy *Remedy `json:"remedy,omitempty"` // only what was tried

	must   bool     // the card fails for its advice
	slight bool     // everybody is served meanwhile
	urgent bool     // it qualifies the verdict, so the short card has it before all that does not fail
	common bool     // its advice holds for any workload
	aside  bool     // Why is what the run shows, and may have nothing to do with the cause
	wipes  bool     // the change recreates a set whose data is not persistent
	change string   // what was tried, with fields and values
	ending string   // of the drill with that
	run    *Result  // the worst
	runs   []string // the values for Options.Runs that it suggests
}

// Remedy is what to paste, with all that has to be known first.
type Remedy struct {
	Edits   []Pasted `json:"edits,omitempty"`
	Command string   `json:"command,omitempty"`
	Heed    string   `json:"heed,omitempty"`
}

// Pasted is YAML, and where it goes.
type Pasted struct {
	Where string `json:"where"`
	YAML  string `json:"yaml"`
}

// FindingKind says where a finding stands on the card, and with which sign.
type FindingKind string

// The kinds, in the order of the card.
const (
	FailedDrill FindingKind = "failure"
	WeakSpot    FindingKind = "weakness" // a drill passes or is accepted by design, at a price
	MustChange  FindingKind = "must"
	ShouldDo    FindingKind = "should"
	Waived      FindingKind = "accepted"
	Undecided   FindingKind = "question"
)

// Findings are all that the card has to say, in its order. Advice that is only worth a thought is none.
func (c *Card) Findings() []Finding {
	simulated, told := c.consequences()
	for _, q := range c.Questions {
		told = append(told, q.about)
	}
	all := slices.Concat(simulated, c.pitfalls(told), c.luck(), c.unknowns())
	slices.SortStableFunc(all, func(a, b Finding) int { return a.rank() - b.rank() })
	return append([]Finding{}, all...)
}

// rank is the place of a finding on the card. A weak spot that its owners are likely to expect comes after the pitfalls.
func (f *Finding) rank() int {
	order := []FindingKind{FailedDrill, WeakSpot, MustChange, ShouldDo, Waived, Undecided}
	if f.Kind == WeakSpot && f.slight {
		return 2*slices.Index(order, ShouldDo) + 1
	}
	return 2 * slices.Index(order, f.Kind)
}

// consequences are the findings of the simulation: one for the symptoms that have one cause. told is the advice that they give.
func (c *Card) consequences() (all []Finding, told []*Advice) {
	var groups [][]*symptom
	likely := c.likely()
	for i := range c.gist.symptoms {
		s := &c.gist.symptoms[i]
		at := slices.IndexFunc(groups, func(g []*symptom) bool {
			return g[0].waived == s.waived && (s.joins(g) || likely[s] != nil && likely[s] == likely[g[0]])
		})
		if at < 0 {
			at, groups = len(groups), append(groups, nil)
		}
		groups[at] = append(groups[at], s)
	}
	for _, group := range groups {
		s := group[0]
		f := Finding{Kind: WeakSpot, Says: s.consequence(), Why: s.why(), slight: s.slight(), run: &s.Result, runs: s.Cause.Runs}
		if s.Odds != nil && !s.Survived() { // the odds are those of the verdict, not of a long outage
			f.Says += " " + sentence(s.Odds.clause().String())
		}
		f.urgent = s.lost() && s.Accepted != "" && !s.waived
		var named []*symptom
		for _, like := range group {
			if like.fails() == s.fails() {
				f.Drills, named = withNew(f.Drills, like.Drill), append(named, like)
			} else if !slices.Contains(f.Drills, like.Drill) {
				f.Milder = withNew(f.Milder, like.Drill)
			}
		}
		f.Vain = triedInVain(group)
		switch {
		case s.waived:
			f.Kind, f.Why = Waived, sentence("accepted: "+s.Accepted)
			all = append(all, f)
			continue
		case s.fails():
			f.Kind = FailedDrill
		}
		if a := c.blame(&f, s, likely[s]); a != nil {
			f.Rule, f.Where, f.must, f.slight, told = a.Rule, a.spot(), a.open(), false, append(told, a)
			told = append(told, c.joinFellows(&f, s)...)
			if s.Drill == starting.ID && f.Cause != "" && s.Cause.Why != "" && strings.HasPrefix(a.What, s.Cause.Why) {
				f.aside = true // both come from the same rule
			}
		}
		switch {
		case s.losses != nil:
			f.Remedy, f.ending = nil, "the database "+s.losses.lost()+". "+caution(s.needs)
		case s.cause != nil:
			f.ending = resultWithFix(named)
		}
		if f.Remedy == nil {
			f = f.withoutRemedy()
		} else {
			f.Tried = "tried: " + f.ending
		}
		if f.unmended() && len(s.Stuck) > 0 {
			f.Remedy = s.Stuck[0].remedy()
		}
		all = append(all, f)
	}
	return all, told
}

// triedInVain names the changes that have helped against none of some symptoms.
func triedInVain(group []*symptom) (titles []string) {
	helped := map[string]bool{}
	for _, s := range group {
		for _, e := range s.eased {
			helped[e.title] = true
		}
	}
	for _, s := range group {
		for _, title := range s.vain {
			if !helped[title] {
				titles = withNew(titles, title)
			}
		}
	}
	return titles
}

// joinFellows adds to a finding the other sets in which its cause was changed, and returns their advice.
func (c *Card) joinFellows(f *Finding, s *symptom) (told []*Advice) {
	for i := range c.Advice {
		a := &c.Advice[i]
		if !slices.Contains(s.fellows, a.tip) {
			continue
		}
		told, f.Cause = append(told, a), f.Cause+" Change "+a.Object+" together with "+s.cause.Object+"."
		if r := a.remedy(); r == nil {
			f.Remedy = nil // half of it was not tried
		} else if f.Remedy != nil && !slices.Equal(r.Edits, f.Remedy.Edits) {
			f.Remedy.Edits = append(f.Remedy.Edits, r.Edits...)
		}
	}
	return told
}

// withoutRemedy is a finding that names the change in a clause, in place of showing its YAML.
func (f Finding) withoutRemedy() Finding {
	if f.Remedy, f.Tried = nil, ""; f.ending != "" {
		f.Tried = "with " + f.change + ", " + f.ending
		if f.wipes {
			f.Tried += ". That means recreating a set whose data is not persistent: save the data first"
		}
	}
	return f
}

// unmended reports whether a drill fails and nothing in the manifests is to blame. Its remedy is then a command.
func (f *Finding) unmended() bool { return f.Kind == FailedDrill && f.Rule == "" && f.Tried == "" }

// slight reports whether a symptom is what its owners are likely to expect.
func (s *symptom) slight() bool {
	return s.harm == measure.NeedsPerson || s.lost() && !s.emptied() && s.Accepted != ""
}

// joins reports whether a symptom belongs to the finding of some others. All that the finding says has to hold for it:
// either the same change has the same result, or no change helps and the runs show the same reason.
func (s *symptom) joins(group []*symptom) bool {
	head := group[0]
	if s.cause == nil || head.cause == nil {
		return s.cause == head.cause && s.refuted == head.refuted && (s.likeness() == head.likeness() || head.readsLike(s))
	}
	sameResult := s.after.endsLike(head.after) && (s.after.Verdict != Lost || s.lost() == head.lost())
	if s.fails() == head.fails() && !sameResult {
		return false
	}
	// The same advice for another StatefulSet is another change, so it may add no drill.
	isNamed := slices.ContainsFunc(group, func(other *symptom) bool { return other.Drill == s.Drill })
	sameAdvice := s.cause.Rule == head.cause.Rule && !s.cause.Rule.Various
	together := slices.Contains(head.fellows, s.cause)
	return s.varied == head.varied && (head.mendedBy(s.cause) || together || sameAdvice && isNamed)
}

// endsLike reports whether one sentence can say how two runs end.
func (r *Result) endsLike(other *Result) bool {
	return r.Survived() && other.Survived() || r.Verdict == other.Verdict && r.emptied() == other.emptied()
}

// readsLike reports whether two symptoms without a cause would be told in the same words, but for their drills.
func (s *symptom) readsLike(other *symptom) bool {
	alike := s.cause == nil && s.gravity() == other.gravity() && !s.alone() && !other.alone()
	return alike && s.why() == other.why() && s.effect() == other.effect()
}

// blame gives a finding its cause, and returns the advice that goes with that; nil if there is none.
func (c *Card) blame(f *Finding, s *symptom, likely *Advice) *Advice {
	if s.cause != nil {
		at := slices.IndexFunc(c.Advice, func(a Advice) bool { return s.mendedBy(a.tip) })
		f.Cause, f.Vain, f.change, f.aside = "Cause: "+s.cause.What+".", nil, s.cause.Changes(), !s.foreseen()
		f.wipes = s.wipes
		if at >= 0 {
			f.Remedy = c.Advice[at].remedy()
			return &c.Advice[at]
		}
		f.Where = shortPlace(origin.Of(c.files, s.cause.In.At(s.cause.Path)))
		if s.varied != nil {
			f.Cause = joined(" ", f.Cause, s.varied.Risk)
		}
		if at = slices.IndexFunc(c.Advice, func(a Advice) bool { return a.accountsFor(s) }); at >= 0 && s.cause.Supposes != "" { // it names the setting
			f.Cause = "Cause: " + c.Advice[at].What + "."
			return &c.Advice[at]
		}
		return nil
	}
	switch one := slices.IndexFunc(c.Advice, func(a Advice) bool { return a.Rule == "one-replica" && a.Accepted == "" && a.tip.Set == s.set }); {
	case s.alone() && one >= 0: // the finding says what this advice does
		return &c.Advice[one]
	case likely != nil:
		f.Cause = "Likely cause (not tried): " + likely.What + "."
		return likely
	case s.alone(): // the finding is its own cause
	case !s.searched || s.unproven:
		f.Cause = "The search for its cause did not finish."
	case s.chosen():
		f.Cause = "The updateStrategy asks for that."
	case s.seldom:
		f.Cause = "No field helps for sure: it does not happen with every seed."
	case s.Cause.LocalDisks:
		f.Cause = "No field helps: it takes network storage, or someone who gives the pods new volumes."
	case s.Drill == "node-lost" && s.fails() && c.unled != "":
		f.Cause = sentence(c.unled)
	case s.eased != nil:
		best := slices.MinFunc(s.eased, func(a, b easing) int {
			return measure.Compare(a.after.outcome(), b.after.outcome())
		})
		seconds, _ := best.after.down()
		f.Cause = fmt.Sprintf("With %s, the outage was %s in one trial. sim advises a change only if "+
			"the gain is large on every seed and no other drill gets worse.",
			best.tip.Changes(), inWords(seconds))
	case f.Vain != nil:
		f.Cause = "Cause not found: sim tried " + words.Count(len(f.Vain), "change") + "."
	default:
		f.Cause = "Cause not found: sim had no field to try."
	}
	return nil
}

// foreseen reports whether what a run shows belongs to the cause that was found. What is stuck at the end does: the change frees it.
// An outage or a loss may have several reasons, and the run names one.
func (s *symptom) foreseen() bool {
	switch rule := s.cause.Rule; {
	case s.lost():
		return rule.Loses
	case s.harm == measure.Interrupts:
		return rule.Drill == s.Drill && !rule.Rescues || slices.Contains(s.cause.Explains, s.Drill) // one that rescues foresees a failure
	}
	return true
}

// likely returns the advice that accounts for each symptom whose cause no trial has found, or for another that ends in the same way.
func (c *Card) likely() map[*symptom]*Advice {
	all := map[*symptom]*Advice{}
	for i := range c.gist.symptoms {
		s := &c.gist.symptoms[i]
		at := slices.IndexFunc(c.Advice, func(a Advice) bool {
			return slices.ContainsFunc(c.gist.symptoms, func(like symptom) bool {
				return like.cause == nil && s.resembles(&like) && a.accountsFor(&like)
			})
		})
		if s.cause == nil && at >= 0 {
			all[s] = &c.Advice[at]
		}
	}
	return all
}

// resembles reports whether two symptoms are alike, or leave a server stuck for the same reason of its own.
func (s *symptom) resembles(other *symptom) bool {
	return s.likeness() == other.likeness() || s.set == other.set && slices.ContainsFunc(s.Stuck, func(one Stuck) bool {
		return !one.byKubernetes() && strings.HasPrefix(one.Object, "Pod ") && slices.ContainsFunc(other.Stuck, func(is Stuck) bool { return wayOf("", is.Rule) == wayOf("", one.Rule) })
	})
}

// accountsFor reports whether a rule says why a drill ends badly, although no trial has shown that.
func (a *Advice) accountsFor(s *symptom) bool {
	if a.tip == nil || a.Accepted != "" {
		return false
	}
	if s.Drill == starting.ID {
		return a.open() && a.explains(s.Drill)
	}
	untried := !a.tip.Triable() && a.tip.Rule.Drill == s.Drill && (s.harm >= measure.StaysDown || a.open())
	return about(a.tip.Set, s.Set) && (a.explains(s.Drill) || s.awaits(*a.tip) || untried && a.tip.Set == s.set)
}

// situations say what each drill does, to begin a sentence.
var situations = map[string]string{
	"kill": "When a process is killed", "delete": "When a pod is deleted", "hang": "When a process hangs for 3 min",
	"slow-start": "When a restart takes 2 min", "node-power": "When a node is off for 2 min", "node-lost": "When a node dies",
	"out-of-service": "When a dead node is taken out of service", "two-nodes": "When two nodes are off for 2 min",
	"zone-outage": "When a zone is off for 3 min", "drain": "When a node is drained", "node-upgrade": "When the nodes are replaced in turn",
	"update": "In a rolling update", "restart": "In a rolling restart", "bad-update": "When a bad image is rolled out and back",
	"scale": "When the set is scaled down and up", "node-cut": "When a node loses the control plane for 2 min",
	"zone-cut": "When a zone is cut off for 2 min", "all-killed": "After all processes were killed", "all-deleted": "After all pods were deleted",
	"blackout": "After a power cut of 2 min", "shutdown": "In a clean shutdown of all nodes", "disk-full": "When a disk is full for 2 min",
	"dns": "When DNS fails for 2 min", "control-plane": "When the API server is down for 2 min", restoring: "When lost volumes are restored",
}

// pitfalls are the findings of the rules that no finding of the simulation has told: each rule once, wherever it applies.
func (c *Card) pitfalls(told []*Advice) (all []Finding) {
	var first []*Advice
	var others []int
	for i := range c.Advice {
		a := &c.Advice[i]
		if a.Severity == rules.Could || slices.Contains(told, a) {
			continue
		}
		at := slices.IndexFunc(first, func(like *Advice) bool {
			various := a.Rule == rules.Refused || a.tip != nil && a.tip.Rule.Various
			return like.Rule == a.Rule && like.Severity == a.Severity && like.Accepted == a.Accepted && (!various || like.What == a.What)
		})
		if at < 0 {
			first, others = append(first, a), append(others, 0)
		} else {
			others[at]++
		}
	}
	for i, a := range first {
		f := Finding{Kind: ShouldDo, Says: a.Object + ": " + a.What + ".", Rule: a.Rule, Where: a.spot(), Why: a.brief(), must: a.open()}
		if a.tip != nil && len(c.sets) == 1 && a.tip.In.Object == a.tip.Set.Manifest.Object { // the first line has named it
			f.Says = cmp.Or(asSentence(a.What, rules.MainContainer(a.tip.Set).Name), f.Says)
		}
		if a.proof.kind == destructive {
			f.Why = joined(" ", f.Why, sentence(a.Proof))
		}
		f.common = a.tip != nil && a.tip.Common
		if others[i] > 0 {
			f.Where += fmt.Sprintf(" and %d more", others[i])
		}
		switch {
		case a.Accepted != "":
			f.Kind, f.Why = Waived, sentence("accepted: "+a.Accepted)
		case a.open():
			f.Kind = MustChange
			fallthrough
		default:
			f.Remedy, f.slight = a.remedy(), a.later
		}
		all = append(all, f)
	}
	return all
}

// luck names the first drill that was passed only by where the scheduler happened to put the pods, or by a race.
func (c *Card) luck() []Finding {
	for _, r := range c.rows() {
		at := slices.IndexFunc(r.runs, (*Result).showsLuck)
		if at >= 0 && r.worst.Survived() && (c.survived || r.worst.harm() == measure.NoHarm) {
			return []Finding{{Kind: ShouldDo, Says: sentence(r.runs[at].Chances[0].String()), Drills: []string{r.drill.ID}, urgent: c.survived}}
		}
	}
	return nil
}

// asSentence makes a clause stand alone; "" if it begins with a word that may be a setting or a program, and must keep its lower case.
func asSentence(clause, name string) string {
	switch word, _, _ := strings.Cut(clause, " "); {
	case slices.Contains([]string{"a", "an", "the", "no", "nothing", "neither", "each", "its", "container"}, word):
		return capital(clause) + "."
	case word == name || word == capital(word):
		return clause + "."
	}
	return ""
}

// brief is why advice matters: all of that if it fits into two lines, and otherwise its first sentence.
func (a *Advice) brief() string {
	if a.tip == nil {
		return a.Why
	}
	why := cmp.Or(a.tip.Why, a.tip.Rule.Why)
	if len(words.Lines("  ", why, screenColumns)) <= 2 {
		return why
	}
	return strings.TrimSuffix(firstParts(why, ". ", 1), ".") + "."
}

// spot is where advice applies, in few words.
func (a *Advice) spot() string {
	if a.Edit != nil && a.Edit.YAML != "" {
		return cmp.Or(a.Edit.File, "your values")
	}
	return shortPlace(a.place)
}

func shortPlace(p origin.Place) string {
	return cmp.Or(p.Template, fmt.Sprintf("%s:%d", p.Pos.File, p.Pos.Line))
}

// remedy is what to write for a piece of advice; nil unless that was tried as it stands, in a drill, or by rendering or reading again.
func (a *Advice) remedy() *Remedy {
	rendered := a.Edit != nil && a.Edit.YAML != ""
	if a.tip == nil || a.YAML == "" || a.later || a.tip.Blank != "" || a.tip.Unknown != "" && !rendered || len(a.tried) == 0 && !rendered && !a.tip.Reread {
		return nil
	}
	if a.proof.kind == destructive {
		return nil
	}
	r := &Remedy{}
	heed := []string{a.tip.Heed(), a.heed, a.untried, a.tip.Then()}
	switch {
	case rendered:
		r.Edits = []Pasted{{a.spot(), strings.TrimSpace(a.Edit.YAML)}}
		if a.tip.Unknown != "" {
			heed = append(heed, "Only you know "+a.tip.Unknown+".")
		}
	case a.Edit != nil:
		heed = append(heed, sentence(a.Edit.Lacks))
		fallthrough
	default:
		for _, part := range a.Parts() {
			where := shortPlace(part.place)
			if rules.IsObject(strings.TrimPrefix(part.YAML, separator)) {
				where += ", " + part.Place
			}
			r.Edits = append(r.Edits, Pasted{where, part.YAML})
		}
	}
	switch {
	case a.saving != "" || a.fleeting || a.wipes:
		heed = append(heed, "A running set loses its data by this: read the full card first.")
	case a.Anew != "":
		heed = append(heed, "An existing object cannot be changed in place: the full card says how.")
	}
	r.Heed = joined(" ", heed...)
	return r
}

// remedy is the first way out that was tried; nil if there is none.
func (s *Stuck) remedy() *Remedy {
	if len(s.Cures) > 0 && s.Cures[0].Runbook != nil && !s.Cures[0].Untried {
		return &Remedy{Heed: "To recover, " + s.Cures[0].what() + ": the full card has the steps (" + s.Cures[0].Runbook.Basis() + ")."}
	}
	if len(s.Cures) == 0 || s.Cures[0].unproven() || s.Cures[0].comment() == "" {
		return nil
	}
	return &Remedy{Command: s.Cures[0].what(), Heed: "To recover (" + s.Cures[0].comment() + "):"}
}

// unknowns are the questions, and what else keeps the card from knowing.
func (c *Card) unknowns() (all []Finding) {
	asked := map[string]bool{}
	for _, q := range c.Questions {
		f := Finding{Kind: Undecided, Says: q.Asks, Drills: q.Drills, Why: sentence(q.Why), urgent: q.Drills != nil}
		if len(q.Outcomes) > 0 {
			f.Why = ""
		}
		if a := q.about; a != nil {
			f.Why, f.Rule, f.Where, f.Remedy, f.urgent = "It may not: "+a.What+". "+a.brief(), a.Rule, a.spot(), a.remedy(), true
		}
		for _, o := range q.Outcomes {
			f.Why = joined(" ", f.Why, sentence(o.If+": "+o.Then))
		}
		if q.Annotation != "" {
			q.Annotation = "the annotation " + q.Annotation
		}
		if how := joined(" or ", q.Flag, q.Annotation); how != "" {
			f.Why = joined(" ", f.Why, "Answer with "+how+".")
		}
		for _, drill := range q.Drills {
			asked[drill] = true
		}
		all = append(all, f)
	}
	unsimulated := Finding{Kind: Undecided, slight: true}
	for _, r := range c.rows() {
		if r.worst.Verdict == NotSimulated && !asked[r.drill.ID] {
			if unsimulated.Drills = append(unsimulated.Drills, r.drill.ID); unsimulated.run == nil {
				unsimulated.run, unsimulated.Why = r.worst, "In "+r.drill.ID+": "+(&symptom{Result: *r.worst, harm: measure.LosesData}).mechanism()+"."
			}
		}
	}
	switch n := len(unsimulated.Drills); {
	case n > 0 && unsimulated.run.noModel() != "":
		all = append(all, Finding{Kind: Undecided, Says: "No model of sim fits this setup (" + unsimulated.run.noModel() +
			"): it judges pods and volumes, but not failovers and writes."})
	case n > 0:
		unsimulated.Says = fmt.Sprintf("sim cannot tell how %s %s.", words.Count(n, "drill"), words.Plural(n, "ends", "end"))
		all = append(all, unsimulated)
	}
	return all
}
