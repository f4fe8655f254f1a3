package zab

import (
	"fmt"
	"slices"

	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/trace"
)

const guide = "ZooKeeper Administrator's Guide, "

var (
	noQuorum  = &trace.Trouble{Says: "not currently serving requests: it has no leader"}
	notSynced = &trace.Trouble{Says: "not currently serving requests: the elected leader and its followers are not in step yet"}
)

// action returns a runbook for this server.
func (s *Server) action(runbook string) trace.Action {
	others := slices.DeleteFunc(slices.Clone(s.voters), func(name string) bool { return name == s.ID })
	return trace.Action{Runbook: "zookeeper/" + runbook, Roles: trace.Roles{trace.Subject: {s.ID}, "others": others}}
}

func (s *Server) tooSlow() *trace.Trouble {
	return &trace.Trouble{
		Says:     "not currently serving requests: it did not catch up within initLimit",
		Rule:     "A follower has initLimit ticks to connect to the leader and to fetch what it lacks. If that takes longer, it starts over.",
		Source:   guide + `"Cluster Options"`,
		Remedies: []trace.Remedy{{Action: s.action("raise-init-limit")}},
	}
}

// invalid returns why a server cannot start with this list, or nil.
func (s *Server) invalid() *trace.Trouble {
	if s.servers[s.ID] == nil {
		return &trace.Trouble{
			Says:     "its id is not in the peer list",
			Rule:     "A ZooKeeper server starts only if its configuration lists it. Scaling the StatefulSet does not change that list.",
			Source:   "apache/zookeeper: QuorumPeer.java, start",
			Remedies: []trace.Remedy{{Action: s.action("list-server")}},
		}
	}
	for _, voter := range s.voters {
		if server := s.servers[voter]; server.group < 0 {
			return &trace.Trouble{
				Says:     fmt.Sprintf("server %d is not in a group", server.id),
				Rule:     "If the configuration has a weight or a group, every voter must be in a group.",
				Source:   "apache/zookeeper: QuorumHierarchical.java, parse",
				Remedies: []trace.Remedy{{Action: s.action("group-voters")}},
			}
		}
	}
	return nil
}

// startEmpty returns the steps that delete the server's data and let it vote.
func (s *Server) startEmpty() []trace.Order {
	return []trace.Order{{Pod: s.ID, Command: initializeCommand}, kubecmd.On(s.Pod).Delete().Order()}
}

func (s *Server) withoutData() *trace.Trouble {
	return &trace.Trouble{
		Says:     "not currently serving requests: it has no data, so it does not vote",
		Rule:     "With zookeeper.db.autocreate=false a server without data waits until a quorum of the others has a leader from which it can copy.",
		Source:   guide + `"Enabling db existence validation"`,
		Remedies: []trace.Remedy{{Steps: s.startEmpty(), Loses: true, Action: s.action("vote-without-data")}},
	}
}

func (s *Server) aheadOfLeader(epoch uint64) *trace.Trouble {
	return &trace.Trouble{
		Says:     fmt.Sprintf("the leader's epoch, %d, is less than its accepted epoch, %d", epoch, s.epochs.Accepted),
		Rule:     "A server follows no leader of an earlier epoch than it has accepted. A quorum that has lost its data begins again with epoch 1.",
		Source:   "apache/zookeeper: Learner.java, registerWithLeader",
		Remedies: []trace.Remedy{{Steps: s.startEmpty(), Loses: true, Action: s.action("take-leaders-data")}},
	}
}
