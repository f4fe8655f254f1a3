package check

import (
	"io"
	"io/fs"
	"slices"

	"statefulsim/sim/check/rules"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/view/jsonout"
)

// Card is what the drills came to.
type Card struct {
	Seed    uint64   `json:"seed"`
	Assumed []string `json:"assumed"`     // what the manifests do not say
	Beyond  []string `json:"notLookedAt"` // what nobody should take for granted because it is not on the card
	Missing []string `json:"missing"`     // the kinds that a database usually comes with, and of which the files have no object
	Results []Result `json:"results"`     // of each run
	Advice  []Advice `json:"advice"`      // what to change
	NotRun  []NotRun `json:"notRun"`      // drills that were wanted, and hit nothing
	Copies  []Copy   `json:"copies"`      // what brings data back if volumes are lost
	Passed  bool     `json:"passed"`      // all was survived and nothing must be changed, but for what is accepted
	Verdict string   `json:"verdict"`     // in one sentence

	Scope string `json:"scope,omitempty"` // what the verdict begins with if the manifests are a dump of a running cluster

	Questions []Question `json:"questions"` // each keeps the card from a PASS

	All []Finding `json:"findings"` // only in JSON: see Findings

	Inventory inventory.List   `json:"-"`                   // what the drills cover
	Covered   []inventory.Line `json:"inventory,omitempty"` // only in JSON: see Inventory

	Interrupted bool `json:"interrupted,omitempty"` // only some of the runs were made

	Bugs defect.List `json:"bugs,omitempty"` // the items that have no result

	Alerts *Alerts `json:"alerts,omitempty"` // if there are alerting rules

	Fix *Fix `json:"fix,omitempty"` // if one was looked for

	Detailed bool `json:"-"` // the text tells everything

	mark, summary string // the parts of Verdict: PASS, OPEN or FAIL, and the sentence

	guesses map[string][]string // as in baseScenario
	gist    gist                // of the experiments
	idle    bool                // no set has any pods
	partly  bool                // the drills ran, although some StatefulSet fails its start

	unled string // why no other pod becomes the primary of a set, and what it takes; "" is nothing that is known

	sets  []rules.Set // that the drills hit
	files fs.FS       // of the manifests

	needsContext bool // its commands leave it to the reader to name the cluster

	chosen  bool // only some drills were wanted: the text tells all of them
	several bool // there are several databases

	planned  int  // runs, if it was interrupted
	survived bool // it has passed, whoever was told
}

// Card makes the card of the results, which are those of all runs in their order.
func (b *Suite) Card(results []Result) *Card {
	defer b.base.Remember()()
	all := append([]Result{b.begun()}, results...)
	for i := range all {
		b.base.forReader(&all[i])
	}
	advice, gist := b.advice(all)
	b.reconcile(advice)
	advice = append(b.base.refusalsForCard(), advice...)
	for i := range advice {
		advice[i].locate(b.base.fsys)
	}
	c := &Card{Seed: b.seed, Assumed: b.base.assumed, Results: all, Advice: advice, NotRun: b.notRun, Copies: b.base.copies(),
		needsContext: slices.ContainsFunc(b.base.Sets, func(set rules.Set) bool { return set.Manifest.Dumped }),
		partly:       b.partly, idle: b.base.idle() != "", chosen: b.chosen, several: len(b.base.Sets) > 1, gist: gist, unled: b.base.unled()}
	c.Scope, c.Inventory = b.scope, b.base.inventory()
	c.Beyond = b.base.beyond(c.Inventory)
	c.tellAbandoned(b.base.Objects)
	c.sets, c.files, c.Missing, c.guesses = b.base.Sets, b.base.fsys, b.base.lacking, b.base.guesses
	b.accept(c)
	c.order()
	c.Questions = append(c.aboutStart(), b.questions(c.Results)...)
	if c.Alerts = b.alerts(c); c.Alerts != nil {
		c.Alerts.judge(len(c.rows()))
		c.Assumed = slices.Concat(c.Assumed, c.Alerts.assumed())
	}
	c.Bugs = b.Bugs()
	c.judge()
	return c
}

// Part makes a card of some of the runs, without advice. The results are those of all runs in their order, and empty where there was none.
func (b *Suite) Part(results []Result) *Card {
	c := &Card{Seed: b.seed, Results: append([]Result{b.begun()}, results...), Bugs: b.Bugs()}
	c.eachStuck((*Stuck).word)
	b.accept(c)
	return c
}

// Unfinished makes the card of the runs that were made until somebody interrupted them. The results are those of all runs in their order, and empty where
// there was none.
func (b *Suite) Unfinished(results []Result) *Card {
	b.interrupted = true
	defer func() { b.interrupted = false }()
	c := b.Card(results)
	c.Results = slices.DeleteFunc(c.Results, func(r Result) bool { return r.Drill == "" })
	c.Interrupted, c.planned = true, len(results)
	c.Inventory.Add(b.unfinished(results)...)
	c.judge()
	return c
}

// JSON writes the card as one document. The error is that of w.
func (c *Card) JSON(w io.Writer) error {
	public := *c
	public.Results, public.All = withoutFacts(c.Results), c.Findings()
	for _, e := range c.Inventory {
		public.Covered = append(public.Covered, e.Line())
	}
	if c.Fix != nil {
		public.Fix = new(*c.Fix)
		public.Fix.Results = withoutFacts(c.Fix.Results)
	}
	return jsonout.Document(w, &public)
}

// withoutFacts returns results as programs get them.
func withoutFacts(results []Result) []Result {
	c := Card{Results: results}
	c.eachStuck(func(s *Stuck) { s.Facts = Facts{} })
	for i := range c.Results {
		r := &c.Results[i]
		r.Pods, r.Cause, r.Chances, r.Waits = nil, Cause{}, nil, 0
	}
	return c.Results
}

// eachStuck changes all that is stuck in copies of the results, which the card shares with its schedule.
func (c *Card) eachStuck(change func(*Stuck)) {
	c.Results = slices.Clone(c.Results)
	for i := range c.Results {
		r := &c.Results[i]
		r.Stuck = slices.Clone(r.Stuck)
		for j := range r.Stuck {
			change(&r.Stuck[j])
		}
	}
}

// unsure stands for a figure that is not simulated.
const unsure = "?"
