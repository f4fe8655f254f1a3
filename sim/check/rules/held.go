package rules

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/scenarios/software/waits"
)

// neverUp finds sets whose first pod waits for something that comes only after it.
func neverUp(s *subject) []Spot { return append(s.held(), waitsForItself(s)...) }

// heldUp says which init container or hook keeps the set from starting; "" if none does.
func (m *Manifests) heldUp(s *Set) string {
	if found := (&subject{s, m}).held(); found != nil {
		return found[0].What
	}
	return ""
}

// step is a command that has to succeed before the kubelet starts some containers of its pod.
type step struct {
	who, path, why string
	in             *corev1.Container
	words          []string
	before         []corev1.Container
	hook           bool
}

// steps are the init containers, and the postStart hooks: the kubelet starts the containers in turn, and waits for the hook of each
// (pkg/kubelet/kuberuntime/kuberuntime_container.go:startContainer). After a sidecar, anything may answer.
func (s *subject) steps() (all []step) {
	pod := &s.Spec.Template.Spec
	for i := range pod.InitContainers {
		c := &pod.InitContainers[i]
		if c.RestartPolicy != nil {
			return all
		}
		all = append(all, step{who: "the init container " + c.Name, path: fmt.Sprintf("%s.initContainers[%d]", PodSpec, i), in: c, words: slices.Concat(c.Command, c.Args), before: pod.Containers,
			why: "The server starts only after all init containers succeed, so the pod stays in Init. Move this step to a Job that calls the Service."})
	}
	for i := range pod.Containers {
		if c := &pod.Containers[i]; c.Lifecycle != nil && c.Lifecycle.PostStart != nil && c.Lifecycle.PostStart.Exec != nil {
			all = append(all, step{who: "the postStart hook of " + c.Name, path: fmt.Sprintf("%s.containers[%d].lifecycle.postStart", PodSpec, i), in: c, words: c.Lifecycle.PostStart.Exec.Command, before: pod.Containers[i+1:], hook: true,
				why: "Until the hook succeeds, the kubelet starts no more containers and the pod is not Ready. Move this step to a Job that calls the Service."})
		}
	}
	return all
}

// held finds such steps that need an answer from the set itself when it starts for the first time.
func (s *subject) held() (spots []Spot) {
	beginners := 1
	if s.Spec.PodManagementPolicy == appsv1.ParallelPodManagement {
		beginners = max(s.Replicas, 1)
	}
	for _, one := range s.steps() {
		what := s.needsItself(&one, 0)
		for pod := 1; pod < beginners && what != ""; pod++ {
			if s.needsItself(&one, pod) == "" {
				what = "" // that one begins
			}
		}
		if what != "" {
			spots = append(spots, Spot{Path: one.path, What: what, Why: one.why, Explains: []string{"start"}})
		}
	}
	return spots
}

// needsItself says which address of the set a step needs in one pod; "" if it needs none.
func (s *subject) needsItself(one *step, pod int) string {
	if len(one.words) == 0 {
		return ""
	}
	c := *one.in
	var hook []string
	if one.hook {
		hook = one.words
	}
	for _, address := range waits.Needs(s.pod(pod), c.Name, hook) {
		local := address.Host == waits.Local || address.Host == s.Pod(pod)
		if local && !s.Spec.Template.Spec.HostNetwork && s.opensPort(one.before, address.Port) && !(one.hook && s.opensPort([]corev1.Container{c}, address.Port)) {
			return fmt.Sprintf("%s needs an answer from %s, but the container that listens there is in the same pod and starts later", one.who, address)
		}
		for _, at := range address.Services(s.Namespace) {
			service := s.Manifests.service(at.Namespace, at.Name)
			if service != nil && s.onlyBehind(service) && !(one.hook && (service.Spec.PublishNotReadyAddresses || at.Pod == s.Pod(pod))) {
				return fmt.Sprintf("%s needs an answer from %s, which routes only to the pods of this set", one.who, address)
			}
		}
	}
	return ""
}

// opensPort reports whether one of some containers names a port, or runs a server that listens there.
func (s *subject) opensPort(containers []corev1.Container, port int) bool {
	return slices.ContainsFunc(containers, func(c corev1.Container) bool {
		server := s.serverIn(&c)
		return server != nil && profile.Value(server, fact.Port) == int64(port) || namesPort(&c, int32(port))
	})
}

// onlyBehind reports whether a Service leads to the pods of the set, and to no others of the manifests.
func (s *subject) onlyBehind(service *corev1.Service) bool {
	return Selects(service, s.Set, "") && !slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
		template := templateOf(m.Object)
		_, isSet := m.Object.(*appsv1.StatefulSet)
		if template == nil || m.Object.GetNamespace() != s.Namespace || isSet && m.Object.GetName() == s.Name {
			return false
		}
		return labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(template.Labels))
	})
}
