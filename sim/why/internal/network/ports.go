package network

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/stuck"
)

const portsSource = "kubernetes.io/docs/concepts/services-networking/service"

// ProbesClosedPort explains a pod with probes that ask a port at which its process never listens.
func ProbesClosedPort(s *Snapshot, pod *corev1.Pod) *Finding {
	set := s.SetOf(pod)
	if set == nil || pods.StaysReady(s, pod) || pod.DeletionTimestamp != nil || !s.NodeReports(pod) {
		return nil
	}
	since, last := s.Unready(pod), pods.LastFailure(s, pod, kubelet.ProbeFailed.Closed)
	c, open := s.Listener(set, &pod.Spec)
	if last == nil || since == nil || !s.Impatient(since.At) && pods.FirstEnd(s, pod, c.Name) == nil {
		return nil
	}
	var asks, patches []string
	effect := "The pod is not Ready until that probe succeeds."
	for _, p := range pods.ProbesOf(c) {
		if port := lang.ProbedPort(c, p.Probe); port != 0 && !open.Has(port) {
			asks = append(asks, fmt.Sprintf("its %s checks port %d", p.Field, port))
			patches = append(patches, p.Asking(meantPort(s, pod, c, open, port)))
			if p.Kind != kubelet.ReadinessProbe {
				effect = "The kubelet kills and restarts the container each time its " + p.Field + " has failed failureThreshold times in a row."
			}
		}
	}
	correct := pods.Reprobed(set, pod, c, patches, "a probe connects to the container directly, not through a Service")
	return &Finding{
		State: snapshot.StateOf(pod), Since: since.At, Forever: true, From: []int{since.Seq, last.Seq}, Source: "pkg/kubelet/prober/prober.go:runProbe",
		Rule:    fmt.Sprintf("%s listens only on %s, but %s. %s", c.Name, open, words.And(asks), effect),
		Details: []string{"its probe says: " + last.Detail}, Probe: last.Detail,
		Cure: slices.Concat(stuck.Renewal(s, pod), []Cure{correct}, stuck.UndoRollout(s, set, pod)),
	}
}

// ProbesUnknownPort explains a pod with a probe whose port has a name that its container does not have. The kubelet ignores such a probe, and so it never succeeds.
func ProbesUnknownPort(s *Snapshot, pod *corev1.Pod) *Finding {
	f, _ := stuck.NotReadyDraft(s, pod)
	set := s.SetOf(pod)
	if f == nil || set == nil {
		return nil
	}
	for i := range pod.Spec.Containers {
		c := &pod.Spec.Containers[i]
		var fields, patches []string
		for _, p := range pods.ProbesOf(c) {
			if p.Probe != nil && p.Probe.Exec == nil && lang.ProbedPort(c, p.Probe) == 0 {
				fields, patches = append(fields, p.Field), append(patches, p.Asking(pods.Port(c)))
			}
		}
		if len(fields) == 0 || len(fields) == 1 && fields[0] == "livenessProbe" { // which alone keeps no pod from being Ready
			continue
		}
		f.Rule = fmt.Sprintf("%s has no port with the name that its %s %s. The kubelet cannot run such a probe, so the probe never succeeds.", c.Name, words.And(fields), words.Plural(len(fields), "uses", "use"))
		f.Source = "pkg/probe/util.go:findPortByName; " + f.Source
		f.Cure = append(stuck.Renewal(s, pod), pods.Reprobed(set, pod, c, patches,
			"if that is the intended port; or give the port that name"))
		return f
	}
	return nil
}

// meantPort is the open port that was probably meant by a closed one: that to which a Service translates it, or one that the container names, or else the first.
func meantPort(s *Snapshot, pod *corev1.Pod, c *corev1.Container, open lang.Ports, closed int32) int32 {
	var ports []int32
	for service := range store.In[*corev1.Service](s.View, pod.Namespace) {
		for i := range service.Spec.Ports {
			if port := &service.Spec.Ports[i]; port.Port == closed && stuck.LeadsTo(service, pod) {
				ports = append(ports, lang.TargetPort(&pod.Spec, port))
			}
		}
	}
	for _, port := range c.Ports {
		ports = append(ports, port.ContainerPort)
	}
	if at := slices.IndexFunc(ports, open.Has); at >= 0 {
		return ports[at]
	}
	first, _, _ := strings.Cut(string(open), ",")
	number, _ := strconv.ParseInt(first, 10, 32)
	return int32(number)
}

// leadsToClosed explains a Service whose port leads to one at which its pods do not listen; false if it does not.
func leadsToClosed(s *Snapshot, service *corev1.Service, at int, f *Finding) bool {
	pod := selected(s.View, service)
	if at < 0 || pod == nil || s.SetOf(pod) == nil || service.Spec.ClusterIP == corev1.ClusterIPNone {
		return false
	}
	port := &service.Spec.Ports[at]
	c, open := s.Listener(s.SetOf(pod), &pod.Spec)
	target := lang.TargetPort(&pod.Spec, port)
	if !open.Refuses(&pod.Spec, c.Name, target) {
		return false
	}
	f.Rule = strings.TrimSpace(f.Rule + fmt.Sprintf(" Port %d of Service %s targets port %d of its pods, but %s listens only on %s.", port.Port, service.Name, target, c.Name, open))
	f.Source, f.Forever = portsSource+"/#field-spec-ports", true
	f.Cure = []Cure{retargeted(service, at, meantPort(s, pod, c, open, target))}
	for _, member := range s.PodsOf(s.SetOf(pod)) {
		if refused := s.LastAbout(store.Pod.String(), snapshot.NameOf(member), trace.VerbRefuse, service.Name); refused != nil {
			f.From = append(f.From, refused.Seq)
		}
	}
	if changed := s.LastAbout(store.Service.String(), snapshot.NameOf(service), trace.VerbUpdate, ""); changed != nil {
		f.From = append(f.From, changed.Seq)
	}
	return true
}

// retargeted lets a port of a Service lead to another port of its pods.
func retargeted(service *corev1.Service, at int, target int32, notes ...string) Cure {
	return stuck.Typed(kubecmd.On(service).Edit(fmt.Sprintf(`{"op":"replace","path":"/spec/ports/%d/targetPort","value":%d}`, at, target)), notes...)
}

// closedPort explains a container that waits for a port at which the server never listens.
func (h *held) closedPort(service *corev1.Service, hostname string) bool {
	closed, is := errors.AsType[trace.ClosedPort](h.Because)
	if !is {
		return false
	}
	at := slices.IndexFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return int(p.Port) == h.address.Port })
	if hostname == "" && leadsToClosed(h.Snapshot, service, at, h.f) {
		return true
	}
	rule, meant := fmt.Sprintf("The pod behind that name listens only on %s.", closed.Open), closed.Open
	if pod := selected(h.View, service); at >= 0 && pod != nil {
		if target := lang.TargetPort(&pod.Spec, &service.Spec.Ports[at]); target != closed.Port && lang.Ports(closed.Open).Has(target) {
			rule += fmt.Sprintf(" The name resolves directly to the pod, so Service %s does not translate port %d to %d.", service.Name, closed.Port, target)
			meant, h.f.Source = strconv.Itoa(int(target)), portsSource+"/#headless-services"
		}
	}
	h.forever(rule, stuck.Manual(fmt.Sprintf("make %s wait for port %s instead of %d", h.name, meant, closed.Port)))
	return true
}
