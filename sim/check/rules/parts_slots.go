package rules

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/internal/database/partitions/slots"
	"statefulsim/sim/internal/workload"
)

// slotted reports whether the set has the shape slots, and advice about that is told with it.
func (s *subject) slotted() bool {
	_, kind := s.Recognised(s.Set)
	return kind.Slotted() && s.speaks()
}

// besidePrimary finds replicas that may be lost with their primary. redis-cli keeps the two at different IP addresses, and every pod has its own
// (redis/redis: src/redis-cli.c, clusterManagerOptimizeAntiAffinity).
func besidePrimary(s *subject) []Spot {
	if !s.slotted() || s.OneNode || s.Copies(s.Set).N < 2 {
		return nil
	}
	sets, pods := s.holders(s.Set)
	shards := slots.AreShards(s.rosters()) // each then has its pairs to itself
	if slices.ContainsFunc(sets, func(set *Set) bool {
		return !neverShareNode(set, sets) && !(shards && neverShareNode(set, []*Set{set}))
	}) {
		found := one(PodSpec, fmt.Sprintf("a primary and its own replica may share a node or a zone (fix for nodes: a required podAntiAffinity%s, and at least %d nodes)", s.inAllSets(), pods), "")
		found[0].Explains = []string{"node-lost"}
		return found
	}
	if s.OneZone {
		return nil
	}
	found := one(PodSpec, "a primary and its own replica may share a zone", "")
	found[0].Slight, found[0].Severity = true, Could
	return found
}

// inAllSets says that a change is for all sets of a database; "" if it has only one.
func (s *subject) inAllSets() string {
	if len(s.Ensemble(s.Set)) < 2 {
		return ""
	}
	return " for " + s.Holding(s.Set)
}

// neverShareNode reports whether the scheduler refuses to put a pod of a set on a node with one of some sets. A topologySpreadConstraint allows that once each node has one.
func neverShareNode(s *Set, with []*Set) bool {
	pod := &s.Spec.Template
	if pod.Spec.HostNetwork {
		return true
	}
	return pod.Spec.Affinity != nil && pod.Spec.Affinity.PodAntiAffinity != nil &&
		slices.ContainsFunc(pod.Spec.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution, func(term corev1.PodAffinityTerm) bool {
			return !slices.ContainsFunc(with, func(other *Set) bool { return !matches(term.LabelSelector, other.Spec.Template.Labels) })
		})
}

// stopsAsPrimary finds primaries that keep their slots when they stop. A pod of any set may be one.
func stopsAsPrimary(s *subject) []Spot {
	c := MainContainer(s.Set)
	if _, kind := s.Recognised(s.Set); !s.Divides() || !kind.Slotted() || s.Copies(s.Set).N < 2 || s.toldElsewhere() ||
		c.Lifecycle != nil && c.Lifecycle.PreStop != nil || settingOf(s.Manifests, s.Set, fact.HandsOver) {
		return nil
	}
	found := within(s.container(), "a primary stops without handing its slots to a replica", settingOf(s.Manifests, s.Set, fact.HandOverHook))
	found[0].Why = slotsWait
	if found[0].YAML == "" {
		found[0].What += " (fix: a preStop hook that asks a replica to take over and waits for it)"
	}
	return found
}

// staleAddresses finds members that know each other only by the addresses of their last pods.
func staleAddresses(s *subject) []Spot {
	if !s.slotted() || !s.claims() || !s.defines(s.Set, fact.FindsAgain) || settingOf(s.Manifests, s.Set, fact.FindsAgain) {
		return nil
	}
	found := one(s.container(), "the members know each other only by the IP addresses in nodes.conf (fix: a start script"+s.inAllSets()+
		" that looks up every member's DNS name and corrects its address in that file; correcting only the pod's own address is not enough)", "")
	found[0].Supposes = "settings={cluster_dynamic_ips: true}"
	return found
}

// rosters returns the sets of the database, as its model is told them.
func (s *subject) rosters() (sets []workload.Roster) {
	for _, part := range s.Ensemble(s.Set) {
		sets = append(sets, workload.Roster{Set: part.Name, Replicas: part.Replicas})
	}
	return sets
}

const slotsWait = "In every rollout and drain, its slots are down until it is back or cluster-node-timeout has passed."
