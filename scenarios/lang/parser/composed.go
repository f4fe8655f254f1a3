package parser

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// stepPlan is a step as written in a file. A step that contains others becomes several plain steps, and so does one that heals such a step.
type stepPlan struct {
	n           *source.Node
	name, label string // label is its name if the file gives none
	key         string // "sequence" or "parallel" if it contains other steps, or ""
	parts       []*stepPlan
	optional    bool
	phase       string
	in          string // its cluster
	steps       []int  // the plain steps that it has become, by index in the scenario
}

// planned creates plans for the items of a list. Steps without a name in the file are called "step 3", and "step 3.2" within it.
func planned(items []*source.Node, prefix string) (plans []*stepPlan) {
	for i, item := range items {
		plans = append(plans, plan(item, prefix+strconv.Itoa(i+1)))
	}
	return plans
}

func plan(item *source.Node, label string) *stepPlan {
	p := &stepPlan{n: item, name: label, label: label}
	for _, key := range []string{"sequence", "parallel"} {
		if v := item.Get(key); v != nil {
			p.key = key
			if v.Kind == source.Sequence {
				p.parts = planned(v.Values, label+".")
			}
		}
	}
	return p
}

// nameStep records the names of a step and of the steps in it.
func (r *reader) nameStep(p *stepPlan) {
	if v := p.n.Get("name"); v != nil {
		p.name = r.stepName(v)
	}
	switch {
	case r.known.plans[p.name] != nil:
		r.Wrong(cmp.Or(p.n.Get("name"), p.n), "two steps are named "+words.Quoted(p.name), "give each a different name")
	case lang.StepNumber.MatchString(p.name): // only heal can refer to it
		r.known.plans[p.name] = p
	case p.name != "":
		r.known.plans[p.name] = p
		r.known.steps = append(r.known.steps, p.name)
	}
	for _, part := range p.parts {
		r.nameStep(part)
	}
}

// stepName reads the name of a step. It may have the form of a default name, since Write turns nested steps into plain ones, which moves the others.
func (r *reader) stepName(n *source.Node) string {
	if lang.NestedStepNumber.MatchString(n.Text) || lang.StepNumber.MatchString(n.Text) || lang.OrderNumber.MatchString(n.Text) {
		return n.Text
	}
	name := r.Name(n, "a step")
	if name == lang.AllSteps {
		r.Wrong(n, `a step cannot be named "all"`, `use another name; "heal: all" ends the faults of all steps`)
	}
	return name
}

// composed reads a step that begins at from, and the steps in it: one after the other, or all at once.
func (r *reader) composed(p *stepPlan, from moment) {
	p.optional = r.Bool(p.n.Get("optional")) || p.optional
	p.phase = cmp.Or(r.phase(p.n.Get("phase")), p.phase)
	p.in = cmp.Or(r.clusterNamed(p.n.Get("in")), p.in)
	if p.key == "" {
		r.stepIn(p, from)
		return
	}
	r.onlyHolds(p)
	for i, part := range p.parts {
		begins := from
		if p.key == "sequence" && i > 0 {
			begins = moment{follows: p.parts[i-1 : i]}
		}
		part.optional, part.phase, part.in = p.optional, p.phase, p.in
		if r.fits(part.n, &lang.StepForm) {
			r.composed(part, r.within(p, part, begins))
		}
		p.steps = append(p.steps, part.steps...)
	}
}

// onlyHolds rejects keys that a step with nested steps cannot have.
func (r *reader) onlyHolds(p *stepPlan) {
	if p.n.Get("sequence") != nil && p.n.Get("parallel") != nil {
		r.Wrong(p.n.Get("parallel"), "the step has both sequence and parallel", "put one inside the other")
	}
	if list := p.n.Get(p.key); list.Kind != source.Sequence && list.Kind != source.Null {
		r.List(list, "the steps of "+p.key)
	} else if len(p.parts) == 0 {
		r.Wrong(p.n, p.key+" has no steps", p.key+": [{kill: mysql-0}, {kill: mysql-1}]")
	}
	for _, k := range p.n.Keys {
		switch {
		case k.Name == "every", k.Name == "until", k.Name == "for", k.Name == "fails":
			r.WrongKey(k, p.key+" cannot have "+k.Name, "set it on the steps in it")
		case slices.Contains(lang.ActionKeys(), k.Name):
			r.WrongKey(k, "the step has both "+p.key+" and "+k.Name, "move "+k.Name+" to a step in "+p.key)
		}
	}
}

// within returns when a nested step begins, given the start or the end of the step before it.
func (r *reader) within(p, part *stepPlan, turn moment) moment {
	for _, key := range stepTimes {
		if v := part.n.Get(key); v != nil {
			r.Wrong(v, "a step in "+p.key+" cannot have "+key+": its position determines when it begins", "remove it, or add a delay with after")
		}
	}
	after := part.n.Get("after")
	begins := turn.later(r.Duration(after))
	if after != nil && begins.at > turn.at {
		r.withinRun(after, begins.at)
	}
	return begins
}

// addStep adds a plain step to the scenario. Healing a step that contains others heals each of these.
func (r *reader) addStep(p *stepPlan, s lang.Step, from moment) {
	heal, heals := s.Do.(lang.Heal)
	healed := []string{heal.Step}
	if of := r.known.plans[heal.Step]; heals && of != nil {
		healed = of.leaves()
	}
	for i, name := range healed {
		if heals {
			s.Do = lang.Heal{Step: name}
		}
		if len(healed) > 1 {
			s.Name = p.label + "." + strconv.Itoa(i+1)
		}
		p.steps = append(p.steps, len(r.scenario.Steps))
		if from.follows != nil {
			r.known.waits = append(r.known.waits, wait{len(r.scenario.Steps), p, from.follows})
		}
		r.scenario.Steps = append(r.scenario.Steps, s)
	}
}

// leaves returns the names of the plain steps in a step.
func (p *stepPlan) leaves() (names []string) {
	if p.key == "" {
		return []string{p.name}
	}
	for _, part := range p.parts {
		names = append(names, part.leaves()...)
	}
	return names
}

// wait records that a plain step follows others.
type wait struct {
	step    int // its index in the scenario
	of      *stepPlan
	follows []*stepPlan
}

// at returns the node to which errors refer.
func (w *wait) at() *source.Node {
	if v := w.of.n.Get("follows"); v != nil {
		return v
	}
	return w.of.n
}

// settleFollows sets which steps each plain step follows, once all steps are read.
func (r *reader) settleFollows() {
	steps := r.scenario.Steps
	after := make([][]int, len(steps))
	for _, w := range r.known.waits {
		for _, p := range w.follows {
			for _, i := range p.steps {
				if steps[i].Every > 0 && steps[i].Until == 0 && !healedBy(steps, steps[i].Name) {
					r.Wrong(w.at(), words.Quoted(steps[i].Name)+" is repeated until the run ends, so no step can follow "+
						"it", "set until, or heal the step")
				}
				after[w.step] = append(after[w.step], i)
				steps[w.step].Follows = append(steps[w.step].Follows, steps[i].Name)
			}
		}
	}
	for _, w := range r.known.waits {
		if circle := circleFrom(w.step, after); circle != nil {
			r.Wrong(w.at(), "the steps wait for each other: "+r.toldCircle(circle), "use at or when for one of these steps")
			return
		}
	}
}

// healedBy reports whether one of the steps heals the step of that name.
func healedBy(steps []lang.Step, name string) bool {
	return slices.ContainsFunc(steps, func(s lang.Step) bool {
		heal, heals := s.Do.(lang.Heal)
		return heals && (heal.Step == "" || heal.Step == name)
	})
}

// circleFrom finds a cycle of follows through a step, or returns nil.
func circleFrom(start int, follows [][]int) []int {
	seen := make([]bool, len(follows))
	var walk func(at int, way []int) []int
	walk = func(at int, way []int) []int {
		way = append(way, at)
		for _, next := range follows[at] {
			if next == start {
				return way
			}
			if !seen[next] {
				seen[next] = true
				if circle := walk(next, way); circle != nil {
					return circle
				}
			}
		}
		return nil
	}
	return walk(start, nil)
}

// toldCircle describes a cycle: "a follows b, which follows a".
func (r *reader) toldCircle(circle []int) string {
	var b strings.Builder
	b.WriteString(r.scenario.Steps[circle[0]].Name)
	for i := range circle {
		next := r.scenario.Steps[circle[(i+1)%len(circle)]].Name
		fmt.Fprintf(&b, "%s follows %s", map[bool]string{true: "", false: ", which"}[i == 0], next)
	}
	return b.String()
}
