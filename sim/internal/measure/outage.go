package measure

import (
	"slices"
	"time"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
)

// Outage is an interval in which a client's requests failed or stalled. It begins with the fault or the first request
// that was hit, and ends with the next success.
type Outage struct {
	Interval
	First  bool     // no request had succeeded before
	Failed int      // how many requests failed; the others only waited
	Shards []string // that it hit, if the client uses several
	Share  float64  // of the keys that these hold; 0 if it hit all keys
}

const (
	instant    = 100 * time.Millisecond // what happens within this time happens at once
	noticeable = time.Second
	stall      = 2 * time.Second // a wait of this length is an outage, even without an error
)

// meter finds the outages of one client.
type meter struct {
	Client
	rec    *record.Recording // of the client's own cluster
	causes []time.Duration   // see disturbances
	pace   time.Duration     // between two requests
}

// outages finds the outages in the requests to one shard, or to a database without shards.
func (m *meter) outages(requests []record.Request) (all []Outage) {
	sent := make([]time.Duration, len(requests))
	for i := range requests {
		sent[i] = requests[i].From
	}
	slices.Sort(sent)

	var served, recovered time.Duration // the latest success, and the end of the latest outage
	var wait Outage
	waiting := false
	for _, r := range requests {
		succeeded := r.Outcome == invariants.Acknowledged
		straggler := r.From < recovered // it was sent during the last outage
		switch {
		case straggler && !succeeded:
			continue
		case straggler && r.Part != "" && !waiting:
			served = r.Until
			continue
		case !waiting:
			wait, waiting = Outage{Interval: Interval{From: max(r.From, served)}, First: served == 0}, true
			// Requests overlap, so the first to end need not be the first that waited.
			if i, _ := slices.BinarySearch(sent, served+1); i < len(sent) {
				wait.From = min(wait.From, sent[i])
			}
		}
		wait.Until = r.Until
		if !succeeded {
			wait.Failed++
			continue
		}
		served, waiting = r.Until, false
		felt := wait.Length() >= noticeable
		failover := m.backdate(&wait)
		stalled := felt && wait.Length() >= stall
		if !failover && !stalled && wait.Failed == 0 {
			continue
		}
		recovered = wait.Until
		if wait.First && !m.disturbedBy(wait.Until) {
			m.Startup = wait.Interval
		} else {
			all = appendOutage(all, wait)
		}
	}
	if waiting {
		wait.Open, wait.Until = true, max(wait.Until, ActiveUntil(m.rec, m.Index))
		m.backdate(&wait)
		all = appendOutage(all, wait)
	}
	return all
}

// appendOutage continues the last outage if the next one begins as that ends: one lucky request is no recovery.
func appendOutage(all []Outage, next Outage) []Outage {
	if len(all) == 0 || next.From-all[len(all)-1].Until >= 2*instant {
		return append(all, next)
	}
	last := &all[len(all)-1]
	last.Until, last.Open, last.Failed = next.Until, next.Open, last.Failed+next.Failed
	return all
}

// backdate moves the beginning of an outage to its cause, which a client feels only with its next request. It reports
// whether the cause is a failover. The outage and the failover then have the same length.
func (m *meter) backdate(o *Outage) (failover bool) {
	if o.Failed == 0 && o.Length() < instant {
		return false
	}
	asked := o.From
	for i := range m.rec.Failovers {
		f := &m.rec.Failovers[i]
		if f.Set == m.Database && asked-m.pace-instant <= f.At && f.At < o.Until {
			if f.At < asked+noticeable { // a request that was under way is no reason to begin earlier
				o.From = f.At
			}
			return true
		}
	}
	for _, at := range m.causes {
		if asked-m.pace <= at && at <= asked+instant && at < o.Until {
			o.From = at
		}
	}
	return false
}

func (m *meter) disturbedBy(at time.Duration) bool { return len(m.causes) > 0 && m.causes[0] <= at }

// disturbances returns when faults began and commands changed something in a cluster, in order. A step at the very
// start is a premise of the run, such as an image that does not exist.
func disturbances(rec *record.Recording) (all []time.Duration) {
	for i, result := range rec.Steps {
		do, in := rec.Scenario.Steps[i].Do, rec.Scenario.Steps[i].In
		if in != "" && in != rec.Scenario.Here {
			continue
		}
		_, waits := do.(lang.People)
		command, _ := do.(lang.Kubectl)
		acts := !waits && !cmdline.ReadOnly(command.Do)
		if acts && result.Began && result.From > 0 {
			all = append(all, result.From)
		}
	}
	slices.Sort(all)
	return all
}
