package requests

import (
	"time"

	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
)

// LongestOutage returns how long a client, given by its index in the recording, went without a success in a period: over is the longest gap
// that a success ended, and open the time since the last success.
func LongestOutage(rec *record.Recording, client int, from, until time.Duration) (over, open time.Duration) {
	last := from
	for i := range rec.Requests {
		if r := &rec.Requests[i]; r.Client == client && r.Outcome == invariants.Acknowledged && r.Until > from {
			over = max(over, r.Until-last)
			last = r.Until
		}
	}
	return over, max(until-last, 0)
}

// Refused reports whether clients sent writes in a period, but none succeeded later than grace after the first.
func Refused(rec *record.Recording, from, until, grace time.Duration) bool {
	asked := false
	for i := range rec.Requests {
		r := &rec.Requests[i]
		if !rec.Scenario.Clients[r.Client].Writes || r.From > until || r.Until <= from {
			continue
		}
		if r.Outcome == invariants.Acknowledged && r.Until > from+grace && r.Until <= until {
			return false
		}
		asked = true
	}
	return asked
}

// Lost returns the number of acknowledged writes that are missing at the end, for all clients.
func Lost(rec *record.Recording) (n int) {
	for i := range rec.Clients {
		n += rec.Clients[i].Lost
	}
	return n
}

// Unserved returns since when a client, given by its index in the recording, has been without a success at an instant. It reports false if the client
// has not asked in vain since then.
func Unserved(rec *record.Recording, client int, at time.Duration) (since time.Duration, vain bool) {
	since = rec.Scenario.Clients[client].From
	for i := range rec.Requests {
		r := &rec.Requests[i]
		if r.Until > at {
			break
		}
		if r.Client != client {
			continue
		}
		if vain = r.Outcome != invariants.Acknowledged; !vain {
			since = r.Until
		}
	}
	return since, vain
}

// Served returns when a client, given by its index in the recording, had its first success after an instant. It reports false if there was none.
func Served(rec *record.Recording, client int, after time.Duration) (at time.Duration, served bool) {
	for i := range rec.Requests {
		if r := &rec.Requests[i]; r.Client == client && r.Outcome == invariants.Acknowledged && r.Until > after {
			return r.Until, true
		}
	}
	return 0, false
}

// Outage returns the longest period in which a client, given by its index in the recording, asked in vain between two successes. Both instants are 0 if there is none.
func Outage(rec *record.Recording, client int) (from, until time.Duration) {
	last, vain := time.Duration(-1), false
	for i := range rec.Requests {
		r := &rec.Requests[i]
		if r.Client != client {
			continue
		}
		if r.Outcome != invariants.Acknowledged {
			vain = true
			continue
		}
		if vain && last >= 0 && r.Until-last > until-from {
			from, until = last, r.Until
		}
		last, vain = r.Until, false
	}
	return from, until
}
