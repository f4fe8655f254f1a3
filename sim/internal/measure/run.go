// Package measure says what a run has cost, and which of two runs is worse. All commands take their figures from here,
// so that they agree.
//
//   - [Of] finds the outages of each client and shard.
//   - [LossOf] and [RecoveryPointOf] say which acknowledged writes are gone.
//   - [PodsOf], [LostVolumes] and [LostWithPods] do the same for a real cluster, which has no clients.
//   - [Rest] decides when a run may be judged.
//   - [Outcome] sums these up. [Compare] orders outcomes, and [Judge] says what a change has done to one.
//
// The package reads only recordings and API objects, and makes no text.
package measure

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/record"
)

// Run is a recording with the outages of its clients.
type Run struct {
	Clients []Client // in the order of the scenario

	rec *record.Recording
}

// Client is how one client fared.
type Client struct {
	Index    int              // in the scenario
	Database string           // see DatabaseOf
	Requests []record.Request // in the order in which they ended
	Sharded  bool             // its requests went to several shards
	Outages  []Outage         // in the order in which they began; those of different shards may overlap

	// Startup is its wait for the first start of the database, if that ended before any fault. It is no outage.
	Startup Interval
}

// Of measures the outages of all clients, in all clusters.
func Of(rec *record.Recording) *Run {
	run := &Run{rec: rec}
	homes := map[string]*record.Recording{}
	for i, requests := range requestsByClient(rec) {
		spec := &rec.Scenario.Clients[i]
		if homes[spec.In] == nil {
			homes[spec.In] = rec.Of(rec.Scenario.ClusterOr(spec.In))
		}
		home := homes[spec.In]
		m := meter{
			Client: Client{Index: i, Database: DatabaseOf(home, i), Requests: requests},
			rec:    home,
			causes: disturbances(home),
			pace:   time.Duration(float64(time.Second) / cmp.Or(spec.Rate, 1)),
		}
		m.Sharded = slices.ContainsFunc(requests, func(r record.Request) bool { return r.Part != requests[0].Part })
		if m.Sharded {
			m.Outages = m.shardOutages()
		} else {
			m.Outages = m.outages(requests)
		}
		run.Clients = append(run.Clients, m.Client)
	}
	return run
}

// Since returns the client's outages that go on after an instant, without the time before it.
func (c *Client) Since(at time.Duration) (all []Outage) {
	for _, o := range c.Outages {
		if o.Until > at {
			o.From = max(o.From, at)
			all = append(all, o)
		}
	}
	return all
}

// ServedAgain returns when the clients had recovered from a disaster: at the end of the last outage that began before
// the repair was over. Without a repair, only the longest outage of each client counts.
func (r *Run) ServedAgain(disaster, repaired time.Duration) time.Duration {
	served := disaster
	for i := range r.Clients {
		ended := record.Only(r.Clients[i].Outages, func(o Outage) bool { return !o.Open && o.Until > disaster })
		if repaired == disaster {
			served = max(served, Longest(ended).Until)
		}
		for _, o := range ended {
			if o.From <= repaired {
				served = max(served, o.Until)
			}
		}
	}
	return served
}

// Longest returns the longest of some outages, or the zero value if there are none.
func Longest(all []Outage) (longest Outage) {
	for _, o := range all {
		if o.Length() > longest.Length() {
			longest = o
		}
	}
	return longest
}

// ActiveUntil returns until when a client sends requests.
func ActiveUntil(rec *record.Recording, client int) time.Duration {
	return cmp.Or(min(rec.Scenario.Clients[client].Until, rec.Virtual), rec.Virtual)
}

// requestsByClient counts the requests first, since growing the lists of a long run is slow.
func requestsByClient(rec *record.Recording) [][]record.Request {
	counts := make([]int, len(rec.Scenario.Clients))
	for i := range rec.Requests {
		counts[rec.Requests[i].Client]++
	}
	requests := make([][]record.Request, len(counts))
	for client, count := range counts {
		requests[client] = make([]record.Request, 0, count)
	}
	for _, r := range rec.Requests {
		requests[r.Client] = append(requests[r.Client], r)
	}
	return requests
}
