package world

import (
	"slices"

	"statefulsim/controller/kubectl"
	"statefulsim/sim/trace"
)

// errand is a long operation of a step that ends by itself, such as an upgrade of all nodes.
type errand struct {
	step string
	off  bool // it was cancelled, or is over
}

// errand begins an errand of a step.
func (w *world) errand(step string) *errand {
	e := &errand{step: step}
	w.errands = append(w.errands, e)
	return e
}

// works reports whether an errand of the step is still running.
func (w *world) works(step string) bool {
	return slices.ContainsFunc(w.errands, func(e *errand) bool { return e.step == step })
}

// done ends an errand. The time to recover starts now.
func (w *world) done(e *errand) {
	if e.off {
		return
	}
	e.off = true
	w.errands = slices.DeleteFunc(w.errands, func(other *errand) bool { return other == e })
	w.liveness.disturbed()
	w.ended(e.step)
}

// breakOff cancels the errands of a step. It does not undo what they have done.
func (w *world) breakOff(step string) {
	if !w.works(step) {
		return
	}
	for _, t := range w.terminalsOf(step) {
		t.close()
	}
	for _, e := range slices.Clone(w.errands) {
		if e.step == step {
			w.done(e)
		}
	}
}

// failed ends an errand with an error.
func (w *world) failed(e *errand, err error) {
	if e.off {
		return
	}
	if s := w.stepNamed(e.step); s != nil {
		w.notDone(s, err)
	} else {
		w.Tell(Event{Verb: trace.VerbFail, Kind: trace.KindStep, Name: e.step, Reason: trace.ReasonRefused, Level: Headline,
			Detail: kubectl.InBrief(err), Data: trace.Failed{Err: err}})
	}
	w.done(e)
}
