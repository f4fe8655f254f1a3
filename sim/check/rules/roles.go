package rules

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/identity"
	"statefulsim/controller/imageref"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	reading "statefulsim/scenarios/software/settings"
	"statefulsim/sim/check/software"
)

// roleKey finds the labels by which a program, or its operator, says which role a running pod has: role, spilo-role.
var roleKey = lazy.Regexp(`(?:^|[-./])role$|^cnpg\.io/instanceRole$`)

// RoleOf is the role for which such a label stands; "" if it is none. Some servers label the active one of them NAME-active.
func RoleOf(key, value string) string {
	switch {
	case strings.HasSuffix(key, "-active") && (value == "true" || value == "false"):
		return map[bool]string{true: Primary, false: Replica}[value == "true"]
	case !roleKey.MatchString(key):
		return ""
	case slices.Contains(leaders, value):
		return Primary
	case slices.Contains(followers, value):
		return Replica
	}
	return ""
}

// PrimaryLabel is the label by which the Service that WantsPrimary names finds the primary of the set.
func (m *Manifests) PrimaryLabel(s *Set) string {
	for key, value := range m.service(s.Namespace, m.WantsPrimary(s)).Spec.Selector {
		if RoleOf(key, value) == Primary {
			return key + "=" + value
		}
	}
	return roleLabel + "=" + Primary
}

// Simulated is a selector as the simulated databases need it, which label their roles role=primary and role=replica. What the template says stays.
func (s *Set) Simulated(selector map[string]string) labels.Set {
	all := labels.Set{}
	for key, value := range selector {
		if _, has := s.Spec.Template.Labels[key]; !has {
			if role := RoleOf(key, value); role != "" {
				key, value = roleLabel, role
			}
		}
		all[key] = value
	}
	return all
}

// LabelsOnce reports whether the pods give themselves the role that a Service asks for when they start: nobody gives it to another when the primary is lost.
func (m *Manifests) LabelsOnce(s *Set) bool {
	key, _, _ := strings.Cut(m.PrimaryLabel(s), "=")
	pod := m.Workload(s).Pod(0)
	labels := func(ways []*reading.Way) bool {
		return slices.ContainsFunc(ways, func(w *reading.Way) bool {
			return slices.ContainsFunc(w.Commands, func(c reading.Command) bool { return !c.Repeated && profile.Is(&c, "kubectl label "+key) })
		})
	}
	return labels(pod.Starts(MainContainer(s).Name)) || slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
		hook := c.Lifecycle
		return hook != nil && hook.PostStart != nil && hook.PostStart.Exec != nil && labels(pod.Runs(c.Name, hook.PostStart.Exec.Command))
	})
}

// asksPrimary finds probes that succeed on the primary alone: the path of Patroni's API (patroni/patroni: patroni/api.py, do_GET).
var asksPrimary = lazy.Regexp(`^/?$|master|primary|leader|read-write`)

// primaryAlone reports whether only the primary of the set is ever Ready, so a Service leads to no other.
func (s *subject) primaryAlone() bool {
	p := MainContainer(s.Set).ReadinessProbe
	switch {
	case p == nil:
		return false
	case p.HTTPGet != nil:
		return asksPrimary.MatchString(p.HTTPGet.Path)
	}
	return s.check(p, func(m *profile.Match) bool { return m.Needs == profile.Role || m.Role }) != nil
}

// Proxy is the name of what finds the primary of the set for its clients; "" if the manifests have nothing that does.
func (m *Manifests) Proxy(s *Set) string {
	if program, kind := m.Recognised(s); program == nil || !onePrimary(kind) {
		return ""
	}
	for _, o := range m.Objects {
		template := templateOf(o.Object)
		if template != nil && o.Object != scenarios.Object(s.StatefulSet) && o.Object.GetNamespace() == s.Namespace &&
			slices.ContainsFunc(template.Spec.Containers, func(c corev1.Container) bool { return m.isProxy(s, c.Image) }) {
			return o.Object.GetName()
		}
	}
	return ""
}

// isProxy reports whether an image routes clients to the software of a set.
func (m *Manifests) isProxy(s *Set, image string) bool {
	return slices.ContainsFunc(settingOf(m, s, fact.Proxies), func(pattern string) bool {
		is, _ := path.Match(pattern, imageref.Parse(image).Name)
		return is
	})
}

// guided reports whether clients of the set come to its primary without a Service that leads to all: by one for it alone, by a proxy, or by the names of pods.
func (s *subject) guided() bool {
	return s.Manifests.WantsPrimary(s.Set) != "" || s.Manifests.Proxy(s.Set) != "" || slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
		switch o := m.Object.(type) {
		case *corev1.Service:
			return o.Namespace == s.Namespace && o.Spec.Selector[appsv1.StatefulSetPodNameLabel] == s.Pod(0)
		case *appsv1.Deployment:
			return slices.ContainsFunc(s.hostsOf(o), func(host string) bool { return s.number(host) >= 0 })
		}
		return false
	})
}

// onePrimary reports whether one member of such a kind takes all writes, and the others do not tell clients which one.
func onePrimary(kind software.Kind) bool {
	return kind == software.Unrelieved || kind == software.Leased || kind == software.Primaries || kind.Asynchronous()
}

// alike is what to change in a Service that leads to the primary of the set and to its replicas alike, so writes fail that reach a replica; nil if it does not.
func (s *subject) alike(service *corev1.Service) *Spot {
	program, kind := s.Manifests.Recognised(s.Set)
	if program == nil || s.Said || !onePrimary(kind) || identity.Replicas(s.StatefulSet) < 2 || !Selects(service, s.Set, "") || service.Spec.Selector[appsv1.StatefulSetPodNameLabel] != "" ||
		forReading.MatchString(service.Name) || !s.Manifests.ForClients(service) || s.primaryAlone() || s.guided() {
		return nil
	}
	headless, guarded := service.Spec.ClusterIP == corev1.ClusterIPNone, s.guarded()
	if headless && (s.clientPort() == 0 || s.hasOther(service) || guarded) {
		return nil // it gives names
	}
	if slices.ContainsFunc(service.Spec.Ports, ofSentinel) {
		return nil // clients ask Sentinel there
	}
	found, selector := Spot{Path: "spec.selector", Into: "spec", What: "it routes to both the primary of " + s.Name + " and its replicas"}, maps.Clone(service.Spec.Selector)
	key, value, note := "", "", ""
	switch {
	case guarded: // the primary moves once that Sentinel works
	case kind == software.Unrelieved && !s.namesOwnPod(s.Set) && s.Server(s.Set).Addresses(fact.Primary) != nil:
		return nil // its primary may be elsewhere
	case kind == software.Unrelieved:
		key, value = appsv1.StatefulSetPodNameLabel, s.Pod(0)
		found.What = "it routes to the primary, " + s.Pod(0) + ", and to its replicas"
		if settingOf(s.Manifests, s.Set, fact.ReplicaTakesWrites) {
			found.Why = "A connection can land on any of these pods. A replica without read_only accepts writes that the primary never gets, so their data diverges."
		}
	case kind == software.Leased:
		key, value, _ = strings.Cut(settingOf(s.Manifests, s.Set, fact.PrimaryLabel), "=")
		if note = settingOf(s.Manifests, s.Set, fact.PrimaryLabelNote); note != "" {
			note = "    # " + note
		}
	}
	if key == "" {
		by := cmp.Or(settingOf(s.Manifests, s.Set, fact.FindsPrimaryBy), "a proxy")
		found.What, found.Severity = found.What+": clients find the primary only by "+by, Should
		return &found
	}
	selector[key] = value
	if headless { // clients may choose a pod by its name
		found.What += ", unless clients name a pod"
		if found.Severity = Should; s.namedAsHost(service) {
			found.Severity = Must
		}
		found.YAML = s.beside(service, "-primary", "for writers"+strings.Replace(note, "    #", ";", 1), selector)
		if !slices.ContainsFunc(service.Spec.Ports, s.forClients) {
			found.Blank = s.blankPort()
		}
		return &found
	}
	found.YAML = "selector: " + labelsOf(selector) + cmp.Or(note, "    # readers need their own Service")
	return &found
}

// ofSentinel reports whether a port of a Service is that of Redis Sentinel.
func ofSentinel(p corev1.ServicePort) bool {
	return p.Port == sentinelPort || p.TargetPort.IntVal == sentinelPort || strings.Contains(p.Name+p.TargetPort.StrVal, "sentinel")
}

// guarded reports whether clients of the set are to ask Redis Sentinel for its primary, be it one that the manifests do not have, or that does not work yet.
func (s *subject) guarded() bool {
	if !s.defines(s.Set, fact.MonitorProfile) {
		return false
	}
	_, asks := s.Manifests.AsksNobody(s.Set)
	return asks || s.monitors(s.Set) != nil || slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
		service, is := m.Object.(*corev1.Service)
		return is && Selects(service, s.Set, "") && slices.ContainsFunc(service.Spec.Ports, ofSentinel)
	})
}

// hasOther reports whether another Service leads clients to the set.
func (s *subject) hasOther(service *corev1.Service) bool {
	return slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
		other, is := m.Object.(*corev1.Service)
		return is && other != service && (s.Serves(other) || Selects(other, s.Set, Replica)) && s.Manifests.ForClients(other)
	})
}

// namedAsHost reports whether a Deployment is configured to connect to the name of a Service.
func (s *subject) namedAsHost(service *corev1.Service) bool {
	return slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
		o, is := m.Object.(*appsv1.Deployment)
		return is && o.Namespace == s.Namespace && slices.Contains(s.hostsOf(o), service.Name)
	})
}

// LeadsToReplicas reports whether some writes of a Service's clients fail because they reach a replica.
func (m *Manifests) LeadsToReplicas(service *corev1.Service) bool {
	return slices.ContainsFunc(m.Sets, func(s Set) bool { return (&subject{&s, m}).alike(service) != nil })
}

// hostsOf returns the first labels of the hosts in those variables of an application whose values are addresses.
func (s *subject) hostsOf(d *appsv1.Deployment) (hosts []string) {
	w := *s.Workload(s.Set)
	w.Template, w.Namespace = &d.Spec.Template, d.Namespace
	pod := w.Pod(0)
	for i := range pod.Spec.Containers {
		env := pod.Env(&pod.Spec.Containers[i])
		for _, name := range env.Names() {
			a := profile.ParseAddress(env.Value(name))
			if host, _, _ := strings.Cut(a.Host, "."); a.Port != "" || addressVariable.MatchString(name) {
				hosts = append(hosts, host)
			}
		}
	}
	return hosts
}

var addressVariable = lazy.Regexp(`(?i)(?:host|hostname|address|addr|server|url|uri|dsn)$`)
