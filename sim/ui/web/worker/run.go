package worker

import (
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/report/html"
	"statefulsim/sim/view/reproduce"
)

type (
	// shown is a run with its picture.
	shown struct {
		Spec      spec       `json:"spec"`
		Page      *html.Page `json:"page"`
		Summary   *outcome   `json:"summary"`
		Command   string     `json:"command"`
		NeedsFile bool       `json:"needsFile"`
		Further   micros     `json:"further"`
		Steps     []step     `json:"steps"`
	}
	// outcome is the summary of a run.
	outcome struct {
		Runs   string `json:"runs"`
		Seed   seed   `json:"seed"`
		Hash   string `json:"hash"`
		Events int    `json:"events"`
		Length micros `json:"length"`
		report.Outcome
		Pass         bool          `json:"pass"`
		Held         int           `json:"held"`
		Expectations int           `json:"expectations"`
		Failovers    int           `json:"failovers"`
		Recovery     micros        `json:"recovery"`
		Stuck        int           `json:"stuck"`
		Writes       bool          `json:"writes"`
		Downtime     micros        `json:"downtime"`
		LostWrites   int           `json:"lostWrites"`
		Intervention report.Figure `json:"intervention"`
	}
)

func run(args ofSpec, tell func(any)) (*shown, error) {
	p, r, err := args.Spec.play(tell)
	if err != nil {
		return nil, err
	}
	return p.show(r), nil
}

func summary(args ofSpec, tell func(any)) (*outcome, error) {
	p, err := args.Spec.plan(tell)
	if err != nil {
		return nil, err
	}
	r, err := p.playOnce(tell)
	if err != nil {
		return nil, err
	}
	return r.outcome(), nil
}

func (p *plan) show(r *played) *shown {
	s := &shown{Spec: p.spec(), Page: new(html.Page), Summary: r.outcome(), Command: reproduce.Quoted(p.repeat()), NeedsFile: p.changed(), Further: us(p.session.Further()),
		Steps: p.folder.steps(r.rec.Scenario)}
	if !p.builtIn() { // the user's files may exist only in the page
		s.Command, s.NeedsFile = reproduce.Quoted(p.repeatSaved()), true
	}
	s.Page.AddTold(r.Stories().Stories[0], r.Narration(), report.Context{Reproduce: s.Command})
	for i := range s.Steps {
		if s.Steps[i].At, s.Steps[i].Own = -1, i >= len(p.Steps); r.rec.Steps[i].Began {
			s.Steps[i].At = us(r.rec.Steps[i].From)
		}
	}
	return s
}

// changed reports whether only the saved file repeats the run.
func (p *plan) changed() bool {
	return len(p.session.Commands()) > 0 || p.session.Scenario().For != p.For
}

// repeat returns the command that repeats the run.
func (p *plan) repeat() []string {
	if p.changed() {
		return p.repeatSaved()
	}
	return p.command(p.seed)
}

// repeatSaved returns the command that runs the saved file, which has no variants.
func (p *plan) repeatSaved() []string {
	return reproduce.Run(p.session.FileName(), p.seed, scenarios.Choice{}, &scenarios.Scenario{})
}

func (r *played) outcome() *outcome {
	rec, row := r.rec, report.RowTold(r.rec, r.Narration())
	o := &outcome{Runs: rec.Scenario.Lineup().String(), Seed: seed(rec.Seed), Hash: rec.Hash, Events: rec.Total(), Length: us(rec.Virtual), Outcome: report.OutcomeOf(&row.Outcome), Pass: rec.Passed(),
		Expectations: len(rec.Expectations), Failovers: row.Failovers - row.Stuck, Recovery: us(row.Recovery), Stuck: row.Stuck, Writes: row.Writes,
		Downtime: us(r.Narration().LongestOutage), LostWrites: row.LostWrites}
	for _, e := range rec.Expectations {
		if e.Passed {
			o.Held++
		}
	}
	o.Intervention = o.Figures[2]
	return o
}

type (
	twoSpecs struct {
		First  spec `json:"first"`
		Second spec `json:"second"`
	}
	compared struct {
		Page      *html.Page  `json:"page"`
		Sentence  string      `json:"sentence"`
		Summaries [2]*outcome `json:"summaries"`
		Parting   micros      `json:"parting"`
		Differs   bool        `json:"differs"`
	}
)

// compare compares two runs as sim diff does.
func compare(args twoSpecs, tell func(any)) (*compared, error) {
	first, was, err := args.First.play(tell)
	if err != nil {
		return nil, err
	}
	second, is, err := args.Second.play(tell)
	if err != nil {
		return nil, err
	}
	c := report.Compare(was.rec, is.rec, sim.Normal, [2]string{reproduce.Quoted(first.repeat()), reproduce.Quoted(second.repeat())})
	parting, differs := narration.FirstDifference(was.Narration(), is.Narration())
	return &compared{html.ComparisonOf(was.rec, is.rec, c), c.Sentence(), [2]*outcome{was.outcome(), is.outcome()}, us(parting.At), differs}, nil
}
