package slots

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"statefulsim/sim/trace"
)

// This file and rebalance.go have what redis-cli --cluster does (redis/redis: src/redis-cli.c). A person or a Job runs it with the addresses of the
// pods, so it may look at all members.

const leastPrimaries = 3

var errTooFew = errors.New("a Redis Cluster requires at least 3 master nodes")

// fellows returns the last member of each pod whose files exist.
func (s *server) fellows() (all []*server) {
	for _, m := range s.Host.Fellows() {
		if other, is := m.(*server); is && other != s {
			all = append(all, other)
		}
	}
	return append(all, s)
}

// fellow returns the member that runs in a pod, or nil.
func (s *server) fellow(pod string) *server { return runningIn(pod, s.fellows()) }

// runningIn does the same for callers that ask about many pods: listing the fellows is the costly part.
func runningIn(pod string, fellows []*server) *server {
	for _, other := range fellows {
		if other.ID == pod && other.Running() {
			return other
		}
	}
	return nil
}

// do runs a command on a member, and reports whether it did: one that hangs does not answer, and the caller gives up.
func (s *server) do(command func()) (done bool) {
	late := false
	s.Later(func() {
		if done = !late; done {
			command()
			s.settle()
		}
	})()
	late = true
	return done
}

func (s *server) answers() bool { return s.Host.Disk().Fault(true) == nil && s.do(func() {}) }

// replicasFor returns --cluster-replicas. If nobody says, it is assumed to be 1 where there are enough members for that.
func (s *server) replicasFor(members int) int {
	if s.replicas >= 0 {
		return s.replicas
	}
	return min(members/(2*leastPrimaries), 1)
}

// primariesFor returns how many of so many members become primaries.
func (s *server) primariesFor(members, replicas int) (int, error) {
	primaries := members / (replicas + 1)
	if primaries < leastPrimaries && s.Options.Preset == "redis-cluster" {
		return 0, errTooFew
	}
	return max(primaries, 1), nil
}

// createIfDue assumes that somebody creates the cluster, once, as soon as all listed members run and are empty. With REDIS_CLUSTER_CREATOR, a pod that
// starts without nodes.conf waits for the others and tries it too (bitnami/containers: bitnami/redis-cluster, run.sh).
func (s *server) createIfDue() {
	if !s.blank() || len(s.listed) == 0 || s.listed[0] != s.ID {
		return
	}
	silent := func(pod string) bool { return s.fellow(pod) == nil || !s.fellow(pod).answers() }
	if !s.wasCreated() || s.creates && !slices.ContainsFunc(s.listed, silent) {
		s.creates = false
		_ = s.create(s.listed, s.replicasFor(len(s.listed))) // the member's trouble says why it fails
	}
}

// wasCreated reports whether its set has ever been a cluster.
func (s *server) wasCreated() bool { return s.lastInCluster() != nil }

// lastInCluster returns the latest member of its set that was in a cluster, or nil.
func (s *server) lastInCluster() *server {
	for _, m := range slices.Backward(s.Host.Forerunners()) {
		if other, is := m.(*server); is && !other.blank() {
			return other
		}
	}
	return nil
}

// create is clusterManagerCommandCreate.
func (s *server) create(pods []string, replicas int) error {
	primaries, err := s.primariesFor(len(pods), replicas)
	if err != nil {
		return err
	}
	var members []*server
	for _, pod := range pods {
		switch other := s.fellow(pod); {
		case other == nil || !other.answers():
			return errors.New("could not connect to Redis at " + pod)
		case !other.empty() || slices.Contains(members, other):
			return notEmpty(pod)
		default:
			members = append(members, other)
		}
	}
	s.Tell(trace.Headline, trace.VerbLog, "", fmt.Sprintf("redis-cli --cluster create makes %d of %d members primaries", primaries, len(pods)))
	plan := table{Owners: make([]string, max(cmp.Or(s.ranges, primaries), primaries)), Copies: replicas + 1, Epoch: uint64(len(members))}
	for i := range plan.Owners {
		plan.Owners[i] = members[i*primaries/len(plan.Owners)].me.ID
	}
	streams := map[string]string{}
	for i, m := range members {
		plan.Nodes, streams[m.me.ID] = append(plan.Nodes, &node{ID: m.me.ID, Pod: m.ID, IP: m.IP, Epoch: uint64(i + 1)}), m.stream.id
	}
	assignReplicas(plan.Nodes[:primaries], plan.Nodes[primaries:], replicas)
	for _, m := range members {
		m.do(func() { m.adopt(plan, streams) })
	}
	return nil
}

func (s *server) empty() bool { return len(s.Nodes) == 1 && len(s.data.Entries) == 0 }

func notEmpty(pod string) error {
	return errors.New("node " + pod + " is not empty: it already knows other nodes or contains some key")
}

// assignReplicas rotates the list by one, as redis-cli does: of six members, 4 replicates 0, 5 replicates 1, and 3 replicates 2. redis-cli keeps
// copies apart by IP address, and each pod has its own, so it knows nothing of the nodes of Kubernetes.
func assignReplicas(primaries, others []*node, each int) {
	for i := range others {
		primary := i % len(primaries) // the extra ones
		if i < each*len(primaries) {
			primary = i / each
		}
		others[(i+1)%len(others)].Primary = primaries[primary].ID
	}
}

// adopt makes it a member of a new cluster. There is nothing to copy yet, so a replica begins with the stream of its primary.
func (s *server) adopt(plan table, streams map[string]string) {
	s.Owners, s.Copies, s.Epoch, s.unsaved = plan.Owners, plan.Copies, plan.Epoch, true
	for _, planned := range plan.Nodes {
		if n := *planned; n.ID == s.me.ID {
			*s.me = n
		} else {
			s.Nodes = append(s.Nodes, &n)
		}
	}
	if !s.isPrimary() {
		s.rename(streams[s.me.Primary])
		s.unlink()
		s.fedAt = s.clock
	}
}
