package rules

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check/software"
)

// encrypted finds servers that may refuse a question that is not encrypted, or that listen at no other port: tls-port, requireTLS, --tls-auth-clients, REGISTRY_HTTP_TLS_CERTIFICATE.
var encrypted = lazy.Regexp(`tls-port|requiretls|requiressl|tlsmode|tls_enabled|minio/certs|protocol["']?\s*[=:]?\s*https|listeners?["']?\s*[=:]?\s*https|https-enabled|httpsport|tls[_-]cert|\btls:\s+cert|client[_-]urls["']?[=\s]+["']?https`)

// patientSeconds are how long a command may take: some start a virtual machine.
const patientSeconds = 10

// alive is what a livenessProbe can ask so that only a server that answers makes it succeed, though it may be busy, or the other members down; nil is nothing that is
// certain to work. What the readinessProbe of the container asks works already.
func (s *subject) alive() *corev1.Probe {
	c := MainContainer(s.Set)
	program := ProgramOf(c)
	if program == nil {
		return nil
	}
	if program.Name == software.Vault {
		return s.health("/v1/sys/health?standbyok=true&sealedcode=204&uninitcode=204")
	}
	if program.Name == software.Patroni {
		return s.patroni("/liveness")
	}
	if is := c.ReadinessProbe; answers(is) && is.Exec != nil && s.asksAnother(is) == "" && affords(c, is) && (!program.NeedsOthers && !s.Stores() || identity.Replicas(s.StatefulSet) == 1) && simple(is.Exec.Command) && !unread(is.Exec.Command) {
		return is
	}
	return s.certain(program, program.Alive(c))
}

// serving is what a readinessProbe can ask so that only a member that serves makes it succeed, though the others may be down; nil is nothing that is certain to work.
func (s *subject) serving() *corev1.Probe {
	program := ProgramOf(MainContainer(s.Set))
	if program == nil {
		return nil
	}
	if program.Name == software.Vault {
		return s.health("/v1/sys/health?standbyok=true")
	}
	// The same server answers at /readyz, which asks for a leader: that is no matter if nobody else votes (etcd-io/etcd: CHANGELOG/CHANGELOG-3.5.md, v3.5.11).
	if ask := program.Alive(MainContainer(s.Set)); program.Name == "etcd" && s.members() == 1 && ask != nil {
		ask.HTTPGet.Path = "/readyz"
		return s.certain(program, ask)
	}
	return s.certain(program, program.Serves(MainContainer(s.Set), s.serverTold()))
}

// certain is a probe that asks a question of the program; nil if the manifests may have the server elsewhere, or let it answer in another way.
func (s *subject) certain(program *software.Program, ask *corev1.ProbeHandler) *corev1.Probe {
	if port := s.clientPort(); ask != nil && program.Port != 0 && port != program.Port {
		ask = s.elsewhereAsked(program, ask, port)
	}
	switch told := s.serverTold(); {
	case ask == nil, encrypted.MatchString(s.Manifests.said(s.Set)), !s.listens(ask.Exec != nil):
		return nil
	case s.unseen() != "" && (ask.Exec == nil || !software.AsksAnyServer(ask.Exec.Command)):
		return nil
	case ask.HTTPGet != nil && software.Mentions(told, below):
		return nil
	case !affords(MainContainer(s.Set), &corev1.Probe{ProbeHandler: *ask}):
		return nil
	case ask.Exec != nil && strings.Contains(told, "export "+strings.ToLower(program.Name)+"_"):
		return nil // a command does not see what the server's script exports
	case ask.Exec != nil:
		return &corev1.Probe{ProbeHandler: *ask, TimeoutSeconds: patientSeconds}
	}
	return &corev1.Probe{ProbeHandler: *ask}
}

// elsewhereAsked is the same question of a server that is told another port than the usual one; nil if that is not sure, or the question has no place for it.
func (s *subject) elsewhereAsked(program *software.Program, ask *corev1.ProbeHandler, port int32) *corev1.ProbeHandler {
	if told, _ := s.toldPort(program.UsualPort(MainContainer(s.Set).Image)); ask.Exec == nil || port == 0 || told != port {
		return nil
	}
	command := software.At(ask.Exec.Command, port)
	if command == nil {
		return nil
	}
	return &corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: command}}
}

// simple reports whether a command is one program with its arguments. A script may look at more than whether the server answers.
func simple(command []string) bool {
	return !slices.ContainsFunc(command, func(word string) bool { return strings.ContainsAny(word, "\n;|&") }) && !slices.Contains(command, "-c")
}

// answers reports whether a probe succeeds only if the server answers it. The kernel accepts the connection of a tcpSocket probe, and some commands only look for the process.
func answers(p *corev1.Probe) bool {
	nothing, _ := scenarios.AsksNothing(p)
	return p != nil && p.TCPSocket == nil && !nothing
}

// probe is a probe of the server as YAML: what another one asks, without its mistakes, and with settings of its own.
func (s *subject) probe(name string, asks *corev1.Probe, settings ...string) string {
	asks = s.sound(asks)
	timeout := asks.TimeoutSeconds
	if asks.Exec != nil && timeout <= 1 { // it was one second, which a busy machine may need to start a program
		timeout = patientSeconds
	}
	if timeout > 1 {
		settings = append([]string{fmt.Sprintf("timeoutSeconds: %d", timeout)}, settings...)
	}
	return strings.Join(append([]string{name + ":", asked(asks)}, settings...), "\n  ")
}

// listOf writes words as a list of YAML.
func listOf(words []string) string {
	all := make([]string, len(words))
	for i, word := range words {
		all[i] = yamlWord(word)
	}
	return "[" + strings.Join(all, ", ") + "]"
}

// asked is what a probe asks, as lines in a probe.
func asked(p *corev1.Probe) string {
	switch {
	case p.Exec != nil:
		return "exec: {command: " + listOf(p.Exec.Command) + "}"
	case p.TCPSocket != nil && p.TCPSocket.Host == "":
		return "tcpSocket: {port: " + p.TCPSocket.Port.String() + "}"
	}
	return strings.ReplaceAll(block(p.ProbeHandler), "\n", "\n  ")
}

// plain finds words that are texts in a list of YAML without quotes.
var plain = lazy.Regexp(`^(--?)?[A-Za-z/][A-Za-z0-9_./=-]*$`)

func yamlWord(word string) string {
	if plain.MatchString(word) {
		return quotedIfNeeded(word)
	}
	return escaped(source.JSONString(word))
}

// AsksItself reports whether a readinessProbe, or the one that is advised if there is none, asks only for the member that it is about.
func AsksItself(c *corev1.Container) bool {
	if c.ReadinessProbe == nil {
		return true
	}
	program := ProgramOf(c)
	return program != nil && !program.NeedsOthers || c.ReadinessProbe.Exec != nil && pings.MatchString(strings.Join(c.ReadinessProbe.Exec.Command, " "))
}

// pings finds commands that ask only for an answer: mariadb-admin ping, rabbitmq-diagnostics -q ping.
var pings = lazy.Regexp(`(?:^|\s)ping(?:\s|$)`)
