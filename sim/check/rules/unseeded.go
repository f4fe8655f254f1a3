package rules

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/sim/check/software"
)

// unseeded is what keeps a ring of Cassandra from beginning: its only seeds are Services with an address of their own. No member has that address, so none takes itself for a seed, and all end
// because none of the others runs yet (apache/cassandra: src/java/org/apache/cassandra/gms/Gossiper.java, doShadowRound and maybeFinishShadowRound).
func (m *Manifests) unseeded(s *Set) *software.Fault {
	c := MainContainer(s)
	if program := ProgramOf(c); program == nil || program.Name != "Cassandra" || !software.Official(c.Image) {
		return nil
	}
	at := slices.IndexFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == "CASSANDRA_SEEDS" })
	if at < 0 || c.Env[at].Value == "" {
		return nil
	}
	var names []string
	for seed := range strings.SplitSeq(c.Env[at].Value, ",") {
		labels := append(strings.Split(strings.TrimSpace(seed), "."), s.Namespace)
		service := m.service(labels[1], labels[0])
		if service == nil || service.Spec.ClusterIP == corev1.ClusterIPNone || service.Spec.Type == corev1.ServiceTypeExternalName || !Selects(service, s, "") ||
			slices.ContainsFunc(m.everywhere(), func(other *Set) bool { return other.StatefulSet != s.StatefulSet && Selects(service, other, "") }) {
			return nil // somebody else may answer there
		}
		names = append(names, labels[0])
	}
	found := &software.Fault{Effect: software.Exits, Says: fmt.Sprintf("the only seed is %s, a Service with its own IP address, which no Cassandra member recognises as itself: Cassandra exits with \"Unable to gossip with any peers\"", names[0])}
	if identity.Replicas(s.StatefulSet) < 2 {
		found.Env = "CASSANDRA_SEEDS=" // the script of the image then writes the pod's own address (docker-library/cassandra: docker-entrypoint.sh)
	} else {
		found.Write = fmt.Sprintf("%s.NAME as the seed, where NAME is the set's serviceName: a headless Service with publishNotReadyAddresses", s.Pod(0))
	}
	return found
}
