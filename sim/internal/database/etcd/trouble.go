package etcd

import (
	"cmp"
	"slices"
	"strings"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/workload"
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
// parts, since a person may do some steps before the next start reports again. The runbook finds that out by itself.
func (s *Server) enrol(other string) (remedies []trace.Remedy) {
	if other == "" {
		return nil
	}
	var steps []trace.Order
	notes := []string{""}
	for _, verb := range s.undone() {
		notes = append(notes, "etcdctl member "+verb+" has been run already")
		steps = append(steps, trace.Order{Pod: other, Command: "etcdctl member " + verb + " " + s.Pod.Name})
	}
	steps = append(steps, trace.Order{Pod: s.ID, Command: rejoin})
	action := trace.Action{Runbook: "etcd/replace-member", Roles: trace.Roles{trace.Subject: {s.ID}, "via": {other}}}
	for i := range steps {
		remedies = append(remedies, trace.Remedy{Action: action, Steps: steps[i:], Note: notes[i], Fallback: i > 0})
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
		Remedies: s.enrol(other)}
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
		t.Remedies = s.enrol(other)
	}
	return t
}

func (s *Server) unlisted(other, says string) *trace.Trouble {
	return &trace.Trouble{Says: says, Source: reconfiguration + ", \"Add a new member\"",
		Rule:     "A new pod is not a member until somebody adds it to the cluster, and starts it with the new list of members.",
		Remedies: s.enrol(other)}
}

func (s *Server) noCluster() *trace.Trouble {
	return &trace.Trouble{Says: "cannot fetch cluster info from peer urls", Source: "etcd-io/etcd: server/etcdserver/bootstrap.go",
		Rule: "With --initial-cluster-state=existing a member without data starts only if another member answers. A first start needs the state new."}
}

// leaderless returns why it has no leader. That needs a person if too few members are left that have both a pod and their data.
func (s *Server) leaderless() *trace.Trouble {
	gone, back := s.ScaledAway(s.members.names)
	holders, emptied := s.holders(gone)
	switch left := len(s.members.names) - len(gone); {
	case left < s.members.quorum():
		return &trace.Trouble{
			Says: noLeader.Says + ", and the StatefulSet has too few replicas for a quorum", Source: reconfiguration + ", \"Change the cluster size\"",
			Rule: "Scaling down removes pods, not members. The members without a pod still count, and only a quorum can remove them.",
			Remedies: append([]trace.Remedy{{Steps: []trace.Order{back}, Note: "Bring the members back. Then remove each with etcdctl before its pod goes."}},
				s.goOnAlone(holders, emptied, gone)...),
		}
	case left-len(emptied) < s.members.quorum():
		return &trace.Trouble{
			Says: noLeader.Says + ", and too few members have their data for a quorum", Source: reconfiguration + ", \"Restart cluster from majority failure\"",
			Rule:     "A member that has lost its data can only be replaced, and that takes a quorum.",
			Remedies: s.goOnAlone(holders, emptied, gone),
		}
	}
	return noLeader
}

// holders returns the other members that have data, and those that have started before and lost it. It leaves out those that are gone.
func (s *Server) holders(gone []string) (holders []*Server, emptied []string) {
	fellows := s.Host.Fellows()
	for _, m := range s.members.others(s.hard.ID) {
		at := slices.IndexFunc(fellows, func(f workload.Member) bool { o, is := f.(*Server); return is && o.hard.ID == m.ID })
		switch {
		case slices.Contains(gone, m.Name):
		case at >= 0:
			holders = append(holders, fellows[at].(*Server))
		case s.members.hasStarted(m):
			emptied = append(emptied, m.Name)
		}
	}
	return holders, emptied
}

// goOnAlone returns the remedy that makes it the only member, unless another that runs is further. The emptied ones must not bootstrap then.
func (s *Server) goOnAlone(holders []*Server, emptied, gone []string) []trace.Remedy {
	roles := trace.Roles{trace.Subject: {s.ID}, "emptied": emptied, "gone": gone, "holders": nil}
	for _, other := range holders {
		if other.Running() && cmp.Or(other.hard.Commit-s.hard.Commit, strings.Compare(s.ID, other.ID)) > 0 {
			return nil
		}
		roles["holders"] = append(roles["holders"], other.ID)
	}
	steps := []trace.Order{{Pod: s.ID, Command: forceNew}}
	for _, name := range emptied {
		steps = append(steps, trace.Order{Pod: name, Command: rejoin})
	}
	return []trace.Remedy{{Action: trace.Action{Runbook: "etcd/force-new-cluster", Roles: roles}, Steps: steps, Loses: true}}
}
