package steps

import (
	"slices"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"statefulsim/controller/kubectl"
	"statefulsim/sim/internal/world/recorder"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// stepRefused is violated if a step cannot be carried out or never begins.
const stepRefused = "every-step-happens"

// answered handles the result of a command.
func (sc *Schedule) answered(s *State, err error) {
	switch {
	case err == nil && s.Fails != "":
		s.result.Failed = "it should have failed with " + strconv.Quote(s.Fails) + ", but did not"
		sc.unlessOptional(s, "should have failed with "+strconv.Quote(s.Fails)+", but did not")
	case err != nil && s.Fails != "" && (strings.Contains(err.Error(), s.Fails) ||
		string(apierrors.ReasonForError(err)) == s.Fails):
		s.result.Failed, s.result.Err = kubectl.InBrief(err), err
		sc.teller(s).Tell(failure(s.name, trace.ReasonRefusedAsExpected, err))
	case err != nil:
		sc.notDone(s, err)
	}
	sc.stepOver(s)
}

// refused handles a fault that could not be injected. A repetition may find no target, which is not an error.
func (sc *Schedule) refused(s *State, err error, again bool) {
	if again || s.Optional {
		if !again {
			s.result.Failed, s.result.Err = err.Error(), err
		}
		sc.teller(s).Tell(trace.Event{
			Verb: trace.VerbSkip, Kind: trace.KindStep, Name: s.name, Reason: trace.ReasonSkipped, Detail: err.Error(),
			Level: trace.Headline,
		})
	} else {
		sc.notDone(s, err)
	}
	sc.stepOver(s)
}

// notDone reports that a step could not be carried out.
func (sc *Schedule) notDone(s *State, err error) {
	s.result.Failed, s.result.Err = kubectl.InBrief(err), err
	sc.teller(s).Tell(failure(s.name, trace.ReasonRefused, err))
	sc.unlessOptional(s, "could not be carried out: "+kubectl.InBrief(err))
}

// failure returns the event about a step that has failed.
func failure(step, reason string, err error) trace.Event {
	return trace.Event{
		Verb: trace.VerbFail, Kind: trace.KindStep, Name: step, Reason: reason, Level: trace.Headline,
		Detail: kubectl.InBrief(err), Data: trace.Failed{Err: err},
	}
}

// unlessOptional fails the run because of a step, unless the step is optional.
func (sc *Schedule) unlessOptional(s *State, message string) {
	if !s.Optional {
		message = "the step at " + s.Pos.String() + " " + message
		recorder.AddViolation(sc.rec, record.Violation{Invariant: stepRefused, At: sc.run.Now(), Message: message})
	}
}

// Finish reports, at the end of a run, the steps that never began.
func (sc *Schedule) Finish() {
	for _, s := range sc.steps {
		switch {
		case s.begun, sc.notReached(s), sc.scenario.OpenEnded(): // a session ends when its user stops it
		case s.When != nil:
			sc.unlessOptional(s, "never began: "+s.When.String()+" did not hold early enough")
		default:
			sc.unlessOptional(s, "never began: "+strings.Join(sc.notOver(s.Follows), " and ")+
				" was not over early enough")
		}
	}
}

// notReached reports whether a step of a runbook never began because an earlier one failed, which is reported already.
func (sc *Schedule) notReached(s *State) bool {
	return s.Phase != "" && slices.ContainsFunc(s.Follows, func(name string) bool {
		first := sc.Named(name)
		return first != nil && (first.stopsRunbook() || !first.begun && sc.notReached(first))
	})
}

// notOver returns the steps that are not over or, if all are over, all of them.
func (sc *Schedule) notOver(names []string) []string {
	var open []string
	for _, name := range names {
		if s := sc.Named(name); s == nil || !s.over {
			open = append(open, name)
		}
	}
	if open == nil {
		return names
	}
	return open
}
