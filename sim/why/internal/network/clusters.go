package network

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/databases"
	"statefulsim/sim/why/internal/stuck"
)

// The kinds of the findings that are about no object of an API server.
const (
	KindCluster = trace.KindCluster
	KindLink    = "Link"
)

const clustersSource = "kubernetes.io/docs/setup/best-practices/multiple-zones"

// LostCluster reports a cluster without power.
func LostCluster(s *Snapshot) []Finding {
	faults := s.Blackouts(s.Here())
	if len(faults) == 0 || !s.Impatient(faults[0].Begun.At) {
		return nil
	}
	first := faults[0].Begun
	f := Finding{State: "down", Since: first.At, Forever: true, Source: clustersSource, From: stuck.FaultStarts(faults),
		Rule: "All machines of " + s.Here() + " have lost power, those of the control plane too. Kubernetes moves no pod and no client to another cluster. The disks keep their data."}
	if lost := s.LastAbout(trace.KindCluster, s.Here(), trace.VerbCrash, ""); lost != nil {
		f.From = append(f.From, lost.Seq)
	}
	f.Cure = []Cure{stuck.Repair("restore the power in " + s.Here())}
	f.Cure[0].Note = databases.ReturnsAsPrimary(s)
	leftClients(s, &f)
	return []Finding{stuck.Complete(s, KindCluster+" "+s.Here(), f)}
}

// leftClients adds the clients that still use a cluster which they cannot reach, and the other clusters that they could use.
func leftClients(s *Snapshot, f *Finding) {
	var clients []int
	for i := range s.Rec.Scenario.Clients {
		if _, vain := measure.Unserved(s.Rec, i, s.At); vain && s.Asks(i) {
			clients = append(clients, i)
		}
	}
	f.Goal = stuck.ClusterGoal{Clients: clients}
	n := len(clients)
	if n == 0 {
		return
	}
	f.Details = append(f.Details, stuck.ClientNames(s, clients)+words.Plural(n, " still uses ", " still use ")+s.Here()+words.Plural(n, " and gets", " and get")+" no answer")
	for _, other := range s.Rec.Scenario.ClusterNames() {
		if other != s.Here() && len(s.Blackouts(other)) == 0 && offers(s, other, clients) {
			f.Cure = append(f.Cure, databases.TakeOver(s, other, f))
		}
	}
}

// offers reports whether another cluster has the Services of some clients.
func offers(s *Snapshot, cluster string, clients []int) bool {
	there := snapshot.At(s.Rec.Of(cluster), s.At)
	return there != nil && !slices.ContainsFunc(clients, func(i int) bool {
		c := &s.Rec.Scenario.Clients[i]
		_, has := store.Get[*corev1.Service](there.View, c.Namespace, c.Service)
		return !has
	})
}

// CutLinks reports the links between this cluster and others that carry nothing: one finding for each fault.
func CutLinks(s *Snapshot) (found []Finding) {
	for i := range s.Rec.Cuts {
		c := &s.Rec.Cuts[i]
		if s.Here() == "" || !s.Impatient(c.At) {
			continue
		}
		var links, ends []string
		for _, l := range s.Rec.Scenario.AllLinks() {
			if a, b := l.Between[0], l.Between[1]; stuck.Severs(c, a, b, s.At) && len(s.Blackouts(a))+len(s.Blackouts(b)) == 0 {
				links, ends = append(links, KindLink+" "+l.Name()), append(ends, a, b)
			}
		}
		if !slices.Contains(ends, s.Here()) {
			continue
		}
		way := "between these clusters"
		if c.OneWay || c.Action == "hold" {
			way = "from " + c.From.String() + " to " + c.To.String()
		}
		found = append(found, stuck.Complete(s, links[0], Finding{State: "cut", Since: c.At, Forever: true, Like: links[1:], Source: clustersSource, From: []int{c.Seq},
			Goal: stuck.LinkGoal{CutBy: c.Step},
			Rule: fmt.Sprintf("No message gets through %s. Each cluster goes on by itself, and cannot tell the cut from the loss of the other side.", way),
			Cure: []Cure{stuck.Repair("repair the network between the clusters")}}))
	}
	return found
}
