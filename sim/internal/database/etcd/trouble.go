package etcd

import (
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
)

const reconfiguration = "etcd.io/docs/v3.6/op-guide/runtime-configuration"

// The troubles that are the same for all members.
var (
	noLeader   = &trace.Trouble{Says: "etcdserver: no leader"}
	asking     = &trace.Trouble{Says: "it asks the others whether there is a cluster"}
	waiting    = &trace.Trouble{Says: "its start script waits for a healthy cluster to add the member to"}
	publishing = &trace.Trouble{Says: "it has not published itself to the cluster yet"}
	hasty      = &trace.Trouble{
		Says: "--election-timeout should be at least as 5 times as --heartbeat-interval", Source: "etcd-io/etcd: server/embed/config.go",
		Rule:     "etcd does not start unless an election timeout has room for five heartbeats.",
		Remedies: []trace.Remedy{{Note: "Raise --election-timeout to ten times --heartbeat-interval."}},
	}
)

// enrol returns the remedies that make it a new member through another one. The first has the steps that are left to do. The others are its later
// parts, since a person may do some steps before the next start reports again.
func (s *Server) enrol(other, note string) (remedies []trace.Remedy) {
	if other == "" {
		return nil // an order without a pod would be shown as a command of kubectl
	}
	var steps []trace.Order
	for _, verb := range s.undone() {
		steps = append(steps, trace.Order{Pod: other, Command: "etcdctl member " + verb + " " + s.Pod.Name})
	}
	steps = append(steps, trace.Order{Pod: s.ID, Command: rejoin, Typed: "sh -c '" + rejoin + "'"})
	atStart := "kubectl exec cannot start " + s.Pod.Name + " that way: in the StatefulSet set ETCD_INITIAL_CLUSTER_STATE=existing and the ETCD_INITIAL_CLUSTER that member add prints " +
		"(or their flags), then delete its claim and its pod. Members with data ignore both"
	for i := range steps {
		if i > 0 || len(steps) == 1 {
			note = "The earlier steps of a replacement are done already."
		}
		remedies = append(remedies, trace.Remedy{Action: trace.Action{Runbook: "etcd/replace-member", Roles: trace.Roles{trace.Subject: {s.ID}, "via": {other}}},
			Steps: steps[i:], Note: note, AtStart: atStart, Fallback: i > 0})
	}
	return remedies
}

// undone returns the commands of etcdctl member that it takes until the cluster awaits a new member of this name, as etcdctl member list shows.
func (s *Server) undone() []string {
	latest := s
	for _, m := range s.Host.Fellows() {
		if fellow, is := m.(*Server); is && fellow.ID != s.ID && (latest == s || fellow.applied > latest.applied) {
			latest = fellow
		}
	}
	switch own := latest.members.named(s.ID); {
	case own.ID == 0:
		return []string{adds}
	case own.ID == s.hard.ID || latest.members.hasStarted(own):
		return []string{removes, adds}
	}
	return nil
}

func (s *Server) lostData(other, says, rule string) *trace.Trouble {
	return &trace.Trouble{Says: says, Rule: rule, Source: reconfiguration + ", \"Replace a failed machine\"",
		Remedies: s.enrol(other, "Replace the member: it gets a new ID, and the leader sends it the data. The others must have a quorum.")}
}

func (s *Server) bootstrapped(other string) *trace.Trouble {
	return s.lostData(other, "member has already been bootstrapped",
		"The cluster remembers that this member has started before, but its data directory is empty. It has forgotten its votes and its entries, so etcd does not let it start under its old ID.")
}

func (s *Server) outOfRange() *trace.Trouble {
	return s.lostData(s.leader.Name, "panic: tocommit is out of range. Was the raft log corrupted, truncated, or lost?",
		"The leader remembers which entries this member has acknowledged. A member that no longer has them panics at the first heartbeat.")
}

func (s *Server) wasRemoved(other string) *trace.Trouble {
	t := &trace.Trouble{Says: "the member has been permanently removed from the cluster", Source: reconfiguration + ", \"Remove a member\"",
		Rule: "The cluster never accepts the ID of a removed member again. The pod can only join as a new member, with an empty data directory."}
	if s.onStart == lang.EtcdNothing {
		t.Remedies = s.enrol(other, "Add it as a new member, and start it without its old data.")
	}
	return t
}

func (s *Server) unlisted(other, says string) *trace.Trouble {
	return &trace.Trouble{Says: says, Source: reconfiguration + ", \"Add a new member\"",
		Rule:     "A new pod is not a member until somebody adds it to the cluster, and starts it with the new list of members.",
		Remedies: s.enrol(other, "Add one member at a time.")}
}

func (s *Server) noCluster() *trace.Trouble {
	return &trace.Trouble{Says: "cannot fetch cluster info from peer urls", Source: "etcd-io/etcd: server/etcdserver/bootstrap.go",
		Rule: "With --initial-cluster-state=existing a member without data starts only if another member answers. A first start needs the state new."}
}

// leaderless returns why it has no leader. That needs a person if the set was scaled below the quorum.
func (s *Server) leaderless() *trace.Trouble {
	gone, back := s.ScaledAway(s.members.names)
	if len(s.members.names)-len(gone) >= s.members.quorum() {
		return noLeader
	}
	return &trace.Trouble{
		Says: noLeader.Says + ", and the StatefulSet has too few replicas for a quorum", Source: reconfiguration + ", \"Change the cluster size\"",
		Rule: "Scaling down removes pods, not members. The members without a pod still count, and only a quorum can remove them.",
		Remedies: []trace.Remedy{
			{Steps: []trace.Order{back}, Note: "Bring the members back. Then remove each with etcdctl before its pod goes."},
			{Steps: []trace.Order{{Pod: s.ID, Command: forceNew}}, Note: "Continue with this member alone, and with what it knows to be committed.", Loses: true,
				AtStart: "kubectl exec cannot start " + s.Pod.Name + " that way: set ETCD_FORCE_NEW_CLUSTER=true in the StatefulSet for one start, and take it out before you scale up"},
		},
	}
}
