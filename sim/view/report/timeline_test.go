package report

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim"
	"statefulsim/sim/trace"
)

// What a controller fails at again and again is one line, whatever pods it is about and whatever happens elsewhere meanwhile; what it does after that is not.
func TestRepeatedFailures(t *testing.T) {
	refused := func(pod string) sim.Event {
		return sim.Event{Actor: "statefulset-controller", Verb: trace.VerbEvent, Kind: "StatefulSet", Name: "web", Reason: "FailedCreate", Detail: "Create Pod " + pod + " failed", Level: sim.Headline}
	}
	other := sim.Event{Actor: "kubelet/a", Verb: trace.VerbEvent, Kind: "Pod", Name: "db-0", Reason: "BackOff", Detail: "waits", Level: sim.Headline}
	created := sim.Event{Actor: "statefulset-controller", Verb: trace.VerbCreate, Kind: "Pod", Name: "web-1", Level: sim.Headline}
	events := []sim.Event{refused("web-1"), refused("web-2"), other, refused("web-1"), refused("web-2"), created, refused("web-2")}
	for i := range events {
		events[i].Seq, events[i].At = i+1, time.Duration(i)*time.Second
	}
	lines := entriesOf(events, sim.Headline)
	require.Len(t, lines, 4)
	require.Contains(t, lines[0].piece(sim.Headline).text, "(4 times in 2 variations, until 4.000s)")
	require.Equal(t, 1, lines[3].times)
	require.Len(t, entriesOf(events, sim.Normal), len(events), "who asks for more sees each by its number")
}

// Logs that differ break their invariant with every later entry. The timeline says so once.
func TestRepeatedViolations(t *testing.T) {
	var events []sim.Event
	for i, entry := range []string{"68", "69", "70"} {
		events = append(events, sim.Event{Seq: i + 1, At: time.Duration(i) * time.Second, Actor: "invariant", Verb: trace.VerbViolate, Kind: trace.KindInvariant, Name: "state-machines-agree",
			Reason: trace.ReasonViolated, Detail: "after entry " + entry + ", kv-0 and kv-1 have different data", Level: sim.Headline})
	}
	lines := entriesOf(events, sim.Headline)
	require.Len(t, lines, 1)
	require.Contains(t, lines[0].piece(sim.Headline).text, "after entry 68, kv-0 and kv-1 have different data (3 times in 3 variations, until 2.000s)")
}
