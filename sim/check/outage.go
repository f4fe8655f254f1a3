package check

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"

	"statefulsim/controller/store"
	"statefulsim/sim"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/requests"
	"statefulsim/sim/view/story"
)

// services measures how the Services that have clients fared from the beginning of the drill on: each as its worst client has it.
func (b *Suite) services(r *run, rec *sim.Recording) []Service {
	all, seen := []Service{}, map[*corev1.Service]int{}
	if len(b.base.clients) == 0 {
		return all
	}
	told := narration.Of(story.Of(rec)).Outages
	for _, c := range b.base.clients {
		i, is := seen[c.service]
		if !is {
			i, seen[c.service] = len(all), len(all)
			all = append(all, Service{Name: trace.Name(c.service.Namespace, c.service.Name), NoEndpoints: tenths(withoutEndpoints(r.at, rec, c.service))})
		}
		which := slices.IndexFunc(rec.Clients, func(client sim.ClientResult) bool { return client.Name == c.name })
		seconds, down := outage(r.at, rec, which, told[which].Unbroken(r.at))
		all[i].Lost += rec.Clients[which].Lost
		all[i].Old += rec.Clients[which].Old
		share := 0
		if part := partOutage(r.at, rec, which); !down && (part.open || part.seconds > seconds) {
			if part.open || part.seconds > 2*seconds { // otherwise nothing was served for most of that time
				share = part.share % 100
			}
			seconds, down = part.seconds, part.open
		}
		if down && !all[i].Down || down == all[i].Down && seconds > all[i].Outage {
			all[i].Share = share
		}
		all[i].Outage, all[i].Down = max(all[i].Outage, seconds), all[i].Down || down
	}
	return all
}

// outage returns how much of a client's longest outage in the story counts in a card, and whether the client is down at the end.
func outage(from time.Duration, rec *sim.Recording, client int, longest time.Duration) (seconds float64, open bool) {
	since, _ := requests.Unserved(rec, client, rec.Virtual)
	since = max(since, from)
	if open = rec.Virtual-since > unserved; open {
		longest = max(longest, deadline(rec)-since)
	}
	if longest <= unnoticed || from == 0 && !open {
		return 0, open // a start is no outage
	}
	return tenths(longest), open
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
