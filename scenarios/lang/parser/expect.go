package parser

import (
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

func (r *reader) readExpectations(n *source.Node) {
	for _, item := range r.List(n, "expectations") {
		if r.fits(item, &lang.ExpectationForm) {
			r.inside(r.clusterNamed(item.Get("in")), func() { r.scenario.Expect = append(r.scenario.Expect, r.expectation(item)) })
		}
	}
}

// expectation reads an expectation, which has exactly one key that is a mode.
func (r *reader) expectation(n *source.Node) lang.Expectation {
	e := lang.Expectation{Pos: n.Pos(), Cluster: n.TextAt("in")}
	var condition *source.Node
	for _, form := range []struct {
		key  string
		mode lang.Mode
	}{{"finally", lang.Finally}, {"that", lang.AtInstant}, {"always", lang.Always}, {"never", lang.Never}, {"eventually", lang.Eventually}, {"inOrder", lang.InOrder}} {
		v := n.Get(form.key)
		switch {
		case v == nil:
		case condition != nil:
			r.Wrong(v, "the expectation has two conditions", "write two expectations")
			return e
		default:
			condition, e.Mode = v, form.mode
		}
	}
	if condition == nil {
		r.Wrong(n, "the expectation has no condition", "add finally: EXPRESSION, or always, never, eventually, inOrder, or at: 30s with "+
			"that: EXPRESSION")
		return e
	}
	if e.Mode == lang.InOrder {
		e.Order = r.order(condition)
	} else {
		e.That = r.expr(condition)
	}
	for _, that := range e.Conditions() {
		if e.Mode != lang.Finally {
			r.duringTheRun(condition, that, "only finally can ask about them", `write finally: CONDITION; for "never", as in finally: '!fired("KubePodNotReady")'`)
		}
	}
	r.expectedWhen(n, &e)
	if v := n.Get("name"); v != nil && v.Kind == source.Mapping {
		e.Named = r.translated(v)
		e.Name = e.Named.In(lang.Languages[0])
	} else if v != nil {
		e.Name = r.Line(v)
	} else {
		e.Name = e.DefaultName()
	}
	return e
}

// order reads the conditions of inOrder.
func (r *reader) order(n *source.Node) (conditions []*condition.Expr) {
	for _, item := range r.List(n, "the conditions of inOrder") {
		conditions = append(conditions, r.expr(item))
	}
	if (n.Kind == source.Sequence || n.Kind == source.Null) && len(conditions) < 2 {
		r.Wrong(n, "inOrder needs at least two conditions", "inOrder: [EXPRESSION, EXPRESSION]")
	}
	return conditions
}

// expectedWhen reads the times that only some modes have.
func (r *reader) expectedWhen(n *source.Node, e *lang.Expectation) {
	for _, k := range []struct {
		key   string
		modes []lang.Mode
		cure  string
	}{
		{"at", []lang.Mode{lang.AtInstant}, "use at with that: EXPRESSION"},
		{"by", []lang.Mode{lang.Eventually, lang.InOrder}, "use by with eventually or inOrder"},
		{"from", []lang.Mode{lang.Always, lang.Never}, "use from with always or never"},
		{"until", []lang.Mode{lang.Always, lang.Never}, "use until with always or never"},
		{"after", []lang.Mode{lang.Always, lang.Never, lang.Eventually, lang.InOrder}, "use after with always, never, eventually or inOrder"},
		{"within", []lang.Mode{lang.Always, lang.Never, lang.Eventually, lang.InOrder}, "use within with always, never, eventually or inOrder"},
	} {
		if v := n.Get(k.key); v != nil && !slices.Contains(k.modes, e.Mode) {
			r.Wrong(v, k.key+" cannot be used with "+string(e.Mode), k.cure)
		}
	}
	if e.Mode == lang.AtInstant && n.Get("at") == nil {
		r.Wrong(n, "the expectation needs a time", "add at: 30s")
	}
	r.stretch(n, e)
	e.At = r.judgedAt(n.Get("at"))
}

// stretch reads in which part of the run an expectation is checked.
func (r *reader) stretch(n *source.Node, e *lang.Expectation) {
	e.From = r.judgedAt(n.Get("from"))
	e.Until = max(r.judgedAt(n.Get("until")), r.judgedAt(n.Get("by")))
	if e.Until > 0 && e.From >= e.Until {
		r.Wrong(n.Get("from"), "the expectation is checked from "+
			""+e.From.String()+" until "+e.Until.String()+", which is empty", "from must be before the end")
	}
	after, within := n.Get("after"), n.Get("within")
	if after != nil {
		for _, p := range r.stepsNamed(after) {
			for _, i := range p.steps {
				e.After = append(e.After, r.scenario.Steps[i].Name)
			}
		}
		if from := n.Get("from"); from != nil {
			r.Wrong(from, "the expectation has both after and from", "use only one")
		}
	}
	if within == nil {
		return
	}
	e.Within = r.PositiveDuration(within)
	if after == nil {
		r.Wrong(within, "within needs after", "add after: STEP; for a time from the start of the run use by: 60s or until: 60s")
	}
}

// judgedAt reads a time at which an expectation is checked.
func (r *reader) judgedAt(n *source.Node) time.Duration {
	d := r.Duration(n)
	if n != nil && d > r.scenario.For && r.bounded() {
		r.Wrong(n, "the time is after the end of the run, which is at "+r.scenario.For.String(), "")
	}
	return d
}

func (r *reader) readBreaks(n *source.Node) {
	for _, item := range r.List(n, "breaks") {
		name := r.Text(item)
		switch {
		case !slices.Contains(lang.Breakable, name):
			r.Wrong(item, "no invariant is named "+words.Quoted(name), words.Suggest(name, lang.Breakable))
		case slices.Contains(r.scenario.Breaks, name):
			r.Wrong(item, words.Quoted(name)+" is listed twice", "remove one")
		default:
			r.scenario.Breaks = append(r.scenario.Breaks, name)
		}
	}
}
