package world

import "statefulsim/sim/trace"

// Event is one line of the trace: what happened, when, and because of which event.
//
// To see its fields: go doc statefulsim/sim/trace.Event
type Event = trace.Event

// Level ranks events by importance for a timeline: Headline, Normal or Detail.
//
// Where it is defined: go doc statefulsim/sim/trace.Level
type Level = trace.Level

// The levels, from events that are always shown to those that only a whole trace shows.
const (
	Headline = trace.Headline // faults, failovers, verdicts, pods that become Ready or are deleted
	Normal   = trace.Normal   // every write to the API server, and the actions of kubelets
	Detail   = trace.Detail   // messages, probes, requests
)

// FirstDifference compares the recorded events of two traces. It returns the number of the first line that differs, counted from 1, and both
// lines ("" if a trace has ended), or 0 if there is no difference.
func FirstDifference(a, b []Event) (line int, inA, inB string) { return trace.FirstDifference(a, b) }

// DisplayName returns the name of an object as in events: prefixed by its namespace unless that is "default".
func DisplayName(namespace, name string) string { return trace.Name(namespace, name) }
