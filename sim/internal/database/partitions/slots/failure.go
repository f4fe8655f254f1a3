package slots

import (
	"slices"
	"time"

	"statefulsim/sim/trace"
)

const (
	// undoFactor times the node timeout is how long a report of a failure counts, and how long a primary with slots stays failed at least.
	undoFactor    = 2
	writableDelay = 2 * time.Second // CLUSTER_WRITABLE_DELAY
	// A primary that was in a minority waits for the node timeout before it serves again, but within these limits.
	leastRejoinDelay, mostRejoinDelay = 500 * time.Millisecond, 5 * time.Second
)

func (s *server) expectPong(n *node) {
	if n.pinged == 0 {
		n.pinged = s.clock
	}
}

// watch pings each node at least twice in a timeout, and suspects those that have not answered for a whole one (clusterCron).
func (s *server) watch() {
	for _, n := range s.Nodes[1:] {
		switch {
		case n.pinged == 0 && s.clock-n.ponged > s.timeout/2:
			s.ping(n)
		case n.pinged > 0 && !n.failing() && s.clock-max(n.pinged, n.heard) > s.timeout:
			n.suspected, s.unsettled = true, true
			s.Tell(trace.Normal, trace.VerbLog, "", n.Pod+" has not answered for "+s.timeout.String()+" (PFAIL)")
			s.failIfAgreed(n)
		}
	}
}

// answered is a pong. A primary that still has its slots stays failed for a while, so that a replica can take over (clearNodeFailureIfNeeded).
func (s *server) answered(n *node) {
	n.pinged, n.ponged = 0, s.clock
	if n.suspected {
		n.suspected, s.unsettled = false, true
	}
	if n.failed && (!s.owns(n) || s.clock-n.failedAt > undoFactor*s.timeout && s.Bug != staysFailed) {
		n.failed, s.unsettled = false, true
		s.Tell(trace.Normal, trace.VerbLog, "", "Clear FAIL state for node "+n.Pod)
	}
}

func (s *server) noteReport(from, about *node, failing bool) {
	if !failing {
		delete(about.reports, from.ID)
		return
	}
	if about.reports == nil {
		about.reports = map[string]time.Duration{}
	}
	about.reports[from.ID] = s.clock
	s.failIfAgreed(about)
}

// failIfAgreed turns a suspicion into a failure if a majority of the primaries shares it (markNodeAsFailingIfNeeded).
func (s *server) failIfAgreed(n *node) {
	if !n.suspected {
		return
	}
	agree := slices.DeleteFunc(s.voters(), func(voter *node) bool { return voter != s.me && s.clock-n.reports[voter.ID] > undoFactor*s.timeout })
	if len(agree) >= s.quorum() {
		s.Tell(trace.Headline, trace.VerbLog, "", "Marking node "+n.Pod+" as failing (quorum reached)")
		s.markFailed(n)
		s.broadcast(fail{s.header(), n.ID})
	}
}

func (s *server) markFailed(n *node) {
	n.suspected, n.failed, n.failedAt, s.unsettled = false, true, s.clock, true
}

func (s *server) reachesMajority() bool {
	return len(slices.DeleteFunc(s.voters(), (*node).failing)) >= s.quorum()
}

// uncovered returns the ranges whose primary has failed, or that have none.
func (s *server) uncovered() (ranges []int) {
	for i, id := range s.Owners {
		if owner := s.node(id); owner == nil || owner.failed {
			ranges = append(ranges, i)
		}
	}
	return ranges
}

// updateState decides cluster_state (clusterUpdateState). A primary that has started or was cut off waits, so that it can learn of a successor.
func (s *server) updateState() {
	majority := s.reachesMajority()
	if !s.blank() && !majority || s.Bug == staysDown && s.wasUp && s.inMinority > 0 {
		s.inMinority = s.clock
	}
	up := majority && (!s.fullCoverage || s.uncovered() == nil)
	if !s.up && s.isPrimary() && (s.clock-dawn < writableDelay || s.clock-s.inMinority < min(max(s.timeout, leastRejoinDelay), mostRejoinDelay)) {
		up = false
	}
	if up != s.up {
		s.up, s.wasUp, s.unsettled = up, true, true
	}
}
