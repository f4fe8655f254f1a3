package check

import (
	"cmp"
	"math"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"

	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// services measures how the Services that have clients fared from the beginning of the drill on: each as its worst client has it.
func (b *Suite) services(r *run, rec *sim.Recording) []Service {
	all, seen := []Service{}, map[*corev1.Service]int{}
	if len(b.base.clients) == 0 {
		return all
	}
	measured := measure.Of(rec)
	for _, c := range b.base.clients {
		i, is := seen[c.service]
		if !is {
			i, seen[c.service] = len(all), len(all)
			all = append(all, Service{Name: trace.Name(c.service.Namespace, c.service.Name), NoEndpoints: tenths(withoutEndpoints(r.at, rec, c.service))})
		}
		which := slices.IndexFunc(rec.Clients, func(client sim.ClientResult) bool { return client.Name == c.name })
		worst := outage(r.at, rec, &measured.Clients[which])
		seconds, down := tenths(worst.Length()), worst.Open
		all[i].Lost += rec.Clients[which].Lost
		all[i].Old += rec.Clients[which].Old
		if down && !all[i].Down || down == all[i].Down && seconds > all[i].Outage {
			all[i].Share = int(math.Round(100 * worst.Share))
		}
		all[i].Outage, all[i].Down = max(all[i].Outage, seconds), all[i].Down || down
	}
	return all
}

// outage returns a client's worst outage in a drill that begins at an instant. It is open if the client stays down.
func outage(from time.Duration, rec *sim.Recording, client *measure.Client) measure.Outage {
	all := client.Since(from)
	down := measure.Longest(record.Only(all, func(o measure.Outage) bool { return o.Open && o.Length() > unserved }))
	served, _ := measure.Unserved(rec, client.Index, rec.Virtual)
	if since := max(served, from); rec.Virtual-since > unserved { // by no shard, or it could not even send a request
		down = measure.Outage{Interval: measure.Interval{From: cmp.Or(down.From, since), Open: true}}
	}
	if down.Open {
		down.Until = deadline(rec)
		return down
	}
	longest := measure.Longest(all)
	if longest.Length() <= unnoticed || from == 0 { // a start is no outage
		return measure.Outage{}
	}
	whole := measure.Longest(record.Only(all, func(o measure.Outage) bool { return o.Share == 0 }))
	if 2*whole.Length() >= longest.Length() { // nothing was served for most of that time
		longest.Share = 0
	}
	longest.Open = false
	return longest
}

// deadline is until when the state at the end of a run counts. It is later than the end if the run was stopped at a standstill.
func deadline(rec *sim.Recording) time.Duration {
	end := rec.Virtual
	for _, v := range rec.Broken {
		end = max(end, v.At)
	}
	return end
}

// withoutEndpoints is how long altogether a Service had no ready endpoint.
func withoutEndpoints(from time.Duration, rec *sim.Recording, of *corev1.Service) (total time.Duration) {
	if from == 0 {
		return 0
	}
	since, down := from, false
	var seen *store.View
	for i := range rec.Frames {
		f := &rec.Frames[i]
		if f.Store == seen {
			continue
		}
		seen = f.Store
		if down {
			total += max(f.At-max(since, from), 0)
		}
		since, down = f.At, !endpointReady(f.Store, of)
	}
	if down {
		total += max(deadline(rec)-max(since, from), 0)
	}
	return total
}

func endpointReady(view *store.View, of *corev1.Service) bool {
	service, ok := store.Get[*corev1.Service](view, of.Namespace, of.Name)
	if !ok {
		return false
	}
	for slice := range store.ControlledBy[*discoveryv1.EndpointSlice](view, service.UID) {
		if slices.ContainsFunc(slice.Endpoints, func(e discoveryv1.Endpoint) bool { return e.Conditions.Ready != nil && *e.Conditions.Ready }) {
			return true
		}
	}
	return false
}
