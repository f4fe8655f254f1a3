package network

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/why/internal/stuck"
)

// PartlyServed reports databases whose clients keep getting errors between their successes, if nothing else explains that.
func PartlyServed(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		if !s.ReportsState(set) {
			continue
		}
		parts := append(s.PodsAndServices(set), stuck.ObjectOf(set))
		clients, since := s.FailingClients(set)
		if clients == nil || s.At-since < stuck.UsualPatience || slices.ContainsFunc(parts, func(part string) bool { return earlier.Of(part) != nil }) {
			continue
		}
		f := Finding{State: "fails requests", Symptom: stuck.FailsRequests, Since: since, Forever: true,
			Goal: stuck.ServedGoal{Clients: clients, Every: true}, Related: parts,
			Rule:   "Some requests to " + set.Name + " keep failing although no member reports a problem. The last error was: " + s.LastAnswer(clients[0]) + ".",
			Source: "kubernetes.io/docs/tasks/debug/debug-application/debug-service", Cure: []Cure{stuck.Manual("check the members' logs to see what they are waiting for")}}
		if faults := s.NetworkFaults(); len(faults) > 0 {
			f.Details, f.From, f.Cure = []string{stuck.StillLast(faults)}, stuck.FaultStarts(faults), []Cure{stuck.Repair("repair the network or DNS")}
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), f))
	}
	return found
}
