package cluster

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
)

// Pods with hostNetwork share the address of their node, where each has ports of its own. Who has connected to one of them knows it by that address and the pod's name.

// own returns the address that no other pod has.
func (s *Sandbox) own() string {
	if s.Pod.Spec.HostNetwork {
		return s.ip + "/" + s.Name()
	}
	return s.ip
}

// share makes a pod with hostNetwork answer at the address of its node. Who asks there for nobody in particular reaches one of several such pods: the first one of a
// StatefulSet, if there is any.
func (s *Sandbox) share() {
	all := s.Machine.Cluster.Sandboxes
	all[s.own()] = s
	if has := all[s.ip]; has == nil || has.Set.Name == "" && s.Set.Name != "" {
		all[s.ip] = s
	}
}

// vacate frees the address of a sandbox.
func (s *Sandbox) vacate() {
	all := s.Machine.Cluster.Sandboxes
	if all[s.own()] == s {
		delete(all, s.own())
	}
	if !s.Pod.Spec.HostNetwork || all[s.ip] != s {
		return
	}
	delete(all, s.ip)
	others := slices.SortedFunc(maps.Values(s.Machine.Pods), func(a, b *Sandbox) int { return strings.Compare(a.Name(), b.Name()) })
	for _, other := range others {
		if other != s && other.ip == s.ip {
			other.share()
		}
	}
}

// meant returns the address of its own of the pod that somebody looks for at an address. It is ip if no pods share that, or it is such an address already, and "" if none of them
// is meant.
func (c *Cluster) meant(ip string, is func(*Sandbox) bool) string {
	s := c.Sandboxes[ip]
	if s == nil || !s.Pod.Spec.HostNetwork || ip != s.ip {
		return ip
	}
	found := ""
	for _, other := range s.Machine.Pods {
		if other.ip == ip && is(other) && (found == "" || other.own() < found) {
			found = other.own()
		}
	}
	return found
}

// Behind returns the address of the pod to which a Service leads at one of its endpoints.
func (c *Cluster) Behind(service store.Key, ip string) string {
	of, there := store.Get[*corev1.Service](c.Store.View(), service.Namespace, service.Name)
	if !there || len(of.Spec.Selector) == 0 {
		return ip
	}
	return cmp.Or(c.meant(ip, func(s *Sandbox) bool { return s.behind(of) }), ip)
}

// behind reports whether a Service leads to the pod, whatever role that has.
func (s *Sandbox) behind(service *corev1.Service) bool {
	labels := s.Pod.Labels
	if s.owner != nil {
		labels = s.owner.Spec.Template.Labels
	}
	return s.Pod.Namespace == service.Namespace && lang.LeadsTo(service, labels)
}

// AddressOf returns the address of a pod.
func (c *Cluster) AddressOf(pod *corev1.Pod) string {
	return cmp.Or(c.meant(pod.Status.PodIP, func(s *Sandbox) bool { return s.Pod.UID == pod.UID }), pod.Status.PodIP)
}

// peer returns the address of the member of the process's own set that it looks for at an address.
func (s *seat) peer(ip string) string {
	own := s.p.Sandbox.Set
	if own.Name == "" {
		return ip
	}
	return cmp.Or(s.p.cluster().meant(ip, func(other *Sandbox) bool { return other.Set == own }), ip)
}
