package story

import (
	"slices"
	"sort"
	"time"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// MarkKind is the kind of a mark on the time line.
type MarkKind string

// The kinds of marks.
const (
	FaultMark    MarkKind = "fault"    // a step begins that breaks or changes something
	HealMark     MarkKind = "heal"     // … and its effect ends
	ElectionMark MarkKind = "election" // a leader or primary is elected
	SplitMark    MarkKind = "split"    // an election with several candidates and no winner
	LossMark     MarkKind = "loss"     // a primary is lost
	RecoverMark  MarkKind = "recover"  // … and clients can write again
	PassMark     MarkKind = "pass"     // an expectation that was decided before the end is met
	FailMark     MarkKind = "fail"     // an expectation is not met, an invariant is violated, a step failed, or there are two primaries
)

// Mark is an instant that users want to jump to.
type Mark struct {
	Kind MarkKind
	At   time.Duration
	Seq  int    // the number of the event
	Text string // the event as a sentence, including its subject
}

func marksOf(rec *record.Recording) (marks []Mark) {
	quiet, crowned := quietSteps(rec.Scenario), map[int]bool{}
	for i := range rec.Primaries {
		crowned[rec.Primaries[i].Because] = true
	}
	for i := range rec.Events {
		e := &rec.Events[i]
		kind := markOf(e)
		if e.Kind == trace.KindMember && crowned[e.Seq] {
			kind = ElectionMark
		}
		if kind == "" || kind == FaultMark && quiet[e.Name] {
			continue
		}
		marks = append(marks, Mark{Kind: kind, At: e.At, Seq: e.Seq, Text: Alone(e)})
	}
	return marks
}

// Alone returns the sentence for an event where its actor is not shown: it adds the name of a peer or a member, which Sentence leaves out.
func Alone(e *record.Event) string {
	text := Sentence(e, record.Headline)
	if e.Kind == trace.KindMember || e.Kind == trace.KindPeer && e.ActorIs(trace.ActorPeer, e.Name) {
		return e.Name + " " + text
	}
	return text
}

// quietSteps returns the steps that get no fault mark: those that heal, whose effects have marks of their own, and commands that only read.
func quietSteps(s *lang.Scenario) map[string]bool {
	quiet := map[string]bool{}
	for i := range s.Steps {
		switch do := s.Steps[i].Do.(type) {
		case lang.Heal:
			quiet[StepName(s, i)] = true
		case lang.Kubectl:
			quiet[StepName(s, i)] = Looks(do)
		case lang.Request:
			quiet[StepName(s, i)] = do.Routine()
		}
	}
	return quiet
}

// Looks reports whether an action is a command that only reads.
func Looks(do lang.Action) bool {
	command, _ := do.(lang.Kubectl)
	return cmdline.ReadOnly(command.Do)
}

// markOf returns the kind of an event's mark, or "". A step that was expected to be refused, and was, is not a failure.
func markOf(e *record.Event) MarkKind {
	switch e.Kind {
	case trace.KindStep:
		switch {
		case e.Verb == trace.VerbBegin:
			return FaultMark
		case e.Verb == trace.VerbHeal:
			return HealMark
		case e.Verb == trace.VerbFail && e.Reason == trace.ReasonRefused:
			return FailMark
		}
	case trace.KindPeer:
		if e.Verb == trace.VerbBecome && e.Reason == trace.ReasonLeader {
			return ElectionMark
		}
	case trace.KindPrimary:
		return map[string]MarkKind{"promote": ElectionMark, "lose": LossMark, "recover": RecoverMark, "split": FailMark}[e.Verb]
	case trace.KindExpectation:
		if e.Reason == trace.ReasonPassed {
			return PassMark
		}
		return FailMark
	case trace.KindInvariant:
		if e.Verb == trace.VerbViolate {
			return FailMark
		}
	}
	return ""
}

// Next returns the first mark after an instant, or with back the last one before it. If kinds are given, only marks of these kinds count. ok is false
// if there is none.
func (s *Story) Next(at time.Duration, back bool, kinds ...MarkKind) (m Mark, ok bool) {
	first, step := sort.Search(len(s.Marks), func(i int) bool { return s.Marks[i].At > at }), 1
	if back {
		first, step = sort.Search(len(s.Marks), func(i int) bool { return s.Marks[i].At >= at })-1, -1
	}
	for i := first; i >= 0 && i < len(s.Marks); i += step {
		if len(kinds) == 0 || slices.Contains(kinds, s.Marks[i].Kind) {
			return s.Marks[i], true
		}
	}
	return Mark{}, false
}
