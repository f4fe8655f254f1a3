package stuck

import (
	"maps"
	"slices"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// longest is how many steps of a chain are shown.
const longest = 10

// chain reads back what led to the events, oldest first. Messages, requests, and changes and steps that say nothing are left out; of a chain that
// is still long its middle is.
func chain(s *Snapshot, from []int) []Step {
	seen := map[int]bool{}
	for _, seq := range from {
		for e := s.Event(seq); e != nil && !seen[e.Seq]; e = s.Event(e.Cause) {
			seen[e.Seq] = true
		}
	}
	var steps []Step
	_, dated := s.Rec.Clock.Date(0) // what the copy does is not the history of the real cluster
	for _, seq := range slices.Sorted(maps.Keys(seen)) {
		if e := s.Event(seq); seq < 0 {
			steps = append(steps, Step{Seq: seq, At: e.At, Actor: e.Actor, What: snapshot.Recalled(e)})
		} else if !dated && tells(e) && !s.ChangesNothing(e) {
			step := Step{Seq: e.Seq, At: e.At, Actor: e.Actor, What: story.Sentence(e, record.Headline)}
			if e.Cluster != s.Here() {
				step.Cluster = e.Cluster
			}
			steps = append(steps, step)
		}
	}
	steps = shortened(s, steps)
	for i := 1; i < len(steps); i++ {
		e, next := s.Event(steps[i-1].Seq), s.Event(steps[i].Seq)
		steps[i-1].repeated = e.Kind == trace.KindStep && e.Verb == trace.VerbBegin && next.Kind != trace.KindStep && next.Actor == e.Actor && next.Cause == e.Seq
	}
	return steps
}

// shortened leaves out the middle of a long chain, but no step of the scenario.
func shortened(s *Snapshot, steps []Step) (kept []Step) {
	for i, step := range steps {
		if i < longest/2 || i >= len(steps)-longest/2 || s.Event(step.Seq).Kind == trace.KindStep {
			kept = append(kept, step)
		}
	}
	return kept
}

// tells reports false for what only a whole trace shows, and for what merely goes its usual way.
func tells(e *record.Event) bool {
	switch {
	case e.Verb == trace.VerbCreate && e.Kind == store.Node.String() && e.At == 0: // the cluster has nodes
		return false
	case e.Level == record.Headline:
		return true
	case e.Level == record.Detail || e.Kind == "Lease":
		return false
	case e.Verb == trace.VerbUpdate && e.Kind == "Pod":
		change, _ := e.Data.(trace.PodChange)
		return change.Node != ""
	case e.Verb == trace.VerbUpdate:
		return e.Detail != "" && e.Kind != "VolumeAttachment" && e.Kind != "EndpointSlice"
	}
	return true
}
