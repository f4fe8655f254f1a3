package rules

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
)

// oneIdentity says what keeps more members from joining the only one, because the manifests give all pods the same: each needs its own; "" if nothing is known.
func (s *subject) oneIdentity(more *Set) string {
	program := ProgramOf(MainContainer(s.Set))
	if program == nil {
		return ""
	}
	names := program.Needs(s.serverTold())
	for _, f := range s.Manifests.faults(more) {
		if f.Own != "" && !slices.Contains(names, f.Own) {
			names = append(names, f.Own)
		}
	}
	switch {
	case names != nil:
		return "each replica needs its own " + words.And(names)
	case program.Name == "Kafka" && onlyVoter.MatchString(s.serverTold()):
		return "each replica needs its own node.id and an entry in controller.quorum.voters, which lists only localhost"
	case s.seedless() != "":
		return fmt.Sprintf("new replicas would find no seed: CASSANDRA_SEEDS names the Service %s, which does not expose port 7000", s.seedless())
	}
	return ""
}

// onlyVoter finds a broker of Kafka that is its own only controller.
var onlyVoter = lazy.Regexp(`quorum[._]voters["']?[ \t]*[:=][ \t]*["']?[0-9]+@(?:localhost|127\.0\.0\.1):[0-9]+["']?(?:\s|$)`)

// seedless is the Service at which members of Cassandra are configured to look for a seed, if nobody answers there: it has an address of its own, and not the port at which they listen for each other
// (docker-library/cassandra: docker-entrypoint.sh; apache/cassandra: conf/cassandra.yaml, storage_port). It is "" if there is another seed.
func (s *subject) seedless() string {
	c := MainContainer(s.Set)
	at := slices.IndexFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == "CASSANDRA_SEEDS" })
	if at < 0 {
		return ""
	}
	host, _, _ := strings.Cut(c.Env[at].Value, ".")
	service := s.Manifests.service(s.Namespace, host)
	if service == nil || !nameAlone.MatchString(c.Env[at].Value) || service.Spec.ClusterIP == corev1.ClusterIPNone || slices.ContainsFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return p.Port == 7000 }) {
		return ""
	}
	return service.Name
}

// nameAlone finds a list with one name.
var nameAlone = lazy.Regexp(`^[a-z0-9.-]+$`)
