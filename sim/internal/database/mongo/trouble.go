package mongo

import (
	"slices"
	"strconv"

	"statefulsim/sim/trace"
)

// The troubles that are the same for all members.
var (
	noPrimary   = &trace.Trouble{Says: "the replica set has no primary"}
	uninitiated = &trace.Trouble{Says: "no replset config has been received"}
	syncing     = &trace.Trouble{Says: "its initial sync is not complete"}
	catchingUp  = &trace.Trouble{Says: "it catches up before it takes writes"}
	quiescing   = &trace.Trouble{Says: "the server is in quiesce mode and will shut down"}
)

// troubleAs returns why it serves no clients, or nil.
func (s *Server) troubleAs(role string) *trace.Trouble {
	switch {
	case role == startup || role == removed:
		return s.outside(role)
	case role == startup2:
		return syncing
	case role == primary && !s.writable:
		return catchingUp
	case role == secondary && s.Host.Stopping():
		return quiescing
	case s.leader == "":
		return s.trouble
	}
	return nil
}

// outside returns the trouble of a member that is in no replica set.
func (s *Server) outside(role string) *trace.Trouble {
	if role == startup && !s.initiates && s.first() == s.ID && s.hadSet() && !s.seesSet() {
		return s.emptied()
	}
	if role == startup && (s.scripted || s.founder) {
		return uninitiated
	}
	t := &trace.Trouble{Says: "it is not a member of the replica set", Source: `MongoDB manual, "Add Members to a Self-Managed Replica Set"`,
		Rule: "A mongod belongs to a replica set only if the configuration lists it. Kubernetes creates the pod, but does not add it."}
	for _, name := range s.Listed() {
		if p := s.peer(name); p.up && p.Role == primary {
			t.Remedies = []trace.Remedy{{Action: trace.Action{Runbook: "mongodb/add-member", Roles: trace.Roles{trace.Subject: {s.ID}, "primary": {name}},
				Given: map[string]string{"arbiter": strconv.FormatBool(s.seatOf(s.ID).Arbiter)}},
				Steps: []trace.Order{{Pod: name, Command: `rs.add("` + s.Pod.Name + `")`}}}}
		}
	}
	if t.Remedies == nil { // a trouble is reported when its words change
		return uninitiated
	}
	return t
}

// emptied returns the trouble of a first member that finds no replica set where there was one.
func (s *Server) emptied() *trace.Trouble {
	for _, m := range s.Host.Fellows() {
		if other, is := m.(*Server); is && other.Config != nil {
			return uninitiated
		}
	}
	members := s.answering()
	if !s.grows && len(members) < len(s.Listed()) {
		return uninitiated
	}
	arbiters := slices.DeleteFunc(slices.Clone(members), func(name string) bool { return !s.seatOf(name).Arbiter })
	return &trace.Trouble{Says: uninitiated.Says + ", and no member has one", Source: `MongoDB manual, "Deploy a Self-Managed Replica Set"`,
		Rule: "The config of a replica set is only on the volumes of its members, and nothing in their pods runs rs.initiate() again.",
		Remedies: []trace.Remedy{{Steps: []trace.Order{{Pod: s.ID, Command: initiate}}, Note: "the new replica set has no data",
			Action: trace.Action{Runbook: "mongodb/initiate", Roles: trace.Roles{trace.Subject: {s.ID}, "members": members, "arbiters": arbiters}}}}}
}

const foundsBlindly = "its start script initiates a replica set whenever its volume is empty"

// secondSet returns what helps if the others still have the first replica set.
func (s *Server) secondSet() *trace.Trouble {
	return &trace.Trouble{Says: foundsBlindly, Source: "mongodb/mongo: src/mongo/db/repl/replication_coordinator_impl_heartbeat.cpp",
		Rule: "The start script of " + s.ID + " initiates a replica set whenever its volume is empty, so a new volume does not help. " +
			"Each replica set has its own id, and members ignore heartbeats with another one.",
		Remedies: []trace.Remedy{{Action: trace.Action{Runbook: "mongodb/leave-second-set", Roles: trace.Roles{trace.Subject: {s.ID}}}, Loses: true}}}
}

// leaderless returns why it has no primary. That needs a person if the set was scaled below the majority.
func (s *Server) leaderless() *trace.Trouble {
	gone, back := s.ScaledAway(s.voters)
	left := slices.DeleteFunc(slices.Clone(s.voters), func(name string) bool { return slices.Contains(gone, name) })
	if len(left) >= s.majority() || s.role() != secondary {
		return noPrimary
	}
	return &trace.Trouble{
		Says:   noPrimary.Says + ", and the StatefulSet has too few replicas for a majority",
		Rule:   "Scaling down removes pods, not members. The members without a pod still count, and only a primary can remove them.",
		Source: `MongoDB manual, "Reconfigure a Self-Managed Replica Set with Unavailable Members"`,
		Remedies: []trace.Remedy{
			{Steps: []trace.Order{back}, Note: "brings the members back; next time, remove each with rs.remove() before its pod goes"},
			{Action: trace.Action{Runbook: "mongodb/force-reconfig", Roles: trace.Roles{trace.Subject: {s.ID}, "left": left}},
				Steps: []trace.Order{{Pod: s.ID, Command: forceCommand(left)}}, Loses: true},
		},
	}
}
