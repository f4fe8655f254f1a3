package judge

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/scenarios"
	"statefulsim/scenarios/condition"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// pending is an expectation without a verdict.
type pending struct {
	*scenarios.Expectation
	note     int // the number of the scenario's note that it is, from 1; 0 if it is judged
	reads    variable.Set
	outcome  *record.Outcome
	open     bool          // it is being checked: its part of the run has begun
	opened   time.Duration // … at this time
	fresh    bool          // it must be checked even if no fact has changed
	until    time.Duration // the last time at which it is checked; 0: the end of the run
	deadline *engine.Event
	reached  []moment // InOrder: when each condition first held, for those that have
}

// moment is a time of the run, with the last event until then.
type moment struct {
	at  time.Duration
	seq int
}

func (m moment) timed() record.Timed {
	return record.Text("at ").At(m.at).Text(", after event " + strconv.Itoa(m.seq))
}

// mismatch is why an expectation does not hold. See Outcome.
type mismatch struct {
	text   record.Timed
	values condition.Findings
	once   bool
}

func failing(text string) mismatch { return mismatch{text: record.Text(text)} }

// now returns the present moment.
func (j *Conditions) now() moment { return moment{j.run.Now(), j.rec.Total()} }

// expectAll adds the expectations of the scenario.
func (j *Conditions) expectAll() {
	j.rec.Expectations = make([]record.Outcome, len(j.scenario.Expect))
	for i := range j.scenario.Expect {
		j.expect(&pending{Expectation: &j.scenario.Expect[i], outcome: &j.rec.Expectations[i]})
	}
	j.rec.Notes = make([]record.Noted, len(j.scenario.Notes))
	for i := range j.scenario.Notes {
		j.expect(&pending{Expectation: &j.scenario.Notes[i].Expectation, note: i + 1, outcome: &record.Outcome{}})
	}
}

// expect begins with an expectation.
func (j *Conditions) expect(p *pending) {
	e := p.Expectation
	p.outcome.Name = e.Name
	if e.That.AboutAlerts() { // it leaves no event, so that the trace is the same with and without it
		p.outcome.Open = true
		p.outcome.Message = "sim.Run does not judge alerts: use alerts.Run of package statefulsim/sim/alerts"
		return
	}
	for _, that := range e.Conditions() {
		p.reads |= variable.ReadBy(that)
	}
	j.pending = append(j.pending, p)
	switch {
	case p.note > 0 && j.scenario.Notes[p.note-1].Follows:
	case e.Mode == scenarios.AtInstant:
		j.run.Loop.Push(e.At, func() { j.decideAt(p) })
	case e.Mode == scenarios.Finally, len(e.After) > 0:
	case e.From > 0:
		j.run.Loop.Push(e.From, func() { j.openStretch(p) })
	default:
		j.openStretch(p)
	}
}

// openStretch starts to check an expectation.
func (j *Conditions) openStretch(p *pending) {
	now := j.run.Now()
	p.open, p.fresh, p.opened, p.until = true, true, now, p.Until
	if within := now + p.Within; p.Within > 0 && (p.until == 0 || within < p.until) {
		p.until = within
	}
	if p.until > 0 {
		p.deadline = j.run.Loop.Push(max(p.until, now), func() {}) // so that it is checked at that time
	}
}

// StepBegan starts to check the expectations that begin with this step.
func (j *Conditions) StepBegan(name string) {
	for _, p := range j.pending {
		if !p.open && slices.Contains(p.After, name) {
			j.openStretch(p)
		}
	}
}

func (j *Conditions) judgeExpectations() {
	for i := 0; i < len(j.pending); i++ {
		p := j.pending[i]
		if !p.open {
			continue
		}
		var passed, decided bool
		var message mismatch
		if p.fresh || j.dirty.HasAny(p.reads) {
			p.fresh = false
			passed, decided, message = j.look(p)
		}
		if !decided && p.until > 0 && j.run.Now() >= p.until {
			decided = true
			passed, message = j.closing(p)
		}
		if decided {
			j.decide(i, passed, message)
			i--
		}
	}
}

// look checks an expectation after a step of the loop.
func (j *Conditions) look(p *pending) (passed, decided bool, message mismatch) {
	switch p.Mode {
	case scenarios.Eventually:
		holds := j.holds(p.That)
		return holds, holds, mismatch{}
	case scenarios.Always:
		if !j.holds(p.That) {
			return false, true, j.saw(p.That)
		}
	case scenarios.Never:
		if j.holds(p.That) {
			return false, true, j.saw(p.That)
		}
	case scenarios.InOrder:
		return j.lookAtOrder(p)
	}
	return false, false, mismatch{}
}

// lookAtOrder checks which conditions hold for the first time. One that holds too early violates the order.
func (j *Conditions) lookAtOrder(p *pending) (passed, decided bool, message mismatch) {
	for len(p.reached) < len(p.Order) && j.holds(p.Order[len(p.reached)]) {
		p.reached = append(p.reached, j.now())
	}
	if len(p.reached) == len(p.Order) {
		return true, true, mismatch{}
	}
	for _, later := range p.Order[len(p.reached)+1:] {
		if j.holds(later) {
			f := j.toldOrder(p)
			f.text = f.text.Text("; " + later.String() + " held before that, ").And(j.now().timed())
			return false, true, f
		}
	}
	return false, false, mismatch{}
}

// toldOrder returns when each condition first held, and why the next one does not.
func (j *Conditions) toldOrder(p *pending) mismatch {
	var text record.Timed
	for i, m := range p.reached {
		text = text.Text(p.Order[i].String() + " first held ").And(m.timed()).Text("; ")
	}
	next := p.Order[len(p.reached)]
	values := next.Findings(j.facts(next))
	return mismatch{text: text.Text(next.String() + " has not held: " + values.String()), values: values}
}

// closing returns the verdict on an expectation that was not decided earlier.
func (j *Conditions) closing(p *pending) (passed bool, message mismatch) {
	switch p.Mode {
	case scenarios.Always, scenarios.Never:
		return true, mismatch{}
	case scenarios.InOrder:
		return false, j.toldOrder(p)
	}
	stretch := "by " + trace.Seconds(j.run.Now())
	if p.opened > 0 {
		stretch = "from " + trace.Seconds(p.opened) + " to " + trace.Seconds(j.run.Now())
	}
	saw := j.saw(p.That)
	return false, mismatch{text: record.Text("did not hold " + stretch + "; then, ").And(saw.text), values: saw.values}
}

// saw returns when a condition had the wrong value, and the values that decided it.
func (j *Conditions) saw(e *scenarios.Expr) mismatch {
	values := e.Findings(j.facts(e))
	return mismatch{j.now().timed().Text(": " + values.String()), values, true}
}

// verdict evaluates an expression, and returns the decisive values if it is false.
func (j *Conditions) verdict(e *scenarios.Expr) (bool, mismatch) {
	if j.holds(e) {
		return true, mismatch{}
	}
	return false, j.saw(e)
}

// decide sets the verdict of the i-th pending expectation.
func (j *Conditions) decide(i int, passed bool, message mismatch) {
	p := j.pending[i]
	j.pending = append(j.pending[:i], j.pending[i+1:]...)
	if p.deadline != nil {
		p.deadline.Cancel()
	}
	if p.note > 0 {
		j.answer(p.note, passed)
		return
	}
	j.conclude(p.outcome, passed, message)
}

// answer records what the n-th note wanted to know, and begins with the note that follows it.
func (j *Conditions) answer(n int, holds bool) {
	noted := &j.rec.Notes[n-1]
	noted.Holds, noted.At = holds, j.run.Now()
	for _, v := range j.scenario.Notes[n-1].Shows {
		noted.Shown = append(noted.Shown, v.Of(j.factsOf("")))
	}
	for _, p := range j.pending {
		if holds && p.note == n+1 && j.scenario.Notes[n].Follows {
			j.openStretch(p)
		}
	}
}

func (j *Conditions) conclude(o *record.Outcome, passed bool, message mismatch) {
	o.Passed, o.At, o.Message = passed, j.run.Now(), message.text.String()
	o.Timed, o.Values, o.Once = message.text, message.values, message.once
	j.failed = j.failed || !passed
	reason := map[bool]string{true: "Passed", false: "Failed"}[passed]
	j.run.Because(0, "expectation", func() {
		j.run.Tell(trace.Event{
			Verb: trace.VerbJudge, Kind: trace.KindExpectation, Name: o.Name, Reason: reason, Detail: o.Message,
			Level: trace.Headline,
		})
	})
}

func (j *Conditions) decideAt(p *pending) {
	holds, saw := j.verdict(p.That)
	j.decide(slices.Index(j.pending, p), holds, saw)
}

// Finish sets the remaining verdicts at the end of the run.
func (j *Conditions) Finish() {
	for len(j.pending) > 0 {
		passed, message := j.last(j.pending[0])
		j.decide(0, passed, message)
	}
}

// Abort sets the remaining verdicts of a run that was aborted.
func (j *Conditions) Abort() {
	for _, p := range j.pending {
		p.outcome.Open = true
	}
	j.pending = nil
}

// last returns the verdict on an expectation at the end of the run.
func (j *Conditions) last(p *pending) (passed bool, message mismatch) {
	switch {
	case p.Mode == scenarios.Finally:
		return j.verdict(p.That)
	case p.Mode == scenarios.AtInstant:
		return false, failing("the run ended before " + trace.Seconds(p.At))
	case !p.open && p.note > 0:
		return false, failing("the note before it does not hold")
	case !p.open && len(p.After) > 0 && (p.Mode == scenarios.Eventually || p.Mode == scenarios.InOrder):
		return false, failing("it is checked from the start of " + strings.Join(p.After, " or ") +
			", which never began")
	case !p.open:
		return true, mismatch{}
	}
	if passed, decided, message := j.look(p); decided {
		return passed, message
	}
	return j.closing(p)
}
