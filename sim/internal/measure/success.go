package measure

import (
	"cmp"
	"time"

	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
)

// Silence is the time between the successes of a client. Unlike an Outage, it is known while a run is under way, and
// includes the pauses in which the client did not ask. Conditions read it as maxOutageSeconds.
type Silence struct {
	Since   time.Duration // the last success, or the beginning of the observation
	Until   time.Duration // the end of the observation; 0 if it has none
	longest time.Duration // before Since
}

// Break notes a success.
func (s *Silence) Break(at time.Duration) { s.longest, s.Since = s.Longest(at), at }

// Longest returns the longest silence until an instant, including the present one.
func (s Silence) Longest(now time.Duration) time.Duration {
	return max(s.longest, min(now, cmp.Or(s.Until, now))-s.Since)
}

// LongestSilence returns the longest time within a period in which a client had no success.
func LongestSilence(rec *record.Recording, client int, from, until time.Duration) time.Duration {
	s := Silence{Since: from}
	for i := range rec.Requests {
		if r := &rec.Requests[i]; serves(r, client) && from < r.Until && r.Until <= until {
			s.Break(r.Until)
		}
	}
	return s.Longest(until)
}

// Unserved returns a client's last success before an instant, and whether a request has failed since. It looks at
// nothing later, as somebody who diagnoses that instant cannot either.
func Unserved(rec *record.Recording, client int, at time.Duration) (since time.Duration, failing bool) {
	since = rec.Scenario.Clients[client].From
	for i := 0; i < len(rec.Requests) && rec.Requests[i].Until <= at; i++ {
		if r := &rec.Requests[i]; serves(r, client) {
			since, failing = r.Until, false
		} else if r.Client == client {
			failing = true
		}
	}
	return since, failing
}

// Served returns a client's first success after an instant. It reports false if there was none.
func Served(rec *record.Recording, client int, after time.Duration) (at time.Duration, served bool) {
	for i := range rec.Requests {
		if r := &rec.Requests[i]; serves(r, client) && r.Until > after {
			return r.Until, true
		}
	}
	return 0, false
}

// Pause returns a client's wait between a success and an instant, however short it was. Like any Outage, it begins
// with the first request that was hit.
func Pause(rec *record.Recording, client int, served, end time.Duration) Outage {
	o := Outage{Interval: Interval{From: end, Until: min(end, cmp.Or(rec.Scenario.Clients[client].Until, end))}}
	for i := range rec.Requests {
		if r := &rec.Requests[i]; r.Client == client && served < r.Until && r.From < end {
			o.From = min(o.From, max(r.From, served))
			if !serves(r, client) {
				o.Failed++
			}
		}
	}
	return o
}

// WritesRefused reports whether clients sent writes in a period, but none succeeded after its first second.
func WritesRefused(rec *record.Recording, from, until time.Duration) (refused bool) {
	for i := range rec.Requests {
		r := &rec.Requests[i]
		if !rec.Scenario.Clients[r.Client].Writes || r.From > until || r.Until <= from {
			continue
		}
		if r.Outcome == invariants.Acknowledged && r.Until > from+noticeable && r.Until <= until {
			return false
		}
		refused = true
	}
	return refused
}

func serves(r *record.Request, client int) bool {
	return r.Client == client && r.Outcome == invariants.Acknowledged
}
