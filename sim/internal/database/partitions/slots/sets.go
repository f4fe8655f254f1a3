package slots

import (
	"slices"

	"statefulsim/controller/lazy"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
)

// Whoever creates a cluster from several sets is assumed to follow their names: sets of replicas get no slots, and each set of a shard has one
// primary with its replicas.
var (
	replicaSet = lazy.Regexp(`replica|slave|follower`)
	shardSet   = lazy.Regexp(`shard`)
)

// AreShards reports whether each set is one shard.
func AreShards(sets []workload.Roster) bool {
	return len(sets) >= leastPrimaries && !slices.ContainsFunc(sets, func(r workload.Roster) bool {
		return !shardSet.MatchString(r.Set) || replicaSet.MatchString(r.Set) || r.Replicas != sets[0].Replicas
	})
}

// PrimariesOf returns how many primaries the sets of one cluster have by their names; 0 if these do not tell.
func PrimariesOf(sets []workload.Roster) (n int) {
	if AreShards(sets) {
		return len(sets)
	}
	if !slices.ContainsFunc(sets, func(r workload.Roster) bool { return replicaSet.MatchString(r.Set) }) {
		return 0
	}
	for _, r := range sets {
		if !replicaSet.MatchString(r.Set) {
			n += r.Replicas
		}
	}
	return n
}

// inOrder returns the listed members in the order in which redis-cli --cluster create gives them those roles.
func inOrder(n *member.Node) []string {
	var first, rest []string
	shards, seen := AreShards(n.Database), map[string]bool{}
	for _, pod := range n.Listed() {
		set := n.SetOf(pod).Set
		if replicaSet.MatchString(set) || shards && seen[set] {
			rest = append(rest, pod)
		} else {
			first = append(first, pod)
		}
		seen[set] = true
	}
	if last := len(rest) - 1; shards && last > 0 { // assignReplicas rotates them back
		return slices.Concat(first, rest[last:], rest[:last])
	}
	return slices.Concat(first, rest)
}
