// Package trace has the events of a run, and their text format.
package trace

import (
	"fmt"
	"strconv"
	"time"
)

// Event is one line of the trace: what happened, when, and because of which event.
type Event struct {
	Seq     int           // counts all events of the run from 1
	At      time.Duration // since the start of the run
	Cause   int           // Seq of the event that caused this one; 0 is the beginning of the run
	Cluster string        // the cluster in which it happened; "" in a run with only one, and then the trace omits the key
	Actor   string        // who did it: "statefulset-controller", "kubelet/node-a", "raft/mysql-0", "client/writer", "network", "step"
	Verb    string        // what it did: one of the Verb constants, or a word of a kubelet
	Kind    string        // the kind of the object: an API kind, or one of the Kind constants
	Name    string        // the name of the object: "mysql-0", prefixed by its namespace unless that is "default"
	Reason  string        // one word in CamelCase, that of Kubernetes if there is one; may be empty
	Detail  string        // human-readable text; may be empty
	Data    any           // the typed content of Name and Detail; nil if there is only text. Not part of the trace
	Level   Level         // the importance for a timeline; not part of the trace
}

// Has reports whether the data of an event is of a type.
func Has[T any](e *Event) bool {
	_, is := e.Data.(T)
	return is
}

// Level ranks events by importance for a timeline.
type Level uint8

// The levels, from events that are always shown to those that only a whole trace shows.
const (
	Headline Level = iota // faults, failovers, verdicts, pods that become Ready or are deleted
	Normal                // every write to the API server, and the actions of kubelets
	Detail                // messages, probes, requests
)

// Complete sets the detail of an event from its data, if that has a text.
func (e *Event) Complete() {
	if text, ok := e.Data.(fmt.Stringer); ok && e.Detail == "" {
		e.Detail = text.String()
	}
}

// Seconds returns a duration in seconds with three decimals.
func Seconds(d time.Duration) string { return strconv.FormatFloat(d.Seconds(), 'f', 3, 64) + " s" }
