package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/scenarios/software/profile"
)

// killsHealthy finds probes that make the kubelet restart a server that only waits: for a person, for its turn, or for room.
func killsHealthy(s *subject) []Spot {
	c := MainContainer(s.Set)
	if c == nil || s.clientPort() == 0 || !s.listens(false) {
		return nil
	}
	found := Spot{Into: s.container(), Severity: Should}
	var probes []string
	for _, name := range []string{"livenessProbe", "startupProbe"} {
		p := probed(c)[name]
		e := s.excuse(p)
		if e == nil {
			continue
		}
		if found.Path == "" {
			found.Path = s.container() + "." + name
			found.What = fmt.Sprintf("the %s of %s fails while it is %s, so the kubelet keeps restarting it after %v",
				name, c.Name, e.Fails, patienceOf(p))
		}
		probes, found.whole = append(probes, s.probe(name, cmp.Or(s.alive(), s.connects()), asLong(p)...)), append(found.whole, name)
		found.Slight, found.Why = e.Rare, cmp.Or(found.Why, s.Server(s.Set).Text(e.Why))
		if s.holds(e.Must) {
			found.Severity = Must
		}
	}
	if found.YAML = strings.Join(probes, "\n"); probes == nil {
		return nil
	}
	return []Spot{found}
}

// asksTooMuch finds probes that fail for what is no matter of their own member.
func asksTooMuch(s *subject) []Spot {
	if MainContainer(s.Set) == nil {
		return nil
	}
	if found := s.asksEveryone(); found != nil {
		return append(found, s.readyWithAllData()...)
	}
	return slices.Concat(s.asksPrimaryToo(), s.livesByAnother(), s.readyWithAllData())
}

// readyWithAllData finds a readinessProbe that fails in all members at once, for the state of any data.
func (s *subject) readyWithAllData() []Spot {
	c := MainContainer(s.Set)
	if c.ReadinessProbe == nil || c.ReadinessProbe.HTTPGet == nil || !s.anyone() {
		return nil
	}
	e := s.check(c.ReadinessProbe, func(m *profile.Match) bool { return m.Shared })
	if e == nil {
		return nil
	}
	found := Spot{Path: s.container() + ".readinessProbe.httpGet.path", Severity: Should,
		What: "the readinessProbe of " + c.Name + " fails while it is " + e.Fails, Why: "Then no pod is Ready, so clients cannot reach even the healthy data."}
	if s.members() == 1 || s.Divides() { // update-outruns-copies then makes a rollout wait for the copies
		found.YAML, found.Shows = "path: "+e.Instead, []string{"node-lost"}
	} else { // without the question a rollout would not wait for the copies
		found.Why += " Use a script that checks the status until it has succeeded once, and after that only whether this member answers."
	}
	return []Spot{found}
}

// askingEach are the probes of the set's server that fail as soon as one member is away.
func (s *subject) askingEach() (names []string) {
	c := MainContainer(s.Set)
	if c == nil || identity.Replicas(s.StatefulSet) < 2 {
		return nil
	}
	for _, name := range []string{"readinessProbe", "livenessProbe", "startupProbe"} {
		if s.needs(probed(c)[name], profile.Everyone) != nil {
			names = append(names, name)
		}
	}
	return names
}

// asksEveryone finds them, and asks only the member itself.
func (s *subject) asksEveryone() []Spot {
	names, c := s.askingEach(), MainContainer(s.Set)
	if len(names) == 0 {
		return nil
	}
	found := Spot{Path: s.container() + "." + names[0], Into: s.container(), whole: names,
		What: fmt.Sprintf("the %s of %s %s while one of them is down", words.And(names), c.Name,
			words.Plural(len(names), "asks all members and fails", "ask all members and fail"))}
	if s.clientPort() == 0 || !s.listens(false) {
		found.Unknown = "how to check one member alone"
		return []Spot{found}
	}
	var probes []string
	for _, name := range names {
		ask, settings := s.aliveOrOpen(), []string{"failureThreshold: 6"}
		if name == "readinessProbe" {
			ask, settings = s.connects(), nil
			instead := s.needs(c.ReadinessProbe, profile.Everyone).Instead // which needs a leader that the first pod alone does not have
			if instead != "" && s.Spec.PodManagementPolicy == appsv1.ParallelPodManagement && !s.encrypts() && s.unseen() == "" {
				ask = &corev1.Probe{ProbeHandler: corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: instead, Port: ask.TCPSocket.Port}}}
			}
		}
		probes = append(probes, s.probe(name, ask, settings...))
	}
	found.YAML = strings.Join(probes, "\n")
	return []Spot{found}
}

// asksPrimaryToo finds replicas whose livenessProbe fails while their primary is away.
func (s *subject) asksPrimaryToo() []Spot {
	c := MainContainer(s.Set)
	m := s.needs(c.LivenessProbe, profile.Primary)
	if m == nil || m.Words == nil {
		return nil
	}
	found := Spot{Path: s.container() + ".livenessProbe.exec.command", Severity: Should,
		What: fmt.Sprintf("the livenessProbe of %s also checks the primary, so it fails while the primary is down", c.Name),
		Why:  "The kubelet then restarts the replicas too, although they could still serve reads."}
	local := slices.Clone(c.LivenessProbe.Exec.Command)
	for i := range local {
		for _, part := range m.Without {
			local[i] = strings.ReplaceAll(local[i], part, "")
		}
	}
	if only := executing(local); s.needs(only, profile.Primary) == nil && !s.unread(only) {
		found.YAML = "command: " + listOf(local)
	}
	return []Spot{found}
}

// livesByAnother finds a livenessProbe that fails while another server is away.
func (s *subject) livesByAnother() []Spot {
	c := MainContainer(s.Set)
	service := s.asksAnother(c.LivenessProbe)
	if service == "" {
		return nil
	}
	found := Spot{Path: s.container() + ".livenessProbe", Into: s.container(), whole: []string{"livenessProbe"}, Severity: Should,
		What: fmt.Sprintf("the livenessProbe of %s calls the Service %s, so it fails while that Service is down", c.Name, service),
		Why:  "The kubelet then restarts a healthy server."}
	if s.clientPort() != 0 && s.listens(false) {
		found.YAML = s.instead(s.aliveOrOpen())
	}
	return []Spot{found}
}

// instead is a livenessProbe in place of the server's, with a startupProbe if it needs one.
func (s *subject) instead(ask *corev1.Probe) string {
	c := MainContainer(s.Set)
	text := s.probe("livenessProbe", ask, asLong(c.LivenessProbe)...)
	if c.StartupProbe == nil && patienceOf(c.LivenessProbe) < recovery {
		text += "\n" + s.patient(ask)
	}
	return text
}

// OneRole says why some members of a set are never created: only those with one role are Ready. It is "" if they are.
func (m *Manifests) OneRole(s *Set) string {
	sub, c := &subject{s, m}, MainContainer(s)
	e := sub.check(c.ReadinessProbe, func(m *profile.Match) bool { return m.Role })
	if e == nil || c.ReadinessProbe.HTTPGet == nil || s.Spec.PodManagementPolicy == appsv1.ParallelPodManagement {
		return ""
	}
	return fmt.Sprintf("the readinessProbe of %s asks for %s, which fails on %s, but OrderedReady creates a pod only when all earlier pods are Ready",
		c.Name, c.ReadinessProbe.HTTPGet.Path, e.Fails)
}

// waitsForRole finds them.
func waitsForRole(s *subject) []Spot {
	why, ask := s.OneRole(s.Set), MainContainer(s.Set).ReadinessProbe
	if why == "" {
		return nil
	}
	instead := s.check(ask, func(m *profile.Match) bool { return m.Role }).Instead
	return []Spot{{Path: s.container() + ".readinessProbe", Into: s.container(), whole: []string{"readinessProbe"}, What: why,
		YAML: s.probe("readinessProbe", withPath(ask, instead)),
		Why:  "A member that is never Ready blocks the next pod and every rollout. Writers need a Service that routes only to the primary."}}
}

// readyAsOne lets a member be Ready whatever the others do, by a path that asks less; nil if there is none.
func (s *subject) readyAsOne(what string) []Spot {
	found := Spot{Into: s.container(), What: what}
	for _, name := range []string{"startupProbe", "readinessProbe"} {
		if m := s.needsLeader(probed(MainContainer(s.Set))[name]); m != nil && m.Instead != "" && m.Words == nil {
			found.Path = s.container() + "." + name + ".httpGet.path"
			found.YAML += "\n" + name + ":\n  httpGet:\n    path: " + s.Server(s.Set).Text(m.Instead)
		}
	}
	if found.YAML = strings.TrimPrefix(found.YAML, "\n"); found.YAML == "" {
		return nil
	}
	return []Spot{found}
}
