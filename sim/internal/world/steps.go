package world

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"statefulsim/controller/kubectl"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/trace"
)

// stepRefused is violated if a step cannot be carried out or never begins.
const stepRefused = "every-step-happens"

// stepState is a step of the scenario with its progress.
type stepState struct {
	*scenarios.Step
	name      string
	in        *watched      // the cluster that it is done to
	due       bool          // its condition has held, and it begins after a delay
	begun     bool          // it has begun at least once
	over      bool          // its fault is healed or its command has ended, and it is not repeated
	next      *engine.Event // its next repetition, or nil
	waits     int           // how many of the steps that it follows are not over
	result    StepResult
	followers []*stepState
	reply     func(apiAnswer) // gets the answer to its request; may be nil
}

// schedule queues further steps of the scenario: those at a fixed time, those that wait for a condition, and those that follow others.
func (w *world) schedule(steps []scenarios.Step) {
	known := len(w.steps)
	for i := range steps {
		step := &steps[i]
		name := step.Name
		if name == "" {
			name = fmt.Sprintf("step %d", known+i+1)
		}
		w.addStep(step, name)
	}
	for _, s := range w.steps[known:] {
		begin := func() { w.Because(0, "step", func() { w.begin(s) }) }
		switch {
		case s.When != nil:
			w.judge.waiting = append(w.judge.waiting, &waiting{s.When, readsOf(s.When), func() {
				s.due = true
				w.Loop.Push(w.Now()+s.After+1, begin)
			}})
		case len(s.Follows) > 0:
			s.waits = len(s.Follows)
			for _, name := range s.Follows {
				if first := w.stepNamed(name); first != nil {
					first.followers = append(first.followers, s)
				}
			}
		default:
			w.Loop.Push(s.At, begin)
		}
	}
}

// teller returns whose events those about the step are: its cluster's, or those of the whole run.
func (s *stepState) teller() *core.Run {
	if lang.Global(s.Do) {
		return s.in.world.Run
	}
	return s.in.Run
}

func (w *world) addStep(step *scenarios.Step, name string) *stepState {
	s := &stepState{Step: step, name: name, in: w.in(step.Cluster())}
	if w.steps = append(w.steps, s); w.named[name] == nil {
		w.named[name] = s
	}
	return s
}

func (w *world) stepNamed(name string) *stepState { return w.named[name] }

// begin carries out a step, and queues its end and its repetition.
func (w *world) begin(s *stepState) {
	again := s.begun
	s.begun, w.disrupted = true, true
	if !again {
		s.result.Began, s.result.From = true, w.Now()
	}
	w.repeat(s)
	w.judge.stepBegan(s.name)
	w.liveness.disturbed()
	seq := s.teller().Tell(Event{Verb: trace.VerbBegin, Kind: trace.KindStep, Name: s.name, Reason: trace.ReasonStep, Detail: lang.Brief(s.Do),
		Data: began(s.Do), Level: levelOf(s.Do)})
	w.Because(seq, "step", func() {
		if command, ok := s.Do.(scenarios.Kubectl); ok {
			s.in.kubectl(command, s.name, func(err error) { w.Because(seq, "step", func() { w.answered(s, err) }) })
		} else if request, ok := s.Do.(scenarios.Request); ok {
			if answer := s.in.request(request, s.name); s.reply != nil {
				s.reply(answer)
			}
		} else if err := s.in.inject(s.Do, s.name, seq); err != nil {
			w.refused(s, err, again)
			return
		}
		if s.For > 0 {
			w.After(s.For, func() { w.heal(s.name) })
		}
		w.stepOver(s)
	})
}

// repeat queues the next repetition of a step.
func (w *world) repeat(s *stepState) {
	s.next = nil
	at := w.Now() + s.Every
	if s.Every > 0 && (at < w.Scenario.For || w.Scenario.OpenEnded()) && (s.Until == 0 || at < s.Until) {
		s.next = w.Loop.Push(at, func() { w.Because(0, "step", func() { w.begin(s) }) })
	}
}

// endRepetition stops the repetition of the named step, or with "" of all steps that have begun.
func (w *world) endRepetition(name string) {
	for _, s := range w.steps {
		if s.next != nil && (name == "" || s.name == name) {
			s.next.Cancel()
			s.next = nil
			w.stepOver(s)
		}
	}
}

// stepOver starts the steps that follow this one if it is over: if it is not repeated, and none of its effects last.
func (w *world) stepOver(s *stepState) {
	if !s.begun || s.over || s.next != nil || w.underWay(s.name) || s.stopsRunbook() {
		return
	}
	s.over = true
	s.result.Over, s.result.Until = true, w.Now()
	cause := w.Cause
	for _, f := range s.followers {
		typedTogether := w.Scenario.Planned > 0 && s.Optional && f.Optional
		if typedTogether && s.result.Failed != "" { // as with && in a shell
			continue
		}
		if f.waits--; f.waits == 0 {
			w.Loop.Push(w.Now()+f.After+1, func() { w.Because(cause, "step", func() { w.begin(f) }) })
		}
	}
}

// stopsRunbook reports whether people cannot go on with a runbook because this step of it has failed.
func (s *stepState) stopsRunbook() bool { return s.Phase != "" && !s.Optional && s.result.Failed != "" }

// underWay reports whether a fault of the step is still active, or its command is still running.
func (w *world) underWay(step string) bool {
	return slices.ContainsFunc(w.faults, func(f fault) bool { return f.step == step }) ||
		len(w.terminalsOf(step)) > 0 || w.works(step)
}

// ended is called when an effect of a step has ended.
func (w *world) ended(step string) {
	if s := w.stepNamed(step); s != nil {
		w.stepOver(s)
	}
}

// answered handles the result of a command.
func (w *world) answered(s *stepState, err error) {
	switch {
	case err == nil && s.Fails != "":
		s.result.Failed = "it should have failed with " + strconv.Quote(s.Fails) + ", but did not"
		w.unlessOptional(s, "should have failed with "+strconv.Quote(s.Fails)+", but did not")
	case err != nil && s.Fails != "" && (strings.Contains(err.Error(), s.Fails) || string(apierrors.ReasonForError(err)) == s.Fails):
		s.result.Failed, s.result.Err = kubectl.InBrief(err), err
		s.teller().Tell(Event{Verb: trace.VerbFail, Kind: trace.KindStep, Name: s.name, Reason: trace.ReasonRefusedAsExpected, Level: Headline,
			Detail: kubectl.InBrief(err), Data: trace.Failed{Err: err}})
	case err != nil:
		w.notDone(s, err)
	}
	w.stepOver(s)
}

// refused handles a fault that could not be injected. A repetition may find no target, which is not an error.
func (w *world) refused(s *stepState, err error, again bool) {
	if again || s.Optional {
		if !again {
			s.result.Failed, s.result.Err = err.Error(), err
		}
		s.teller().Tell(Event{Verb: trace.VerbSkip, Kind: trace.KindStep, Name: s.name, Reason: trace.ReasonSkipped, Detail: err.Error(), Level: Headline})
	} else {
		w.notDone(s, err)
	}
	w.stepOver(s)
}

// notDone reports that a step could not be carried out.
func (w *world) notDone(s *stepState, err error) {
	s.result.Failed, s.result.Err = kubectl.InBrief(err), err
	s.teller().Tell(Event{Verb: trace.VerbFail, Kind: trace.KindStep, Name: s.name, Reason: trace.ReasonRefused, Level: Headline,
		Detail: kubectl.InBrief(err), Data: trace.Failed{Err: err}})
	w.unlessOptional(s, "could not be carried out: "+kubectl.InBrief(err))
}

// unlessOptional fails the run because of a step, unless the step is optional.
func (w *world) unlessOptional(s *stepState, message string) {
	if !s.Optional {
		w.violate(stepRefused, "the step at "+s.Pos.String()+" "+message)
	}
}

// judgeSteps reports, at the end of a run, the steps that never began.
func (w *world) judgeSteps() {
	for _, s := range w.steps {
		switch {
		case s.begun, w.notReached(s), w.Scenario.OpenEnded(): // a session ends when its user stops it
		case s.When != nil:
			w.unlessOptional(s, "never began: "+s.When.String()+" did not hold early enough")
		default:
			w.unlessOptional(s, "never began: "+strings.Join(w.notOver(s.Follows), " and ")+" was not over early enough")
		}
	}
}

// notReached reports whether a step of a runbook never began because an earlier one failed, which is reported already.
func (w *world) notReached(s *stepState) bool {
	return s.Phase != "" && slices.ContainsFunc(s.Follows, func(name string) bool {
		first := w.stepNamed(name)
		return first != nil && (first.stopsRunbook() || !first.begun && w.notReached(first))
	})
}

// notOver returns the steps that are not over or, if all are over, all of them.
func (w *world) notOver(names []string) []string {
	var open []string
	for _, name := range names {
		if s := w.stepNamed(name); s == nil || !s.over {
			open = append(open, name)
		}
	}
	if open == nil {
		return names
	}
	return open
}
