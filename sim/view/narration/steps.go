package narration

import (
	"errors"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// command is a step that a person takes.
type command struct {
	at       time.Duration
	step     *lang.Step
	restores bool
}

// begins reports whether an event is the beginning of a step.
func begins(e *record.Event) bool { return e.Kind == trace.KindStep && e.Verb == trace.VerbBegin }

// tellSteps tells the faults and commands, how faults end, and which commands fail.
func (t *teller) tellSteps() {
	steps := map[string]*lang.Step{}
	for i := range t.Rec.Scenario.Steps {
		steps[story.StepName(t.Rec.Scenario, i)] = &t.Rec.Scenario.Steps[i]
	}
	began, ends := map[string]*record.Event{}, map[string]wording{}
	for i := range t.Rec.Events {
		e := &t.Rec.Events[i]
		if e.Kind != trace.KindStep || steps[e.Name] == nil {
			continue
		}
		switch step := steps[e.Name]; e.Verb {
		case trace.VerbBegin:
			began[e.Name], ends[e.Name] = e, t.tellStep(e, step)
		case trace.VerbHeal:
			if ends[e.Name] != nil {
				t.say(e, Good, ends[e.Name]).of(began[e.Name])
			}
		case trace.VerbFail:
			t.tellRefusal(e, began[e.Name], step)
		}
	}
}

// tellStep tells the beginning of a step, and returns the sentence for its end, or nil.
func (t *teller) tellStep(e *record.Event, step *lang.Step) (end wording) {
	if people, is := step.Do.(lang.People); is {
		t.say(e, Plain, waiting(people, step.Phase))
		return nil
	}
	var sentence wording
	tone := Plain
	switch do := step.Do.(type) {
	case lang.Kubectl:
		sentence = t.command(e, do)
	case lang.Request:
		if sentence = join(t.request(e, do)); sentence == nil {
			return nil
		}
	case lang.Admin:
		sentence = join(admin, "runs “", withoutLongBody(do.Command), "” on ", t.target(e, do.Target))
	case lang.CopyClaim:
		sentence = join(admin, copying(do))
	case lang.MoveClient:
		sentence = join(admin, "points ", client(do.Client), " to ", do.To)
	case lang.Demote, lang.Promote, lang.Follow, lang.CutOver, lang.EndConnections:
		sentence = t.sideStep(e, do)
	case lang.TransferLeadership:
		sentence = join(admin, "hands the leadership to ", t.target(e, do.Target))
	default:
		if t.missed(e) {
			return nil
		}
		if a, is := do.(lang.FailProbe); is && a.Own { // its end is not told: that may be the end of the process as well
			t.say(e, Plain, join(t.target(e, a.Target), " answers no to ", strings.ToLower(probe(a.Probe))))
			return nil
		}
		sentence, end = t.fault(e, do)
		tone = Warn
	}
	if tone == Plain && !story.Looks(step.Do) {
		t.commands = append(t.commands, command{e.At, step, t.restores(e, step.Do)})
	}
	if t.stages(step) {
		t.staging = append(t.staging, e.At)
		return nil
	}
	if sentence == nil {
		return end
	}
	if tone == Warn && e.At == 0 { // a fault that is there from the start is a premise, such as an image that does not exist
		if end != nil && t.healed(e) {
			t.say(e, Plain, sentence).of(e)
		}
		return end
	}
	t.causes = append(t.causes, e)
	d := t.say(e, tone, sentence).of(e)
	t.tellCordons(e, d)
	_, d.freezes = step.Do.(lang.Hang)
	d.Cause = true
	return end
}

// healed reports whether the fault that begins with an event ends within the run.
func (t *teller) healed(begin *record.Event) bool {
	return slices.ContainsFunc(t.Rec.Events, func(e record.Event) bool {
		return e.Kind == trace.KindStep && e.Verb == trace.VerbHeal && e.Name == begin.Name
	})
}

// missed reports whether a fault found nothing to hit.
func (t *teller) missed(e *record.Event) bool {
	for i := t.Rec.Place(e.Seq) + 1; i < len(t.Rec.Events) && t.Rec.Events[i].At == e.At; i++ {
		if next := &t.Rec.Events[i]; next.Kind == trace.KindStep && next.Name == e.Name {
			return next.Verb == trace.VerbSkip || next.Verb == trace.VerbFail
		}
	}
	return false
}

// stages reports whether a step only sets the stage: it puts the primary in place before anything has happened, and more is to come. One that
// the author tells is part of the story.
func (t *teller) stages(step *lang.Step) bool {
	_, moves := step.Do.(lang.TransferLeadership)
	all := t.Rec.Scenario.Steps
	told := slices.ContainsFunc(t.Rec.Scenario.Moments, func(p lang.Pause) bool { return slices.Contains(t.Rec.Scenario.Notes[p.Note].After, step.Name) })
	return moves && !told && len(t.causes) == 0 && slices.ContainsFunc(all, func(other lang.Step) bool {
		_, alike := other.Do.(lang.TransferLeadership)
		return !alike && (other.At > step.At || other.When != nil || other.Follows != nil) && !story.Looks(other.Do)
	})
}

// waiting words the time that people need in a phase of a recovery.
func waiting(p lang.People, phase string) string {
	what := map[string]string{"notice": " to notice", "decide": " to decide what to do", "verify": " to check the data"}[phase]
	if p.Assumed {
		return "The team is assumed to take " + words.Span(p.Need) + what
	}
	return "The team takes " + words.Span(p.Need) + what
}

// tellRefusal tells that a step has failed. A command that only looks has nothing to tell, unless a runbook stops at it.
func (t *teller) tellRefusal(e, began *record.Event, step *lang.Step) {
	_, typed := step.Do.(lang.Kubectl)
	field, _ := store.FixedField(e.Err())
	denied, byOperator := errors.AsType[trace.Denied](e.Err())
	switch {
	case began == nil || story.Looks(step.Do) && step.Phase == "":
	case errors.Is(e.Err(), trace.ErrMoveUndone): // which has its own sentence
	case errors.Is(e.Err(), store.ErrEvicting):
		t.say(e, Bad, "The drain gives up")
	case story.Looks(step.Do):
		t.say(e, Bad, admin, "gives up waiting after ", span(e.At-began.At), ", and the runbook ends here")
	case field != "":
		t.say(e, Warn, "The API server rejects that: ", field, " of a StatefulSet cannot be changed")
	case overBudget(e.Err()):
		t.say(e, Warn, "A PodDisruptionBudget refuses that eviction")
	case byOperator:
		t.say(e, Warn, "The operator's webhook rejects that: ", clipped(string(denied)))
	case typed && began.At == e.At:
		t.say(e, Warn, "The API server rejects that: ", refusal(e.Err()))
	default:
		t.say(e, Warn, "That does not work: ", refusal(e.Err()))
	}
}

// withoutLongBody shortens a request to a database whose JSON would not fit on a line.
func withoutLongBody(command string) string {
	const most = 100
	if request, _, has := strings.Cut(command, " {"); has && len(command) > most {
		return request + " {…}"
	}
	return command
}
