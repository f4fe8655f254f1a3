package slots

import (
	"errors"
	"slices"
	"strings"
	"time"

	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/trace"
)

// joinLimit is how long add-node waits for the new node to learn of the cluster.
const joinLimit = time.Minute

var errProblems = errors.New("please fix your cluster problems before rebalancing")

// addNode is clusterManagerCommandAddNode. A replica goes to the named primary, or else to the one with the fewest.
func (s *server) addNode(fresh, old *server, replica bool, of string, done func(error)) {
	switch {
	case !fresh.empty():
		done(notEmpty(fresh.ID))
		return
	case old.blank():
		done(errors.New("node " + old.ID + " is in no cluster"))
		return
	case old.uncovered() != nil: // clusterManagerCheckCluster
		done(errors.New("not all 16384 slots are covered by nodes"))
		return
	}
	fresh.do(func() { fresh.meet(old.IP) })
	joined := func() bool {
		unmet := func(n *node) bool {
			return !n.failing() && n.Pod != fresh.ID && (fresh.node(n.ID) == nil || fresh.node(n.ID).ponged == 0)
		}
		return !slices.ContainsFunc(old.Nodes, unmet) && (fresh.up || !old.up)
	}
	s.await(joinLimit, joined, func(joined bool) {
		err := errors.New("node " + fresh.ID + " has not joined the cluster")
		switch {
		case joined && replica:
			fresh.do(func() { err = fresh.becomeReplica(fresh.primaryFor(of)) })
		case joined:
			err = nil
		}
		done(err)
	})
}

// primaryFor returns the node of a pod or, without a name, the primary with the fewest replicas.
func (s *server) primaryFor(pod string) *node {
	if pod != "" {
		return s.named(pod, false)
	}
	var best *node
	for _, n := range s.voters() {
		if best == nil || len(s.workingReplicasOf(n)) < len(s.workingReplicasOf(best)) {
			best = n
		}
	}
	return best
}

// rebalance moves one range after the other, until the primaries that take part have equal shares. The emptied ones get none.
func (s *server) rebalance(useEmpty bool, emptied []string, done func(error)) {
	if !s.up || s.uncovered() != nil {
		done(errProblems)
		return
	}
	takers := s.where(func(n *node) bool {
		return n.Primary == "" && !n.failing() && (useEmpty || s.owns(n)) && !slices.Contains(emptied, n.Pod)
	})
	if len(takers) == 0 || len(takers) > len(s.Owners) {
		done(errors.New("the simulation moves whole ranges of slots, and each primary needs one: set the option parts to a multiple of the number of primaries"))
		return
	}
	share := func(n *node) int { return len(rangesOf(s.Owners, n.ID)) }
	byShare := func(a, b *node) int { return share(a) - share(b) }
	from, to := slices.MaxFunc(takers, byShare), slices.MinFunc(takers, byShare)
	if leaving := s.where(func(n *node) bool { return s.owns(n) && slices.Contains(emptied, n.Pod) }); leaving != nil {
		from = leaving[0]
	} else if share(from)-share(to) <= 1 {
		done(nil)
		return
	}
	s.moveRange(rangesOf(s.Owners, from.ID)[0], from, to, func(moved bool) {
		if moved {
			s.rebalance(useEmpty, emptied, done)
		} else {
			done(errors.New("moving slots from " + from.Pod + " to " + to.Pod + " has failed"))
		}
	})
}

// moveRange takes as long as the keys need. The real one moves them one by one, and ASK sends clients after them; here the source serves them all
// until the end. The target then takes a new epoch without a vote (clusterBumpConfigEpochWithoutConsensus).
func (s *server) moveRange(i int, from, to *node, done func(moved bool)) {
	ranges := []int{i}
	(&layout.Fetcher{Node: s.Node}).Fetch(s.size*int64(len(s.voters()))/int64(len(s.Owners)), func() {
		source, target := s.fellow(from.Pod), s.fellow(to.Pod)
		if source == nil || target == nil || !source.answers() || !target.answers() || !source.up || !target.up || !target.isPrimary() ||
			source.Owners[i] != source.me.ID || source.node(target.me.ID) == nil {
			done(false)
			return
		}
		target.do(func() {
			target.apply(source.entriesOf(ranges), func() {})
			target.Epoch = max(target.Epoch, source.Epoch)
			target.seize(ranges, "takes "+s.slotsText(ranges)+" from "+source.ID)
		})
		source.do(func() { source.accept(source.node(target.me.ID), target.header().claim) })
		s.await(s.timeout, func() bool { return s.Owners[i] == to.ID }, done)
	})
}

func (s *server) seize(ranges []int, what string) {
	s.bumpEpoch()
	s.assign(ranges, s.me.ID)
	s.Tell(trace.Headline, trace.VerbLog, "", what)
	s.broadcast(pong{s.gossip(false)})
}

// fix gives this primary the ranges that have none, without their keys (clusterManagerFixSlotsCoverage).
func (s *server) fix(withUnreachable bool) error {
	var ranges []int
	for i, id := range s.Owners {
		if owner := s.node(id); owner == nil || owner.failing() {
			ranges = append(ranges, i)
		}
	}
	unreachable := podsOf(slices.DeleteFunc(s.voters(), func(n *node) bool { return !n.failing() }))
	switch {
	case s.blank() || !s.isPrimary():
		return errors.New("the simulation gives the slots to the member that runs the command, which must be a primary of the cluster")
	case unreachable != nil && !withUnreachable:
		return errors.New("fixing slots coverage with unreachable masters (" + strings.Join(unreachable, ", ") + ") is dangerous; use --cluster-fix-with-unreachable-masters")
	case ranges != nil:
		s.seize(ranges, "covers "+s.slotsText(ranges)+" without their keys")
	}
	return nil
}
