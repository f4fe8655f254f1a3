package rules

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/sim/check/software"
	"statefulsim/sim/internal/database/partitions/slots"
	"statefulsim/sim/internal/workload"
)

// slotted reports whether the set runs as Redis Cluster, and advice about that is told with it.
func (s *subject) slotted() bool { return s.speaks() && s.preset(s.Set) == software.RedisCluster }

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

// failsOver is a hook that asks a replica to take over, and waits for that. In a replica it does nothing (redis.io, CLUSTER FAILOVER).
const failsOver = `lifecycle:
  preStop:
    exec:
      command:
        - sh
        - -c
        - |
          ip=$(CLI info replication | grep state=online | head -n 1 | cut -d= -f2 | cut -d, -f1)
          [ -n "$ip" ] && CLI -h "$ip" cluster failover || exit 0
          for i in 1 2 3 4 5 6 7 8; do CLI role | grep -q slave && break; sleep 1; done
          sleep 3  # clients learn the new primary from MOVED`

const slotsWait = "In every rollout and drain, its slots are down until it is back or cluster-node-timeout has passed."

// stopsAsPrimary finds primaries that keep their slots when they stop. Valkey can fail over by itself (valkey.conf, shutdown-on-sigterm).
func stopsAsPrimary(s *subject) []Spot {
	if !s.Divides() || s.preset(s.Set) != software.RedisCluster || s.Copies(s.Set).N < 2 || s.toldElsewhere() { // a pod of any set may be a primary
		return nil
	}
	c, said := MainContainer(s.Set), s.said(s.Set)
	if c.Lifecycle != nil && c.Lifecycle.PreStop != nil || software.Mentions(said, []string{"shutdown-on-sigterm", "failover-on-shutdown"}) {
		return nil
	}
	found := within(s.container(), "a primary stops without handing its slots to a replica", "")
	found[0].Why = slotsWait
	program, _ := s.Recognised(s.Set)
	ask := program.Alive(c)
	if ask == nil || ask.Exec == nil || s.clientPort() != program.Port || !software.Official(c.Image) || encrypted.MatchString(said) || software.WantsPassword(said) {
		found[0].What += " (fix: a preStop hook that sends CLUSTER FAILOVER to a replica and waits for it)"
	} else {
		found[0].YAML = strings.ReplaceAll(failsOver, "CLI", ask.Exec.Command[0])
	}
	return found
}

// staleAddresses finds members that know each other only by the addresses of their last pods (https://github.com/redis/redis/issues/4289).
func staleAddresses(s *subject) []Spot {
	if !s.slotted() || !s.claims() || software.FindsAgain(s.said(s.Set)) {
		return nil
	}
	found := one(s.container(), "the members know each other only by the IP addresses in nodes.conf (fix: a start script"+s.inAllSets()+" that looks up every member's DNS name "+
		"and corrects its address in that file, as Bitnami's image does; correcting only the pod's own address is not enough)", "")
	found[0].Supposes = "settings={cluster_dynamic_ips: true}"
	return found
}

// beforeClusterOption reports whether the set's redis-cli is too old for --cluster (redis/redis: 00-RELEASENOTES of 5.0).
func (s *subject) beforeClusterOption() bool {
	image := MainContainer(s.Set).Image
	return software.Official(image) && software.Older(image, "5")
}

// slottedTogether reports whether two sets are members of one Redis Cluster. No setting says so, but a Service that leads to two clusters would give
// its clients other data with each connection. Without one, a script that creates the cluster may name pods of both.
func (m *Manifests) slottedTogether(one, other *Set) bool {
	return slices.ContainsFunc(m.Objects, func(o scenarios.Manifest) bool {
		if service, is := o.Object.(*corev1.Service); is {
			return Selects(service, one, "") && Selects(service, other, "") && servesSlots(service, (&subject{one, m}).clientPort())
		}
		text := saidIn(written(o.Object))
		return o.Object.GetNamespace() == one.Namespace && strings.Count(text, "--cluster create") == 1 && podOf(one).MatchString(text) && podOf(other).MatchString(text)
	})
}

// servesSlots reports whether a Service is for more than metrics, which may be collected from several clusters.
func servesSlots(service *corev1.Service, port int32) bool {
	const usual = 6379
	return len(service.Spec.Ports) == 0 || slices.ContainsFunc(service.Spec.Ports, func(p corev1.ServicePort) bool {
		return p.Port == usual || p.Port == port || p.TargetPort.IntVal == port
	})
}

// rosters returns the sets of the database, as its model is told them.
func (s *subject) rosters() (sets []workload.Roster) {
	for _, part := range s.Ensemble(s.Set) {
		sets = append(sets, workload.Roster{Set: part.Name, Replicas: part.Replicas})
	}
	return sets
}

// AnnouncesUnread reports whether members of Redis Cluster have a cluster-announce-ip whose value the manifests do not show.
func (m *Manifests) AnnouncesUnread(s *Set) bool {
	return m.preset(s) == software.RedisCluster &&
		slots.Announces(workload.Configuration((&subject{s, m}).serverTold()), MainContainer(s).Env) == slots.Unread
}
