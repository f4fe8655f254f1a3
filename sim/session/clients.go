package session

import (
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
)

// clients returns the clients of the run. Those that the original keeps until nearly its end go on in a longer run, or nobody would measure the
// outages there. They leave the same quiet time at the end, which expectations may need. Without expectations they do not stop at all, so that a
// further command at the end changes nothing before it.
func (s *Session) clients() []scenarios.Client {
	all, nearly := slices.Clone(s.Base.Clients), s.Base.For-max(s.Base.For/10, 10*time.Second)
	for i := range all {
		switch c := &all[i]; {
		case c.Until == 0 || c.Until < nearly:
		case s.expectsNothing():
			c.Until = 0
		default:
			c.Until += s.current().longer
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
