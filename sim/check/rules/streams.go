package rules

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/sim/check/software"
)

// streamsTogether reports whether the set runs NATS whose servers elect a leader for their streams.
func (s *subject) streamsTogether() bool {
	program := ProgramOf(MainContainer(s.Set))
	return program != nil && program.Name == "NATS" && software.StreamsTogether(s.serverTold())
}

// asksStreams reports whether a server of NATS is Ready only once there is such a leader: /healthz fails until then, unless it is asked for less
// (nats-io/nats-server: server/monitor.go, healthz).
func (s *subject) asksStreams() bool {
	c := MainContainer(s.Set)
	return slices.ContainsFunc([]*corev1.Probe{c.StartupProbe, c.ReadinessProbe}, func(p *corev1.Probe) bool {
		return asksLeader(p)
	}) && s.streamsTogether()
}

func asksLeader(p *corev1.Probe) bool {
	return p != nil && p.HTTPGet != nil && strings.HasPrefix(p.HTTPGet.Path, "/healthz") && !strings.Contains(p.HTTPGet.Path, "js-enabled")
}

// readyAsOne lets a server of NATS be Ready whatever the others do. The pods can then be created in turn, and have their names in DNS.
func (s *subject) readyAsOne(what string) []Spot {
	c, found := MainContainer(s.Set), Spot{Into: s.container(), What: what}
	for _, name := range []string{"startupProbe", "readinessProbe"} {
		p := probed(c)[name]
		if !asksLeader(p) {
			continue
		}
		found.Path = s.container() + "." + name + ".httpGet.path"
		found.YAML += "\n" + name + ":\n  httpGet:\n    path: " + s.healthOfOne()
	}
	found.YAML = strings.TrimPrefix(found.YAML, "\n")
	return []Spot{found}
}

// asksForAll reports whether a probe of NATS fails while a stream is not up to date on its server, or has no leader. healthOfOne is what that of the official chart asks
// (nats-io/nats-server: server/monitor.go, healthz; nats-io/k8s: helm/charts/nats/files/stateful-set/nats-container.yaml, livenessProbe).
func (s *subject) asksForAll(p *corev1.Probe) bool {
	program, kind := s.Recognised(s.Set)
	return program != nil && program.Name == "NATS" && !kind.Stateless && identity.Replicas(s.StatefulSet) > 1 && p != nil && p.HTTPGet != nil && p.HTTPGet.Path == "/healthz"
}

// healthOfOne is the path that tells of one server alone. Early releases of 2.9 and older ones ignore js-enabled-only, and check all streams.
func (s *subject) healthOfOne() string {
	if software.Older(MainContainer(s.Set).Image, "2.10") {
		return "/"
	}
	return "/healthz?js-enabled-only=true"
}

// leaderless is what keeps servers of NATS from ever having that leader: it takes a majority of those that their routes name, and the set has fewer pods
// (nats-io/nats-server: server/raft.go, bootstrapRaftNode).
func (m *Manifests) leaderless(s *Set) *software.Fault {
	if !(&subject{s, m}).streamsTogether() {
		return nil
	}
	named, members := map[int]bool{}, identity.Replicas(s.StatefulSet)
	for _, p := range m.peers(s) {
		if p.set == s.Name && p.ordinal >= 0 {
			named[p.ordinal] = true
		}
	}
	if 2*members > len(named) {
		return nil
	}
	return &software.Fault{Effect: software.Exits, Counts: true, Write: fmt.Sprintf("replicas: %d, or no cluster in its configuration", len(named)),
		Says: fmt.Sprintf("JetStream needs a majority of the %d servers in the NATS routes, but there %s", len(named), words.Plural(members, "is 1 pod", fmt.Sprintf("are %d pods", members))),
		Why:  "Without a majority, JetStream has no leader: no stream can be read or written and /healthz fails."}
}
