package network

import (
	"errors"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/backups"
	"statefulsim/sim/why/internal/databases"
	"statefulsim/sim/why/internal/stuck"
)

// Unserved reports Services whose clients' requests fail, although nothing is wrong with the pods behind them. If something is, the answer about the Service
// includes that. It is a pass: it returns all findings.
func Unserved(s *Snapshot, found []Finding) []Finding {
	list := stuck.NewList(found...)
	for service := range store.All[*corev1.Service](s.View) {
		clients, since := inVain(s, service)
		unled := func(f Finding) bool { return lacksPrimary(f.Goal) && f.About(stuck.ObjectOf(service)) }
		if clients == nil || !s.Impatient(since) || list.Any(unled) {
			continue
		}
		f := Finding{State: "serves nobody", Symptom: stuck.ServesNobody, Since: since, Forever: true,
			Goal: stuck.ServedGoal{Clients: clients}}
		if s.Rec.Scenario.Clients[clients[0]].Writes {
			f.State, f.Symptom = "takes no writes", stuck.OtherSymptom
		}
		explained, behind := notServing(s, list.Earlier, service, &f)
		if explained {
			list.Add(stuck.Complete(s, stuck.ObjectOf(service), f))
		}
		for _, object := range behind {
			list.Relate(object, stuck.ObjectOf(service))
		}
	}
	return list.Findings()
}

// lacksPrimary reports whether a goal is that writers reach a primary again.
func lacksPrimary(goal stuck.Goal) bool {
	served, _ := goal.(stuck.ServedGoal)
	return served.ReadOnly || stuck.Is[stuck.PrimaryGoal](goal) || stuck.Is[stuck.SwitchedGoal](goal)
}

// inVain returns the clients of a Service whose requests fail, by their indices, and since when: those that write, or else those that read. One that is served is
// enough to say that a Service serves.
func inVain(s *Snapshot, service *corev1.Service) (clients []int, since time.Duration) {
	for _, writes := range []bool{true, false} {
		served := false
		for i := range s.Rec.Scenario.Clients {
			c := &s.Rec.Scenario.Clients[i]
			if c.Writes != writes || c.Service != service.Name || c.Namespace != service.Namespace || !s.Asks(i) {
				continue
			}
			last, fails := measure.Unserved(s.Rec, i, s.At)
			if fails {
				clients, since = append(clients, i), max(since, last)
			}
			served = served || !fails
		}
		if !served && clients != nil {
			return clients, since
		}
		clients, since = nil, 0
	}
	return nil, 0
}

// notServing finds why a Service does not serve. If the findings about objects behind the Service explain that
// already, it returns those objects instead.
func notServing(s *Snapshot, earlier Earlier, service *corev1.Service, f *Finding) (explained bool, behind []string) {
	if lacksPort(s, service, f) || leadsToClosed(s, service, clientPort(s, service), f) {
		return true, nil
	}
	set := s.SetBehind(service)
	if set == nil {
		return leadsNowhere(s, service, f), nil
	}
	for _, explains := range []func(*Snapshot, *appsv1.StatefulSet, *Finding) bool{databases.Fenced, databases.NotPromoted, databases.LacksCopies} {
		if s.Rec.Scenario.Runs.Of(set).Kind == lang.Replicated && explains(s, set, f) {
			return true, nil
		}
	}
	if nameless(s, earlier, service, set, f) {
		return true, nil
	}
	if behind = stuckIn(s, earlier, set); behind != nil {
		return false, behind
	}
	return leadsNowhere(s, service, f) || unreached(s, service, f) || backups.ExplainByErrors(s, service, f), nil
}

// clientPort is the index of the port of a Service that its clients use; -1 if it has none.
func clientPort(s *Snapshot, service *corev1.Service) int {
	var sets []lang.Backend
	if set := s.SetBehind(service); set != nil {
		sets = append(sets, lang.Backend{Spec: &set.Spec.Template.Spec})
	}
	used := lang.ClientPort(service, sets)
	return slices.IndexFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return p.Port == used.Port })
}

// unreached explains a Service whose clients get no answer from any pod while a fault of the network or the names lasts. If a pod answers, even with an error,
// they reach it.
func unreached(s *Snapshot, service *corev1.Service, f *Finding) bool {
	faults, last := s.NetworkFaults(), s.LastError(f.Clients()[0])
	answered := func(err error) bool { return errors.Is(last, err) }
	if len(faults) == 0 || slices.ContainsFunc([]error{record.ErrNotPrimary, record.ErrMaybe, record.ErrForeign, record.ErrNoData, record.ErrRefused}, answered) {
		return false
	}
	f.Rule = fmt.Sprintf("The clients of %s get no answer from the pods behind it while %s.", service.Name, stuck.StillLast(faults))
	if last != nil {
		f.Details = append(f.Details, "their last error: "+last.Error())
	}
	f.Source, f.From = "kubernetes.io/docs/tasks/debug/debug-application/debug-service", stuck.FaultStarts(faults)
	f.Cure = []Cure{stuck.Repair("repair the network or DNS")}
	return true
}

// lacksPort explains a Service whose port leads to a container port by a name that none of its pods has.
func lacksPort(s *Snapshot, service *corev1.Service, f *Finding) bool {
	if service.Spec.ClusterIP == corev1.ClusterIPNone {
		return false
	}
	var pods []string
	for pod := range store.In[*corev1.Pod](s.View, service.Namespace) {
		if !stuck.LeadsTo(service, pod) {
			continue
		}
		backend := lang.Backend{Spec: &pod.Spec}
		for i := range service.Spec.Ports {
			if port := &service.Spec.Ports[i]; port.TargetPort.StrVal == "" || backend.Listens(port) {
				return false
			}
		}
		pods = append(pods, pod.Name)
	}
	if len(pods) == 0 {
		return false
	}
	port := &service.Spec.Ports[0]
	f.Rule = fmt.Sprintf("Port %d of the Service targets the container port named %s, but no container of %s has a port with that name. Such a pod is not an endpoint for that port.",
		port.Port, port.TargetPort.StrVal, words.And(pods))
	f.Source = "staging/src/k8s.io/endpointslice/utils.go:getEndpointPorts; pkg/proxy/endpointslicecache.go:endpointInfoByServicePort"
	target := port.Port
	if pod := selected(s.View, service); len(pod.Spec.Containers[0].Ports) == 1 {
		target = pod.Spec.Containers[0].Ports[0].ContainerPort
	}
	f.Cure = []Cure{retargeted(service, 0, target, "if the pods listen on that port; or name the port in their template")}
	return true
}

// stuckIn returns those of a StatefulSet and its pods that have findings.
func stuckIn(s *Snapshot, earlier Earlier, set *appsv1.StatefulSet) (objects []string) {
	if earlier.Of(stuck.ObjectOf(set)) != nil {
		objects = append(objects, stuck.ObjectOf(set))
	}
	for _, pod := range s.PodsOf(set) {
		if earlier.Of(stuck.ObjectOf(pod)) != nil {
			objects = append(objects, stuck.ObjectOf(pod))
		}
	}
	return objects
}
