package session

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
)

// clients returns the clients of a changed run. Those that the original keeps until nearly its end never stop, or
// nobody would measure the outages after that.
func (s *Session) clients() []scenarios.Client {
	length := cmp.Or(s.Base.Planned, s.Base.For)
	all, nearly := slices.Clone(s.Base.Clients), length-max(length/10, 10*time.Second)
	for i := range all {
		if all[i].Until >= nearly {
			all[i].Until = 0
		}
	}
	return all
}

// Unmeasured returns a sentence if the scenario has stopped its writing clients at the time of a command, or stops them after one. Otherwise it
// returns "".
func (s *Session) Unmeasured() string {
	if len(s.Commands()) == 0 {
		return ""
	}
	now := s.Scenario()
	var instants []time.Duration
	for _, c := range s.Commands() {
		instants = append(instants, c.At)
	}
	for _, at := range append(instants, now.For-1) {
		switch from, until := withoutWriter(now, at); {
		case from == 0:
		case until < now.For:
			return "No client was writing from " + words.Clock(from, now.For) + " to " + words.Clock(until, now.For) + ", so an outage in that time may not show."
		default:
			return "No client was writing after " + words.Clock(from, now.For) + ", so a later outage may not show."
		}
	}
	return ""
}

// withoutWriter returns the period around an instant in which no client writes. from is 0 if one writes then, or if none has begun yet.
func withoutWriter(s *scenarios.Scenario, at time.Duration) (from, until time.Duration) {
	until = s.For
	for i := range s.Clients {
		switch c := &s.Clients[i]; {
		case !c.Writes:
		case c.From > at:
			until = min(until, c.From)
		case c.Until == 0 || c.Until > at:
			return 0, 0
		default:
			from = max(from, c.Until)
		}
	}
	return from, until
}
