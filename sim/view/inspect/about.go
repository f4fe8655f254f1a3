package inspect

import (
	"slices"
	"strings"

	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// LastEvents returns the last events about a thing up to the one with a number, the newest first. It leaves out minor ones.
func LastEvents(rec *record.Recording, seq int, t Thing) (found []*record.Event) {
	const enough = 6
	events := rec.Events
	for i := range slices.Backward(events[:rec.Place(seq+1)]) {
		if e := &events[i]; isAbout(e, t) {
			if found = append(found, e); len(found) == enough {
				break
			}
		}
	}
	return found
}

// isAbout reports whether an event is about a thing.
func isAbout(e *record.Event, t Thing) bool {
	if t.Kind == "client" {
		return e.ActorIs(trace.ActorClient, t.Name) && (e.Level < record.Detail || e.Verb == trace.VerbFail)
	}
	if e.Level >= record.Detail {
		return false
	}
	switch e.Kind {
	case "Pod", trace.KindPeer, trace.KindInstance, trace.KindContainer:
		return t.Kind == "pod" && e.Pod() == t.Name
	case trace.KindMember:
		return t.Kind == "pod" && e.Name == t.Name
	case "Node", trace.KindMachine:
		return t.Kind == "node" && e.Name == t.Name
	case "PersistentVolumeClaim":
		return t.Kind == "volume" && e.Name == t.Name
	case "Service":
		return t.Kind == "service" && e.Name == t.Name
	case "EndpointSlice":
		owner, _, _ := cutLast(e.Name, '-')
		return t.Kind == "service" && owner == t.Name
	case "StatefulSet", trace.KindPrimary:
		return t.Kind == "statefulset" && e.Name == t.Name
	case trace.KindStep:
		return t.Kind == "fault" && e.Name == t.Name
	case trace.KindComponent:
		return t.Kind == "component" && e.Name == t.Name
	}
	return false
}

// cutLast splits a text at the last occurrence of a character.
func cutLast(s string, at byte) (before, after string, found bool) {
	if i := strings.LastIndexByte(s, at); i >= 0 {
		return s[:i], s[i+1:], true
	}
	return s, "", false
}
