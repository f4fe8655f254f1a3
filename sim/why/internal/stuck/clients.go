package stuck

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/invariants"
	"statefulsim/sim/trace"
)

// LastError is the last error that a client got, or nil.
func (s *Snapshot) LastError(client int) error {
	name := s.Rec.Scenario.Clients[client].Name
	for i := range slices.Backward(s.Events) {
		if e := &s.Events[i]; e.Kind == trace.KindRequest && e.Verb == trace.VerbFail {
			if of, is := e.Data.(trace.Request); is && of.Client == name {
				return of.Err
			}
		}
	}
	return nil
}

// LastAnswer is the text of lastError, or "".
func (s *Snapshot) LastAnswer(client int) string {
	if err := s.LastError(client); err != nil {
		return err.Error()
	}
	return ""
}

// WritersOf are the clients that write to a set, by their indices.
func (s *Snapshot) WritersOf(set *appsv1.StatefulSet) (clients []int) {
	for i := range s.Rec.Scenario.Clients {
		c := &s.Rec.Scenario.Clients[i]
		service, there := store.Get[*corev1.Service](s.View, c.Namespace, c.Service)
		if !c.Writes || !there || s.ClusterOf(i) != s.Here() {
			continue
		}
		if behind := s.SetBehind(service); behind != nil && behind.UID == set.UID {
			clients = append(clients, i)
		}
	}
	return clients
}

// UnownedClients says which clients stay connected although a Deployment is scaled to 0, because they belong to none; "" if none do.
func (s *Snapshot) UnownedClients() string {
	var clients, stopped []string
	for i := range s.Rec.Scenario.Clients {
		if c := &s.Rec.Scenario.Clients[i]; c.Deployment == "" && s.Asks(i) {
			clients = append(clients, c.Name)
		}
	}
	for deployment := range store.All[*appsv1.Deployment](s.View) {
		if WantedBy(deployment) == 0 {
			stopped = append(stopped, deployment.Name)
		}
	}
	if clients == nil || stopped == nil {
		return ""
	}
	return "the " + words.Plural(len(clients), "client ", "clients ") + words.And(clients) + words.Plural(len(clients), " stays", " stay") + " connected although " + words.And(stopped) + words.Plural(len(stopped), " is", " are") +
		" scaled to 0: if " + words.Plural(len(clients), "it stands", "they stand") + " for these pods, set the key deployment under clients in the scenario"
}

// FailingClients returns the clients of a set of which all or some requests fail, and since when the first of them does.
func (s *Snapshot) FailingClients(set *appsv1.StatefulSet) (clients []int, since time.Duration) {
	since = s.At
	for _, client := range s.ClientsOf(set) {
		first, fails := measure.Unserved(s.Rec, client, s.At)
		if !fails {
			first = s.At
		}
		for i := range slices.Backward(s.Rec.Requests) {
			if r := &s.Rec.Requests[i]; r.Until < first-lull {
				break
			} else if r.Client == client && r.Until <= s.At && r.Outcome != invariants.Acknowledged {
				first, fails = min(first, r.Until), true
			}
		}
		if fails {
			clients, since = append(clients, client), min(since, first)
		}
	}
	return clients, since
}

// lull is the longest time between two failed requests that belong to the same trouble.
const lull = 10 * time.Second

// ClientsOf returns the clients that ask a set at present, by their indices.
func (s *Snapshot) ClientsOf(set *appsv1.StatefulSet) (clients []int) {
	for i := range s.Rec.Scenario.Clients {
		c := &s.Rec.Scenario.Clients[i]
		service, there := store.Get[*corev1.Service](s.View, c.Namespace, c.Service)
		if !there || !s.Asks(i) {
			continue
		}
		if behind := s.SetBehind(service); behind != nil && behind.UID == set.UID {
			clients = append(clients, i)
		}
	}
	return clients
}

// PointTo is the cure that moves clients to another cluster.
func PointTo(s *Snapshot, cluster string, clients []int) Cure {
	c := Manual("point " + ClientNames(s, clients) + " to " + cluster)
	for _, i := range clients {
		c.Simulate(lang.MoveClient{Client: s.Rec.Scenario.Clients[i].Name, To: cluster})
	}
	return c
}

// ClientNames returns "client writer", or "clients shop and billing".
func ClientNames(s *Snapshot, clients []int) string {
	var names []string
	for _, i := range clients {
		names = append(names, s.Rec.Scenario.Clients[i].Name)
	}
	return words.Plural(len(names), "client ", "clients ") + words.And(names)
}
