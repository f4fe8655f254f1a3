package worker

import (
	"context"
	"reflect"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/internal/fix/try"
	"statefulsim/sim/ui/session"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
	"statefulsim/sim/why/diagnose"
)

type (
	diagnosis struct {
		At       micros    `json:"at"`
		Intro    string    `json:"intro"`
		Fine     string    `json:"fine"`
		Findings []finding `json:"findings"`
		Notes    []string  `json:"notes"`
		Text     string    `json:"text"`
	}
	finding struct {
		Headline string   `json:"headline"`
		Object   string   `json:"object"`
		Cluster  string   `json:"cluster"`
		Since    micros   `json:"since"`
		Rule     string   `json:"rule"`
		Source   string   `json:"source"`
		Details  []string `json:"details"`
		Because  string   `json:"because"`
		Links    []string `json:"links"`
		Chain    []cause  `json:"chain"`
		InVain   []string `json:"inVain"`
		Cures    []remedy `json:"cures"`
	}
	cause struct {
		At    micros `json:"at"`
		Actor string `json:"actor"`
		What  string `json:"what"`
	}
	remedy struct {
		Line    string  `json:"line"`
		Note    string  `json:"note"`
		Cluster string  `json:"cluster"`
		Tried   bool    `json:"tried"`
		Loses   bool    `json:"loses"`
		Runs    bool    `json:"runs"`
		Steps   []order `json:"steps"`
		Runbook string  `json:"runbook,omitempty"`
	}
	// howMany is the progress of several runs.
	howMany struct {
		Done int `json:"done"`
		Of   int `json:"of"`
	}
)

func whyStuck(args clicked, tell func(any)) (*diagnosis, error) { return args.explain(false, tell) }

func triedCures(args clicked, tell func(any)) (*diagnosis, error) { return args.explain(true, tell) }

func (args *clicked) explain(try bool, tell func(any)) (*diagnosis, error) {
	p, r, err := args.Spec.play(tell)
	if err != nil {
		return nil, err
	}
	found, rec, err := r.diagnose(args.At, args.Thing)
	if err != nil {
		return nil, err
	}
	if try {
		found.Findings = cure.NewProof(rec, found.At, found.Findings).Telling(func(done, of int) { tell(howMany{done, of}) }).Conclude(context.Background(), nil)
	}
	d := &diagnosis{At: us(found.At), Intro: found.Earlier, Fine: found.Fine, Findings: []finding{}, Notes: list(found.Notes()), Text: textOf(&found)}
	for i := range found.Findings {
		d.Findings = append(d.Findings, findingOf(&found.Findings[i], func(c *why.Cure) ([]order, bool) {
			if c.Triable() {
				steps := p.stepsOf(c)
				return steps, steps != nil
			}
			_, err := p.read(r, session.Line{Text: c.What(), At: d.At.instant(), Cluster: c.In})
			return nil, c.Typed() && err == nil
		}))
	}
	return d, nil
}

// stepsOf returns what the trial of a cure does, also if that is nothing to type. It returns nil if a spec cannot say it: a step has no room for a
// file that the cure brings along.
func (p *plan) stepsOf(c *why.Cure) (steps []order) {
	for _, given := range try.Commands(c.Fix) {
		step := order{Line: given.Line, Cluster: given.In, Step: given.Step(p.session.Scenario().Steps).String()}
		read, err := p.commandOf(step)
		if err != nil || !sameFiles(read.Do, given.Do) {
			return nil
		}
		steps = append(steps, step)
	}
	return steps
}

// sameFiles reports whether the files that an action reads are those of another one.
func sameFiles(read, given scenarios.Action) bool {
	a, _ := read.(scenarios.Kubectl)
	b, _ := given.(scenarios.Kubectl)
	for name, objects := range a.Files {
		if !reflect.DeepEqual(objects, b.Files[name]) {
			return false
		}
	}
	return true
}

// diagnose finds what is stuck at an instant as the terminal does, or without one as sim why does. It also returns the recording that it has
// looked at, which is that of one cluster if the answer is about a thing in it.
func (r *played) diagnose(at *micros, t thing) (diagnose.Answer, *sim.Recording, error) {
	s, err := r.in(t.Cluster)
	if err != nil {
		return diagnose.Answer{}, nil, err
	}
	trouble := session.Trouble{At: r.rec.Virtual, About: inspect.Thing{Kind: t.Kind, Name: t.Name}}
	if at != nil && at.instant() < r.rec.Virtual {
		trouble.At = session.Why(s, r.Narration(), at.duration(), trouble.About).At
	}
	end := trouble.At == r.rec.Virtual
	if t.Kind != "" {
		if found, err := diagnose.Look(s.Rec.Clocked(), trouble.At, []string{t.object()}, end); err == nil && len(found.Findings) > 0 {
			return found, s.Rec.Clocked(), nil
		}
	}
	found, err := diagnose.Look(r.rec.Clocked(), trouble.At, nil, end)
	if bugs := found.Bugs(); len(bugs) > 0 { // the page has no place for a partial answer
		err = &bugs[0]
	}
	return found, r.rec.Clocked(), err
}

// textWidth is the number of columns of text.
const textWidth = 100

func textOf(found *diagnose.Answer) string {
	var b strings.Builder
	_ = found.Write(&b, textWidth) // a strings.Builder takes every write
	return b.String()
}

// findingOf returns a finding in the words of sim why. doable returns the steps of a cure, and whether fork takes it.
func findingOf(f *why.Finding, doable func(*why.Cure) ([]order, bool)) finding {
	told := finding{Headline: f.Headline(), Object: f.Object, Cluster: f.Cluster, Since: us(f.Since), Rule: words.Short(f.Rule), Source: f.Source,
		Details: []string{}, Because: words.Short(f.Because), Links: list(f.Links), Chain: []cause{}, InVain: []string{}, Cures: []remedy{}}
	for _, detail := range f.Details {
		told.Details = append(told.Details, words.Short(detail))
	}
	for _, line := range f.InVain() {
		told.InVain = append(told.InVain, words.Short(line))
	}
	for _, step := range f.Steps() {
		told.Chain = append(told.Chain, cause{us(step.At), sim.InCluster(step.Actor, step.Cluster), words.Short(step.What)})
	}
	for i, c := range slices.Concat(f.Cure, f.Losing) {
		steps, runs := doable(&c)
		told.Cures = append(told.Cures, remedy{c.What(), words.Short(c.Comment().Bare()), c.In, c.Tried, c.Loses || i >= len(f.Cure), runs, list(steps), c.Runbook.Script()})
	}
	return told
}
