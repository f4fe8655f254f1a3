package network

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/stuck"
)

// held is a container that waits for an address.
type held struct {
	*Snapshot
	f       *Finding
	pod     *corev1.Pod
	name    string // the container's
	address lang.Address
	trace.Waiting
}

// AwaitsServer explains a pod of which a container waits for an address, or has given that up and is started again.
func AwaitsServer(s *Snapshot, pod *corev1.Pod) *Finding {
	if pod.DeletionTimestamp != nil || condition.PodReady(pod) || condition.PodTerminal(pod) || !s.NodeReports(pod) {
		return nil
	}
	for _, list := range [][]corev1.Container{pod.Spec.InitContainers, pod.Spec.Containers} {
		for i := range list {
			if f := awaits(s, pod, list[i].Name); f != nil {
				return f
			}
		}
	}
	return nil
}

// awaits explains a container that waits for an address; nil if it does not, or not for long.
func awaits(s *Snapshot, pod *corev1.Pod, name string) *Finding {
	var first, last *record.Event
	created := s.LastAbout("Pod", snapshot.NameOf(pod), trace.VerbCreate, "")
	s.Last(trace.KindContainer, snapshot.NameOf(pod)+"/"+name, func(e *record.Event) bool {
		w, is := e.Data.(trace.Waiting)
		if created != nil && e.Seq < created.Seq || is && w.Because == nil {
			return true // it is about another pod, or the wait was over then
		}
		if is {
			first, last = e, cmp.Or(last, e)
		}
		return false
	})
	if first == nil || !s.Impatient(first.At) {
		return nil
	}
	h := &held{Snapshot: s, pod: pod, name: name, f: &Finding{State: snapshot.StateOf(pod), Since: first.At, From: []int{last.Seq}, Source: "pkg/kubelet/status/generate.go:GenerateContainersReadyCondition"}}
	if slices.ContainsFunc(pod.Spec.InitContainers, func(c corev1.Container) bool { return c.Name == name }) {
		h.f.Source = "pkg/kubelet/kuberuntime/kuberuntime_container.go:computeInitContainerActions"
	}
	h.Waiting, _ = last.Data.(trace.Waiting)
	address, err := lang.ParseAddress(h.For)
	if err != nil {
		return nil
	}
	h.address = address
	h.f.Rule = fmt.Sprintf("%s waits for %s. The pod cannot be Ready until then.", name, h.For)
	h.f.Details = []string{"its last attempt: " + h.Because.Error()}
	if e := pods.EndedByProbe(s, pod); e != nil && e.Spec.Name == name {
		h.f.Details = append(h.f.Details, fmt.Sprintf("its %s probe fails meanwhile, which has caused %s", e.Kind, words.Count(len(e.Kills), "restart")))
	}
	h.explain()
	return h.f
}

// explain finds what is wrong with what the container waits for.
func (h *held) explain() {
	service, hostname := h.service()
	switch {
	case h.imported():
	case service == nil:
		missing := h.address.Services(h.pod.Namespace)[0]
		h.forever(fmt.Sprintf("There is no Service %s in namespace %s.", missing.Name, missing.Namespace),
			stuck.Manual("create Service "+missing.Name+" or correct the name in the command of "+h.name))
		if was, deleted := h.LastDeleted(store.Service, missing.Namespace, missing.Name); was != nil {
			file := "service-" + missing.Name + ".yaml"
			h.f.Files, h.f.Accused = map[string][]lang.Manifest{file: {{Object: was}}}, deleted.Seq
			h.f.Cure = []Cure{stuck.Applying(kubecmd.Apply(file), file, "the Service"+stuck.AsItWas)}
		}
	case errors.Is(h.Because, trace.ErrNoPort):
		h.forever(fmt.Sprintf("Service %s has no port %d, only %s.", service.Name, h.address.Port, portsOf(service)),
			stuck.Manual("add the port to Service "+service.Name+" or correct the port in the command of "+h.name))
	case h.closedPort(service, hostname), h.unresolved(service), h.nameless(service, hostname):
	case stuck.LeadsTo(service, h.pod):
		h.own(service, hostname)
	default:
		h.others(service, hostname)
	}
}

// service is the Service that the address is about, with the hostname of one of its pods if it is that pod's; nil if there is none.
func (h *held) service() (service *corev1.Service, hostname string) {
	for _, is := range h.address.Services(h.pod.Namespace) {
		if service, found := store.Get[*corev1.Service](h.View, is.Namespace, is.Name); found {
			return service, is.Pod
		}
	}
	return nil, ""
}

// own explains a container that waits for pods of its own kind.
func (h *held) own(service *corev1.Service, hostname string) {
	set := h.SetOf(h.pod)
	_, made := store.Get[*corev1.Pod](h.View, h.pod.Namespace, hostname)
	switch {
	case hostname != "" && !made && set != nil && !stuck.Parallel(set):
		h.forever(fmt.Sprintf("Under OrderedReady the set creates %s only when %s is Ready: each waits for the other.", hostname, h.pod.Name))
		again, files := stuck.AllAtOnce(h.Snapshot, set, identity.Replicas(set), service)
		h.f.Cure, h.f.Files = append(h.f.Cure, again), files
	case !service.Spec.PublishNotReadyAddresses && h.address.Port == 0:
		h.forever(fmt.Sprintf("A pod behind Service %s gets a DNS name only once it is Ready, unless the Service sets publishNotReadyAddresses: true. "+
			"%s is Ready only after %s: each waits for the other.", service.Name, h.pod.Name, h.over()),
			stuck.Typed(stuck.Publishing(service, true), "pods then get DNS names while they are still starting"))
	case h.address.Port == 0:
		h.unknownYet(service)
	case hostname == h.pod.Name || len(h.ready(service)) == 0:
		h.forever(fmt.Sprintf("Nothing serves behind %s before %s: the set waits for its own pods.", h.address.Host, h.over()),
			stuck.Manual(h.free()+", or have it wait only for the name, with publishNotReadyAddresses: true in Service "+service.Name))
	default:
		h.others(service, hostname)
	}
}

// over describes the end of the wait: an init container ends then, and any other goes on.
func (h *held) over() string {
	if h.ends() {
		return h.name + " has finished"
	}
	return h.name + " has finished waiting"
}

// ends reports whether the container is an init container, and no sidecar.
func (h *held) ends() bool {
	return slices.ContainsFunc(h.pod.Spec.InitContainers, func(c corev1.Container) bool { return c.Name == h.name && c.RestartPolicy == nil })
}

// free is how the first pod gets by without the wait. What the container writes into a volume is for others, so that it has to stay.
func (h *held) free() string {
	containers := h.pod.Spec.InitContainers
	at := slices.IndexFunc(containers, func(c corev1.Container) bool { return c.Name == h.name })
	if !h.ends() || len(containers[at].VolumeMounts) > 0 {
		return "make " + h.name + " skip that wait in the first pod"
	}
	return "remove " + h.name + " from the template"
}

// others explains a container that waits for a server of another kind.
func (h *held) others(service *corev1.Service, hostname string) {
	behind := h.behind(service)
	if len(behind) == 0 {
		if stuck.WithoutSelector(service, h.f) {
			return
		}
		if server := h.server(service); server != nil {
			h.scaledDown(service, server)
			return
		}
		h.forever(fmt.Sprintf("Service %s selects no pod (%s).", service.Name, labels.Set(service.Spec.Selector)), stuck.Manual("start the workload behind Service "+service.Name))
		return
	}
	h.f.Hoped, h.f.Until = true, "a pod behind Service "+service.Name+" is Ready"
	if hostname != "" {
		h.f.Until = "the pod " + hostname + " is Ready"
	}
	if len(h.ready(service)) == 0 {
		h.f.Rule += fmt.Sprintf(" No pod behind Service %s is Ready.", service.Name)
	}
	h.f.Cure = []Cure{stuck.Manual("find out why " + strings.Join(behind, ", ") + " is not serving")}
}

// forever says that nothing that is under way ends the wait.
func (h *held) forever(rule string, cure ...Cure) {
	h.f.Rule += " " + rule
	h.f.Forever, h.f.Cure = true, cure
}

// behind are the pods that a Service selects, and ready those of them that are Ready.
func (h *held) behind(service *corev1.Service) (names []string) {
	for pod := range store.In[*corev1.Pod](h.View, service.Namespace) {
		if stuck.LeadsTo(service, pod) {
			names = append(names, pod.Name)
		}
	}
	return names
}

func (h *held) ready(service *corev1.Service) (names []string) {
	for pod := range store.In[*corev1.Pod](h.View, service.Namespace) {
		if stuck.LeadsTo(service, pod) && snapshot.Settled(pod) {
			names = append(names, pod.Name)
		}
	}
	return names
}

func portsOf(service *corev1.Service) string {
	ports := make([]string, len(service.Spec.Ports))
	for i := range ports {
		ports[i] = strconv.Itoa(int(service.Spec.Ports[i].Port))
	}
	return strings.Join(ports, ", ")
}
