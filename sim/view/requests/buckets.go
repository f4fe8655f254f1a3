// Package requests counts the clients' requests in a recording by period, for charts.
package requests

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
)

// Bucket counts a client's requests that ended in one period. It is zero if there were none.
type Bucket struct {
	OK, Failed, Unknown int
	Lost                int           // those in OK that are missing at the end
	Median, Worst       time.Duration // the durations of successful requests; 0 if there were none
}

// Client has the results of one client over time.
type Client struct {
	Name    string
	Writes  bool
	Service string
	Buckets []Bucket // n periods of equal length
}

// InBuckets divides a period into n buckets, for each client in the order of the scenario. Its cost is proportional to the number of requests
// that ended in the period.
func InBuckets(rec *record.Recording, from, until time.Duration, n int) []Client {
	if n < 1 || until <= from {
		return nil
	}
	clients := make([]Client, len(rec.Scenario.Clients))
	for i := range clients {
		spec := &rec.Scenario.Clients[i]
		clients[i] = Client{Name: spec.Name, Writes: spec.Writes, Service: spec.Service, Buckets: make([]Bucket, n)}
	}
	w := window{from, until, until >= rec.Virtual, n}
	w.count(rec, clients)
	for i := range rec.Lost {
		if lost := &rec.Lost[i]; w.holds(lost.At) {
			clients[lost.Client].Buckets[w.bucket(lost.At)].Lost++
		}
	}
	return clients
}

// window is a period divided into buckets. Each bucket includes its start but not its end, except that the last one includes the end of the
// run.
type window struct {
	from, until time.Duration
	closed      bool
	n           int
}

func (w *window) holds(at time.Duration) bool {
	return w.from <= at && (at < w.until || w.closed && at == w.until)
}

func (w *window) bucket(at time.Duration) int {
	return min(int((at-w.from)*time.Duration(w.n)/(w.until-w.from)), w.n-1)
}

// count adds the requests that ended in the window to the clients' buckets.
func (w *window) count(rec *record.Recording, clients []Client) {
	first, _ := slices.BinarySearchFunc(rec.Requests, w.from, func(r record.Request, at time.Duration) int { return cmp.Compare(r.Until, at) })
	took := map[*Bucket][]time.Duration{}
	for i := first; i < len(rec.Requests) && w.holds(rec.Requests[i].Until); i++ {
		r := &rec.Requests[i]
		b := &clients[r.Client].Buckets[w.bucket(r.Until)]
		switch r.Outcome {
		case invariants.Acknowledged:
			b.OK++
			took[b] = append(took[b], r.Until-r.From)
		case invariants.Failed:
			b.Failed++
		case invariants.Unknown:
			b.Unknown++
		}
	}
	for b, all := range took {
		slices.Sort(all)
		b.Median, b.Worst = (all[(len(all)-1)/2]+all[len(all)/2])/2, all[len(all)-1]
	}
}
