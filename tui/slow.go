package tui

import (
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// patience is how long a start or a deletion may take before it is no longer normal.
const patience = time.Minute

// slowness says how long a pod has been starting or stopping, or "" while that is normal.
func (v *view) slowness(p *story.Pod) string {
	if p.State != story.Waiting && p.State != story.Starting && !(p.Deleting && p.State == story.Ending) {
		return ""
	}
	if been := v.at - v.stateSince(podThing(p), p.State); been >= patience {
		return v.in("for ") + words.Span(been)
	}
	return ""
}

// stateSince returns when a thing entered its state. Waiting for a node and starting on it count as one state.
func (v *view) stateSince(t inspect.Thing, now story.State) (since time.Duration) {
	since = v.at
	lane := v.lane(t)
	if lane == nil {
		return since
	}
	onWay := func(s story.State) bool { return s == story.Waiting || s == story.Starting }
	for _, s := range slices.Backward(lane.Spans) {
		switch {
		case s.From > v.at:
		case s.Until < since || s.State != now && !(onWay(s.State) && onWay(now)):
			return since
		default:
			since = s.From
		}
	}
	return since
}

// look returns the style of a pod's state. A pod that has been starting or stopping for too long looks like a warning.
func (v *view) look(p *story.Pod) style {
	if v.slowness(p) != "" {
		return v.theme.styles.warn
	}
	return v.theme.styles.states[p.State]
}
