package rules

import (
	"cmp"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	config "statefulsim/scenarios/software/settings"
	"statefulsim/sim/check/software"
)

// noReadiness finds servers that count as Ready before they serve. What is advised is a question that needs no other member, or else an open port: where that is
// open only once others run, the pods have to be created at once. Members that find each other by a Service need one that names them before they are Ready.
func noReadiness(s *subject) []Spot {
	c := MainContainer(s.Set)
	if c == nil || c.ReadinessProbe == nil && (s.clientPort() == 0 && !s.reachable() || s.silent() || s.waitsInHook()) {
		return nil
	}
	if c.ReadinessProbe != nil {
		return s.readyTooEarly()
	}
	if s.findsItself() { // with one it would never be Ready
		found := one(s.container(), "container "+c.Name+" has no readinessProbe: if you add one, the Service it uses to find itself must publish not-ready addresses", "")
		found[0].Severity, found[0].Why = Should, s.counted()
		return found
	}
	if unless := s.awaits().unless(); unless != "" {
		found := one(s.container(), "container "+c.Name+" has no readinessProbe: if you add one, "+unless, "")
		found[0].Severity, found[0].Why = Should, s.counted()
		return found
	}
	found := Spot{Path: s.container(), Into: s.container(), What: "container " + c.Name + " has no readinessProbe"}
	ask, service := s.offered(profile.Serves), s.unpublished()
	if _, kind := s.Recognised(s.Set); service == nil && s.Stores() && !onePrimary(kind) {
		service = s.tolerates() // which was to publish them
	}
	if s.opensLate() && s.gathers() && s.Spec.PodManagementPolicy == appsv1.ParallelPodManagement {
		ask = nil // the open port tells more, and nobody waits for this pod
	}
	switch {
	case s.serves(c.StartupProbe):
		found.YAML = s.probe("readinessProbe", c.StartupProbe)
	case s.serves(c.LivenessProbe):
		found.YAML = s.probe("readinessProbe", c.LivenessProbe)
	case ask != nil:
		found.YAML = s.probe("readinessProbe", ask)
		_, offer := s.Server(s.Set).Offered(profile.Serves)
		found.heed = offer.Heed
	case s.clientPort() != 0 && len(probedPorts(c)) == 0 && s.mayListenNowhere():
		if !s.reachable() {
			return nil
		}
		found.What += fmt.Sprintf(": it may be a worker; only you know whether it listens on port %s", s.port())
		found.Unknown, found.Severity, found.Why = "whether it listens", Should, s.counted()
		return []Spot{found}
	case (s.opensLate() && !s.gathers() || s.mayJoinLater()) && s.holds(s.profile().Probes.OpensLate) && s.offered(profile.Lives) != nil:
		found.YAML, service = s.probe("readinessProbe", s.offered(profile.Lives))+"    # succeeds before it serves; never waits for another node", nil
	case !s.listens(false), s.clientPort() == 0, s.opensLate() && !s.gathers():
		found.What += ": add one whose command queries the server"
		found.Unknown, found.Severity, found.Why = "which command that is", Should, s.counted()
		return []Spot{found}
	case s.opensLate(), s.belongs() != nil && s.gathers():
		found.YAML = "readinessProbe:\n  tcpSocket: {port: " + s.port() + "}    # opens once the others are running"
		if ask := s.belongs(); ask != nil {
			found.YAML = s.probe("readinessProbe", ask) + "    # once it has joined the others"
		}
		if s.Spec.PodManagementPolicy != appsv1.ParallelPodManagement {
			found.What += "; this one needs podManagementPolicy: Parallel, or the first pod waits for others that are never created"
			found.elsewhere, found.heed = elsewhere{"spec", "podManagementPolicy: Parallel"}, s.foundsSeveral()
			found.also, found.apart = "spec", true
		}
		if service = s.governing(); service.Spec.PublishNotReadyAddresses {
			service = nil
		}
	default:
		found.YAML = "readinessProbe:\n  tcpSocket: {port: " + s.port() + "}"
		// What a client asks may need a leader. The first of several pods would then never be Ready, and never be found by the others.
		if s.members() < 2 && (!s.recognised() || s.recovers() && s.succeeds(s.connects()) != profile.Late) {
			found.YAML += "    # better: a real client request"
		}
		if s.recovers() && s.early(s.connects()) {
			found.Severity = Should
			found.Why = fmt.Sprintf("A pod gets traffic as soon as its container runs. This probe holds traffic back only until %s listens, which happens before it has recovered its data.", s.profile().Name)
		}
	}
	if service != nil {
		found.What += "; it also needs publishNotReadyAddresses in the Service " + service.Name + ", which the members use to find each other"
		found.YAML += "\n---\n" + s.published(service, &found)
	}
	alone := identity.Replicas(s.StatefulSet) < 2
	if found.Why == "" || !s.anyone() {
		found.Why = s.counted()
	}
	if s.profile().Probes.Blind {
		found.Severity, found.Slight = Could, true
		found.Why = "The pod counts as Ready as soon as its container runs, a moment before its port opens. No probe of a single member can tell more than that."
		return []Spot{found}
	}
	if alone || !s.reachable() || s.profile().Traits.Front { // nobody is sent to the wrong one, no rollout goes on to the next, or it serves at once
		found.Severity = Should
	}
	found.Last = alone                                 // clients get an error either way
	if _, kind := s.Recognised(s.Set); kind.Cached() { // who finds nothing there asks the database
		found.Severity, found.Slight = Could, true
	}
	if c.StartupProbe != nil { // until that has succeeded the pod is not Ready (pkg/kubelet/prober/prober_manager.go:UpdatePodStatus)
		found.Severity = Should
		found.What += ", only a startupProbe"
		found.Why = "Once started, the pod counts as Ready for as long as its container runs: it gets traffic even when it cannot serve."
		if !s.anyone() {
			found.Why = "Once started, the pod counts as Ready for as long as its container runs, whether it can serve or not."
		}
	}
	return []Spot{found}
}

// mayJoinLater reports whether separate servers start one by one. If they are made a cluster, as is advised, a probe that needs the others would lock the set.
func (s *subject) mayJoinLater() bool {
	_, kind := s.Recognised(s.Set)
	return kind == software.Alone && identity.Replicas(s.StatefulSet) > 1 && s.Spec.PodManagementPolicy != appsv1.ParallelPodManagement
}

// counted says what comes of pods that count as Ready too early; "" is what the rule says.
func (s *subject) counted() string {
	switch alone := identity.Replicas(s.StatefulSet) < 2; {
	case alone && s.anyone():
		return "The pod counts as Ready as soon as its container runs, so it gets traffic before it can serve."
	case alone:
		return "The pod counts as Ready as soon as its container runs, whether it can serve or not."
	case !s.anyone(): // as where Patroni writes the address of the primary, or a Service does not ask who is Ready
		return "A pod counts as Ready as soon as its container runs, so a rollout replaces the next pod before this one can serve."
	}
	return ""
}

// belongs is a probe that succeeds once a member has joined the others; nil if none is known, or it has no others.
func (s *subject) belongs() *corev1.Probe {
	if identity.Replicas(s.StatefulSet) < 2 || !s.Stores() {
		return nil
	}
	return s.offered(profile.Belongs)
}

// serves reports whether another probe of the server can be its readinessProbe, too: it succeeds only once the server serves, and does not
// keep pods from being created for which it waits. A script may look for a primary that it has to end, or succeed with an error.
func (s *subject) serves(p *corev1.Probe) bool {
	if !s.answers(p) || s.excuse(p) != nil || s.early(p) {
		return false
	}
	if p.Exec != nil && (s.unread(p) || s.succeeds(p) != profile.Late || s.check(p, asksForRole) != nil || !s.affords(p)) {
		return false
	}
	return s.Spec.PodManagementPolicy == appsv1.ParallelPodManagement || identity.Replicas(s.StatefulSet) < 2 || !s.needsMajority(p)
}

// recovers reports whether the server is known to take the longer to start the more data it has.
func (s *subject) recovers() bool {
	_, kind := s.Recognised(s.Set)
	return s.recognised() && !kind.Stateless && !s.holds(s.profile().Probes.Quick)
}

// readyTooEarly finds a readinessProbe that succeeds while the server still recovers its data, if a better one is known.
func (s *subject) readyTooEarly() []Spot {
	c, ask := MainContainer(s.Set), s.offered(profile.Serves)
	if ask == nil && identity.Replicas(s.StatefulSet) == 1 && !s.early(s.connects()) && s.succeeds(s.connects()) == profile.Late {
		ask = s.connects() // which is open once it serves
	}
	if ask == nil || !s.recovers() || !s.early(c.ReadinessProbe) || s.early(ask) || c.StartupProbe != nil && !s.early(c.StartupProbe) {
		return nil
	}
	if s.Caches(s.Set) && !settingOf(s.Manifests, s.Set, fact.AppendOnly) { // it has nothing to load
		return nil
	}
	if identity.Replicas(s.StatefulSet) == 1 && !s.claims() && s.dataMount() == nil { // there are none after a restart
		return nil
	}
	why := "The pod gets traffic before it can serve."
	if identity.Replicas(s.StatefulSet) > 1 {
		why = "The pod gets traffic before it can serve, and a rollout moves on to the next pod too early."
	}
	found := Spot{Path: s.container() + ".readinessProbe", Into: s.container(), whole: []string{"readinessProbe"}, YAML: s.probe("readinessProbe", ask), Severity: Should,
		What: "the readinessProbe of " + c.Name + " succeeds while the server is " + cmp.Or(s.text(fact.StartsAs), "still recovering"), Why: why}
	if s.offered(profile.Serves) != nil {
		_, offer := s.Server(s.Set).Offered(profile.Serves)
		found.heed = offer.Heed
	}
	return []Spot{found}
}

// reachable reports whether a Service leads to the set's pods, of the manifests or one that is taken to be in the cluster.
func (s *subject) reachable() bool {
	return s.elsewhere() || slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
		service, is := m.Object.(*corev1.Service)
		return is && s.Serves(service)
	})
}

// silent reports whether nothing shows that the server takes connections: it is unknown, names no port and has no probe, and only Services lead to it that may be there for the names of the pods alone,
// with a port that nobody opens (kubernetes-csi/csi-driver-host-path: the Service of csi-hostpath-attacher has one called dummy). A backup that is written to a disk takes none either.
func (s *subject) silent() bool {
	c := MainContainer(s.Set)
	return !s.recognised() && !s.Stores() && len(c.Ports) == 0 && c.LivenessProbe == nil && c.StartupProbe == nil && (helps(c) || !slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
		service, is := m.Object.(*corev1.Service)
		return is && service.Spec.ClusterIP != corev1.ClusterIPNone && Selects(service, s.Set, "") && slices.ContainsFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return p.Name != "dummy" })
	}))
}

// anyone reports whether a Service of the manifests sends its clients to any pod of the set that is Ready, whatever role that has. One that is only taken to be in the cluster may be there for names alone.
func (s *subject) anyone() bool {
	return slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
		service, is := m.Object.(*corev1.Service)
		return is && Selects(service, s.Set, "") && !service.Spec.PublishNotReadyAddresses && s.Manifests.ForClients(service)
	})
}

// opensLate reports whether a member of the set opens its port for clients only once others run.
func (s *subject) opensLate() bool {
	_, kind := s.Recognised(s.Set)
	return kind != software.Alone && identity.Replicas(s.StatefulSet) > 1 && s.holds(s.profile().Probes.OpensLate)
}

// waitsInHook reports whether the server's postStart hook waits for it: the pod is not Ready before the hook has ended
// (pkg/kubelet/kuberuntime/kuberuntime_container.go, startContainer).
func (s *subject) waitsInHook() bool {
	return slices.ContainsFunc(s.hooked(MainContainer(s.Set), postStart), func(way *config.Way) bool {
		return slices.ContainsFunc(way.Commands, func(c config.Command) bool {
			return profile.Is(&c, s.profile().Scripts.Awaits...) || c.Repeated && profile.Is(&c, s.profile().Scripts.Polls...)
		})
	})
}

// gathers reports whether the members of the set can be made to find each other before one is Ready: all start at once, and their Service names them all.
func (s *subject) gathers() bool {
	service := s.governing()
	return service != nil && service.Spec.ClusterIP == corev1.ClusterIPNone && (s.Spec.PodManagementPolicy == appsv1.ParallelPodManagement || !s.firstBegins())
}

func asksForRole(m *profile.Match) bool { return m.Needs == profile.Role || m.Needs == profile.Primary }
