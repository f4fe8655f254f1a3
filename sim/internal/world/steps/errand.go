package steps

import (
	"slices"

	"statefulsim/sim/trace"
)

// Errand is a long operation of a step that ends by itself, such as an upgrade of all nodes. The step is not over
// before it.
type Errand struct {
	schedule *Schedule
	step     string
	over     bool
}

// BeginErrand begins an errand of a step.
func (sc *Schedule) BeginErrand(step string) *Errand {
	e := &Errand{schedule: sc, step: step}
	sc.errands = append(sc.errands, e)
	return e
}

// Over reports whether the errand has ended, or was cancelled.
func (e *Errand) Over() bool { return e.over }

// Done ends the errand. The time to recover starts now.
func (e *Errand) Done() {
	if e.over {
		return
	}
	e.over = true
	sc := e.schedule
	sc.errands = slices.DeleteFunc(sc.errands, func(other *Errand) bool { return other == e })
	sc.world.ErrandDone()
	sc.ended(e.step)
}

// Fail ends the errand with an error.
func (e *Errand) Fail(err error) {
	if e.over {
		return
	}
	if s := e.schedule.Named(e.step); s != nil {
		e.schedule.notDone(s, err)
	} else {
		e.schedule.run.Tell(failure(e.step, trace.ReasonRefused, err))
	}
	e.Done()
}

// Answer ends the errand with the result of a command. Unlike Fail, it accepts an error that the step expects.
func (e *Errand) Answer(err error) {
	if s := e.schedule.Named(e.step); s != nil && !e.over {
		e.schedule.answered(s, err)
	} else if err != nil {
		e.Fail(err)
	}
	e.Done()
}

// works reports whether an errand of the step is still running.
func (sc *Schedule) works(step string) bool {
	return slices.ContainsFunc(sc.errands, func(e *Errand) bool { return e.step == step })
}

// breakOff cancels the errands of a step. It does not undo what they have done.
func (sc *Schedule) breakOff(step string) {
	if !sc.works(step) {
		return
	}
	sc.terminals.InterruptAll(step)
	for _, e := range slices.Clone(sc.errands) {
		if e.step == step {
			e.Done()
		}
	}
}
