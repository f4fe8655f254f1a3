package parser

import (
	"slices"
	"time"

	"statefulsim/scenarios/source"
)

// A learner can solve a task about commands in a cluster of sim serve, and hand in the saved session.

// isSession reports whether a learner's file was saved by sim serve, for a task in which its commands count.
func isSession(given *source.Node, change []string) bool {
	served := given.Get("served")
	return served != nil && served.Text == "true" && slices.Contains(change, "steps")
}

// asSession returns the task as the session ran it: served, on its date, and for at least as long. People take more time than a lesson's run.
func asSession(task, session *source.Node) *source.Node {
	for i, k := range session.Keys {
		if k.Name == "served" || k.Name == "endpoints" || k.Name == "begins" || k.Name == "for" && length(session) > length(task) {
			task = source.Put(task, k, session.Values[i])
		}
	}
	return task
}

// length returns how long a scenario runs, or 0 if it does not say so properly.
func length(scenario *source.Node) (d time.Duration) {
	if n := scenario.Get("for"); n != nil {
		d, _ = time.ParseDuration(n.Text)
	}
	return d
}

// ignoredInSession names the faults that a learner caused or healed. It does not compare the rest with the lesson, since a session spells out
// the same world in other words.
func ignoredInSession(root, session *source.Node) (found []source.Problem) {
	own := len(root.Get("steps").Items()) // they come first
	for i, step := range session.Get("steps").Items() {
		if i >= own && !typedByAdmin(step) {
			found = append(found, step.Problem("this step does not count", "the task is to be solved with kubectl; its faults stay as the lesson has them"))
		}
	}
	return found
}
