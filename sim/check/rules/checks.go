package rules

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/handlers"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	config "statefulsim/scenarios/software/settings"
)

// noProfile stands for that of a server which is not recognised.
var noProfile = &profile.Profile{}

// profile returns that of the set's server. It is empty if there is none.
func (s *subject) profile() *profile.Profile {
	if server := s.Server(s.Set); server != nil {
		return server.Profile
	}
	return noProfile
}

func (s *subject) recognised() bool { return s.Server(s.Set) != nil }

// holds reports whether a condition of the server's profile does.
func (s *subject) holds(c profile.Condition) bool { return c != "" && s.Server(s.Set).Holds(c) }

// fact returns a setting of the server. It is unknown if there is no profile, or that has no such setting.
func (s *subject) fact(key fact.Any) profile.Fact {
	if server := s.Server(s.Set); server != nil {
		return server.Fact(key)
	}
	return profile.Fact{Fact: config.Fact{Ground: config.Unknown}}
}

// serverIn returns what any container of the set runs; nil if it is not recognised.
func (s *subject) serverIn(c *corev1.Container) *profile.Server {
	if c.Name == MainContainer(s.Set).Name {
		return s.Server(s.Set)
	}
	w := s.Workload(s.Set)
	if p := s.Catalogue().Recognise(w, c.Name); p != nil {
		return p.Read(w, c.Name)
	}
	return nil
}

// pod returns the first or the second pod of the set, to follow its commands.
func (s *subject) pod(i int) *config.Pod {
	if server := s.Server(s.Set); server != nil && i < len(server.Pods) {
		pod := *server.Pods[i].Pod
		return &pod
	}
	return s.Workload(s.Set).Pod(i)
}

// started returns the commands that the containers of a pod may run when they start.
func started(pod *config.Pod) []config.Command {
	var ways []*config.Way
	for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		ways = append(ways, pod.Starts(c.Name)...)
	}
	return profile.Distinct(ways)
}

func anyIs(commands []config.Command, lines ...string) bool {
	return slices.ContainsFunc(commands, func(c config.Command) bool { return profile.Is(&c, lines...) })
}

// ways follows the command of a probe of the server.
func (s *subject) ways(p *corev1.Probe) []*config.Way {
	if server := s.Server(s.Set); server != nil {
		return server.Follow(p)
	}
	if p == nil || p.Exec == nil {
		return nil
	}
	return profile.Probed(s.pod(0), MainContainer(s.Set), p)
}

// programs returns the commands of a probe of the server, without those of the shell itself.
func (s *subject) programs(p *corev1.Probe) []config.Command {
	return slices.DeleteFunc(profile.Distinct(s.ways(p)), func(c config.Command) bool { return c.Builtin })
}

// check returns the first known check of a probe of the server that is of some kind, or nil.
func (s *subject) check(p *corev1.Probe, is func(*profile.Match) bool) *profile.Match {
	if server := s.Server(s.Set); server != nil {
		for _, m := range server.Checks(p) {
			if is(&m) {
				return &m
			}
		}
	}
	return nil
}

// needs returns the check by which a probe fails without one of some things, or nil.
func (s *subject) needs(p *corev1.Probe, needs ...profile.Dependency) *profile.Match {
	return s.check(p, func(m *profile.Match) bool { return m.Always && !m.Passing && slices.Contains(needs, m.Needs) })
}

// needsMajority reports whether a probe is known to succeed only while its member has a majority.
func (s *subject) needsMajority(p *corev1.Probe) bool {
	return s.needs(p, profile.Leader, profile.Majority) != nil
}

// needsLeader returns the check by which a probe of a new pod fails until there is a leader, or nil.
func (s *subject) needsLeader(p *corev1.Probe) *profile.Match {
	return s.check(p, func(m *profile.Match) bool { return m.Heeded && m.Needs == profile.Leader })
}

// excuse returns the check by which a probe fails in a state that no restart ends, or nil.
func (s *subject) excuse(p *corev1.Probe) *profile.Match {
	return s.check(p, func(m *profile.Match) bool { return m.Always && m.Fails != "" })
}

// pings reports whether a probe does nothing but ask for an answer of its own member.
func (s *subject) pings(p *corev1.Probe) bool {
	return len(s.programs(p)) == 1 && s.check(p, func(m *profile.Match) bool { return m.Pings }) != nil
}

// tool returns the known program that a probe of the server starts, and its name; nil if there is none.
func (s *subject) tool(p *corev1.Probe) (*profile.Tool, string) {
	return s.Catalogue().Tool(s.Server(s.Set), s.programs(p))
}

// costly reports whether a probe takes about a second of CPU each time.
func (s *subject) costly(p *corev1.Probe) bool {
	tool, _ := s.tool(p)
	return tool != nil && tool.Slow
}

// affords reports whether the server's container has the CPU and the memory to be asked so again and again. A slow program takes 100 MB
// and more, and the kernel may end the server for it (https://github.com/bitnami/charts/issues/10264).
func (s *subject) affords(p *corev1.Probe) bool {
	limits := MainContainer(s.Set).Resources.Limits
	cpu, limited := limits[corev1.ResourceCPU]
	memory, bounded := limits[corev1.ResourceMemory]
	return (!limited || cpu.MilliValue() >= 1000) && (!bounded || memory.Value() >= 1<<30) || !s.costly(p)
}

// scriptName matches the name of a script.
var scriptName = lazy.Regexp(`\.(?:sh|bash|py|pl|rb|js|lua)$`)

// unreadScript returns a script that one of some commands runs and that the manifests do not have; "" if there is none.
func unreadScript(commands []config.Command) string {
	for _, c := range commands {
		if at := slices.IndexFunc(c.Words[:min(len(c.Words), 2)], scriptName.MatchString); at >= 0 && !c.Builtin {
			return c.Words[at]
		}
	}
	return ""
}

// unread reports whether a probe runs a script of which nothing is known.
func (s *subject) unread(p *corev1.Probe) bool {
	return unreadScript(s.programs(p)) != "" && s.check(p, func(m *profile.Match) bool { return m.Succeeds != "" }) == nil
}

// answers reports whether a probe succeeds only if the server answers it. The kernel accepts the connection of a tcpSocket probe, and some
// commands only look for the process.
func (s *subject) answers(p *corev1.Probe) bool {
	return p != nil && p.TCPSocket == nil && !s.notices(p).AsksNothing
}

// notices returns what a probe of the server notices in the simulation.
func (s *subject) notices(p *corev1.Probe) handlers.Probe {
	return handlers.ReadProbe(s.pod(0), MainContainer(s.Set), p)
}

// succeeds is when a probe of the server succeeds as it starts; "" is not known.
func (s *subject) succeeds(p *corev1.Probe) profile.Moment {
	if read := s.notices(p); read.Early && (read.AsksNothing || !s.recognised()) {
		return profile.Early
	}
	if s.asksAnother(p) != "" || p.HTTPGet != nil && p.HTTPGet.Path == "/metrics" { // many show them from the beginning
		return ""
	}
	if m := s.check(p, func(m *profile.Match) bool { return m.Succeeds != "" }); m != nil {
		switch {
		case m.Succeeds == profile.Late && m.Heeded:
			return profile.Late
		case len(slices.DeleteFunc(s.programs(p), isFilter)) > 1: // it asks more
		case m.Succeeds == profile.Early, m.Ignored:
			return profile.Early
		}
		return ""
	}
	if p.Exec != nil {
		if tool, _ := s.tool(p); tool != nil && !tool.Slow || anyIs(s.programs(p), "curl", "wget", "nc", "grep") {
			return profile.Late
		}
		return ""
	}
	port, known := numberOf(MainContainer(s.Set), p), &s.profile().Probes
	switch {
	case p.TCPSocket != nil && s.isAmong(port, known.Early):
		return profile.Early
	case s.isAmong(port, known.Late):
		return profile.Late
	}
	return ""
}

func isFilter(c config.Command) bool { return c.Input != "" }

// early reports whether a probe succeeds while the server still starts.
func (s *subject) early(p *corev1.Probe) bool { return s.succeeds(p) == profile.Early }

// address matches a host with its port, or in a URL.
var address = lazy.Regexp(`(?:^|[=,@]|://)([a-z][a-z0-9.-]*):[0-9]{2,5}\b|://([a-z][a-z0-9.-]*)(?:/|$)`)

// hostsOf returns those that a command connects to: nc db 2181, curl http://db:8080/, client -h db.
func hostsOf(c *config.Command) (hosts []string) {
	for i, word := range c.Words[1:] {
		for _, found := range address.FindAllStringSubmatch(word, -1) {
			hosts = append(hosts, found[1]+found[2])
		}
		port := strings.Join(c.Words[i+2:min(i+3, len(c.Words))], "")
		beforePort := len(port) > 1 && strings.Trim(port, "0123456789") == "" && !strings.HasPrefix(word, "-")
		if host, joined := strings.CutPrefix(word, "--host="); joined || beforePort || c.Words[i] == "-h" || c.Words[i] == "--host" {
			hosts = append(hosts, host)
		}
	}
	return hosts
}

// asksAnother is the Service of another server that the command of a probe asks; "" if it asks none.
func (s *subject) asksAnother(p *corev1.Probe) string {
	for _, c := range s.programs(p) {
		for _, host := range hostsOf(&c) {
			name, _, _ := strings.Cut(host, ".")
			service := s.service(s.Namespace, name)
			if service != nil && len(service.Spec.Selector) > 0 && !Selects(service, s.Set, "") && !Selects(service, s.Set, Primary) {
				return name
			}
		}
	}
	return ""
}
