package network

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/stuck"
)

// noNames is the fault because of which no name is resolved, for anybody; nil if there is none.
func noNames(s *Snapshot) *snapshot.Fault {
	for _, fault := range s.DNSFaults() {
		if do, is := fault.Step.Do.(lang.FailDNS); !is || do.Names == "*" && do.From.Kind == "" {
			return &fault
		}
	}
	return nil
}

// nameless explains a Service whose clients do not get its address, although it leads to a pod that is healthy. Problems of the set's other pods are then not the cause.
func nameless(s *Snapshot, earlier Earlier, service *corev1.Service, set *appsv1.StatefulSet, f *Finding) bool {
	var well []string
	for pod := range store.In[*corev1.Pod](s.View, service.Namespace) {
		if stuck.LeadsTo(service, pod) && snapshot.Settled(pod) && earlier.Of(stuck.ObjectOf(pod)) == nil {
			well = append(well, pod.Name)
		}
	}
	g, told, fault := membership.GroupOf(s, set), earlier.Of(stuck.ObjectOf(set)), noNames(s)
	if fault == nil || len(well) == 0 || g != nil && !g.Serves || told != nil && len(told.Clients()) > 0 {
		return false
	}
	f.Rule = fmt.Sprintf("The clients of %s cannot resolve its address: %s is still active. %s, to which it routes, %s Ready.",
		service.Name, fault.Words(), words.And(well), words.Plural(len(well), "is", "are"))
	f.Source, f.From, f.Cure = nameSource, []int{fault.Begun.Seq}, []Cure{stuck.Repair(answerAgain)}
	if _, stopped := fault.Step.Do.(lang.Stop); stopped {
		next := stuck.Manual("for next time: run several CoreDNS pods on different nodes")
		next.Stays = true
		f.Cure = append(f.Cure, next)
	}
	return true
}

const (
	nameSource  = "kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution"
	answerAgain = "get CoreDNS answering again"
)

// unresolved explains a container that waits for a server which is Ready, and whose name it does not get resolved.
func (h *held) unresolved(service *corev1.Service) bool {
	fault := noNames(h.Snapshot)
	if fault == nil || len(h.ready(service)) == 0 {
		return false
	}
	h.forever(fmt.Sprintf("DNS does not resolve the name: %s is still active.", fault.Words()), stuck.Repair(answerAgain))
	h.f.Source, h.f.From = nameSource, append(h.f.From, fault.Begun.Seq)
	return true
}
