package rules

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// oneSeed finds members of Cassandra that all know the same one. A member that finds the address of no seed ends when it starts, even if it has been one before
// (apache/cassandra: SimpleSeedProvider.java). A seed whose name is not known yet is passed over.
func oneSeed(s *subject) []Spot {
	if s.searches() {
		return s.oneSeedHost()
	}
	c := MainContainer(s.Set)
	program := ProgramOf(c)
	if program == nil || program.Name != "Cassandra" || s.Replicas < 2 {
		return nil
	}
	at := slices.IndexFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == "CASSANDRA_SEEDS" })
	if at < 0 || !strings.HasPrefix(c.Env[at].Value, s.Pod(0)+".") || strings.Contains(c.Env[at].Value, ",") {
		return nil
	}
	away := "down or not Ready"
	if service := s.governing(); service != nil && service.Spec.PublishNotReadyAddresses {
		away = "away"
	}
	seed := c.Env[at].Value
	return []Spot{{Path: fmt.Sprintf("%s.env[%d]", s.container(), at), Into: s.container(), What: fmt.Sprintf("%s is the only seed: while it is %s, no other member can start", s.Pod(0), away),
		YAML: "env:\n  - {name: CASSANDRA_SEEDS, value: \"" + seed + "," + strings.Replace(seed, s.Pod(0), s.Pod(1), 1) + "\"}"}}
}
