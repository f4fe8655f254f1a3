package report

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/controller/identity"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// sequence has the events to show for a failover or a fault, in order.
type sequence struct {
	failover *record.Failover // nil: the events are the consequences of a fault
	events   []*record.Event
}

// unrecovered is how much time to show after a loss without a recovery.
const unrecovered = 30 * time.Second

// causesSince returns the events that led from a fault to an event. They begin with the step of the scenario, or with the event from if there
// is no such step.
func causesSince(s *story.Story, seq, from int) []*record.Event {
	chain := s.Chain(seq)
	for i, e := range slices.Backward(chain) {
		if isFault(e) {
			return chain[i:]
		}
	}
	return slices.DeleteFunc(chain, func(e *record.Event) bool { return e.Seq < from })
}

// isFault reports whether an event is the start of a step of the scenario.
func isFault(e *record.Event) bool { return e.Kind == trace.KindStep && e.Verb == trace.VerbBegin }

// causalChain returns the causal chain of a failover: from the cause of the loss to the end of each phase.
func causalChain(s *story.Story, f *record.Failover) []*record.Event {
	told := causesSince(s, f.CauseSeq, f.CauseSeq)
	for _, phase := range f.Phases {
		told = append(told, causesSince(s, phase.Seq, f.CauseSeq)...)
	}
	return inOrder(told)
}

// inOrder sorts events by number and removes duplicates.
func inOrder(events []*record.Event) []*record.Event {
	slices.SortFunc(events, func(a, b *record.Event) int { return cmp.Compare(a.Seq, b.Seq) })
	return slices.CompactFunc(events, func(a, b *record.Event) bool { return a.Seq == b.Seq })
}

// failoverSequence selects the events to show for a failover: its complete causal chain, and then the most relevant other events during the
// failover, up to most. It omits repetitions.
func failoverSequence(s *story.Story, f *record.Failover, most int) sequence {
	told := causalChain(s, f)
	known := map[said]bool{}
	for _, e := range told {
		known[saidOf(e)] = true
	}
	meanwhile := during(s, f)
	if first := slices.IndexFunc(meanwhile, func(e *record.Event) bool { return e.Kind == trace.KindRequest && e.Verb == trace.VerbFail }); first >= 0 {
		told = append(told, meanwhile[first])
	}
	for rank := range ranks {
		for _, e := range meanwhile {
			if len(told) < most && rankOf(e, f) == rank && !known[saidOf(e)] {
				told, known[saidOf(e)] = append(told, e), true
			}
		}
	}
	return sequence{f, inOrder(told)}
}

// said is what a picture shows of an event besides its time. Two events with the same values are repetitions.
type said struct{ actor, text string }

func saidOf(e *record.Event) said { return said{e.Actor, story.Sentence(e, record.Headline)} }

// during returns the events between the loss of a primary and the recovery.
func during(s *story.Story, f *record.Failover) []*record.Event {
	end := f.At + unrecovered
	if f.Recovered {
		end = f.At + f.Recovery
	}
	var events []*record.Event
	for i := s.Rec.Place(f.CauseSeq); i < len(s.Rec.Events) && s.Rec.Events[i].At <= end; i++ {
		events = append(events, &s.Rec.Events[i])
	}
	return events
}

// ranks is the number of ranks.
const ranks = 4

// rankOf returns how relevant an event is to a failover; ranks means not at all. Only events of the database's own pods and of endpoints
// count.
func rankOf(e *record.Event, f *record.Failover) int {
	switch {
	case e.Kind == trace.KindPrimary && e.Name == f.Set:
		return 0
	case e.Kind == trace.KindMessage && e.Reason == "RequestVote" && ofSet(sender(e), f.Set):
		return 1
	case (e.Kind == trace.KindPeer || e.Kind == trace.KindInstance || e.Kind == trace.KindMember) && e.Level == record.Headline && ofSet(e.Name, f.Set):
		return 1
	case e.Kind == "Pod" && (e.Reason == trace.ReasonNotReady || e.Reason == trace.ReasonRole) && ofSet(e.Name, f.Set),
		e.Kind == "EndpointSlice" && e.Verb == trace.VerbUpdate && e.Detail != "":
		return 2
	case e.Kind == trace.KindMessage && e.Reason == "RequestPreVote" && ofSet(sender(e), f.Set):
		return 3
	}
	return ranks
}

// ofSet reports whether a pod belongs to a StatefulSet.
func ofSet(pod, set string) bool {
	of, _ := identity.OfName(pod)
	return of == set
}

// sender returns the pod that sent a message.
func sender(e *record.Event) string {
	m, _ := e.Data.(trace.Message)
	return m.From
}

// farthest is the most events to search for the consequences of a fault.
const farthest = 2000

// faultSequence returns the most important consequences of a run's first fault, without messages, up to most events. It returns nil if there
// was no fault.
func faultSequence(s *story.Story, most int) *sequence {
	for i := range s.Rec.Events {
		if e := &s.Rec.Events[i]; isFault(e) {
			if led := effects(s, e); len(led) > 0 {
				return &sequence{nil, inOrder(append([]*record.Event{e}, mostImportant(led, most-1)...))}
			}
		}
	}
	return nil
}

// effects returns the direct and indirect consequences of an event, without messages and the output of commands. Of repetitions it returns
// only the first.
func effects(s *story.Story, of *record.Event) []*record.Event {
	known := map[said]bool{}
	var told []*record.Event
	for next := []*record.Event{of}; len(next) > 0 && len(told) < farthest; next = next[1:] {
		for _, e := range s.Effects(next[0].Seq) {
			this := saidOf(e)
			if e.Level == record.Detail || e.Kind == trace.KindTerminal || known[this] {
				continue
			}
			known[this] = true
			told, next = append(told, e), append(next, e)
		}
	}
	return told
}

// mostImportant selects up to most events, headlines first.
func mostImportant(events []*record.Event, most int) []*record.Event {
	slices.SortStableFunc(events, func(a, b *record.Event) int { return cmp.Compare(a.Level, b.Level) })
	return events[:min(len(events), most)]
}
