package group

import (
	"cmp"
	"slices"
	"strings"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/mysqld"
	"statefulsim/sim/trace"
)

var (
	outside    = &trace.Trouble{Says: "it is in no group"}
	catchingUp = &trace.Trouble{Says: "it fetches the writes that it has missed"}
	aborted    = &trace.Trouble{Says: "it was expelled from the group, and aborts", Source: "MySQL manual: Exit Action",
		Rule: "With group_replication_exit_state_action=ABORT_SERVER, a server shuts down when it has no try of auto-rejoin left."}
)

// advise finds out why a server is not in a group that works.
func (s *Server) advise() {
	var t *trace.Trouble
	switch {
	case s.inGroup() && s.hasMajority() || s.ended != nil:
	case s.inGroup():
		t = s.inMinority()
	case s.diverged:
		t = &trace.Trouble{Says: "this member has more executed transactions than those present in the group", Source: "mysql-server: src/gcs_event_handlers.cc",
			Rule: "A group refuses a server that has transactions of its own.", Remedies: s.cloning()}
	default:
		t = s.withoutGroup()
	}
	if t != nil && s.begins == lang.BeginsOperator && !s.diverged {
		t.Remedies = nil
	}
	s.trouble = t
}

func (s *Server) inMinority() *trace.Trouble {
	t := &trace.Trouble{Says: "it cannot reach a majority of the group, so all writes wait"}
	if s.survey().works {
		return t
	}
	t.Says, t.Source = "the majority of its group is gone, so all writes wait", "MySQL manual: Handling a Network Partition and Loss of Quorum"
	t.Rule = "A server that has restarted is a new member, and only a majority can add one. So the group does not recover when the others return."
	t.Remedies = []trace.Remedy{s.forcing()}
	return t
}

// those returns the servers for which something holds.
func (s *Server) those(holds func(*Server) bool) (names []string) {
	for _, f := range s.fellows() {
		if holds(f) {
			names = append(names, f.ID)
		}
	}
	return names
}

// primary returns that of a group that has a majority, or nil.
func (s *Server) primary() *Server {
	for _, f := range s.fellows() {
		if f.Running() && f.leads() && f.hasMajority() {
			return f
		}
	}
	return nil
}

// fromPrimary returns a remedy in which this server follows the primary; none while there is none.
func (s *Server) fromPrimary(runbook, command string, loses bool) []trace.Remedy {
	primary := s.primary()
	if primary == nil {
		return nil
	}
	return []trace.Remedy{{Action: trace.Action{Runbook: runbook, Roles: trace.Roles{trace.Subject: {s.ID}, "primary": {primary.ID}}},
		Steps: []trace.Order{{Pod: s.ID, Command: command}}, Loses: loses}}
}

func (s *Server) cloning() []trace.Remedy {
	return s.fromPrimary("mysql/clone", clone, s.table.Len() > 0)
}

// takes reports whether a group with the data of this server would take another one as that is.
func (s *Server) takes(other *Server) bool {
	return !other.unprepared && s.table.Has(other.table.End())
}

// forcing makes a group of the members that are left, and lets the servers that have given up join it.
func (s *Server) forcing() trace.Remedy {
	left := slices.DeleteFunc(slices.Clone(s.voters), func(name string) bool { return slices.Contains(s.missing, name) })
	var pods []string
	for _, name := range left {
		_, pod := trace.SplitName(name)
		pods = append(pods, pod)
	}
	outside := func(f *Server) bool { return f.Running() && !f.inGroup() }
	roles := trace.Roles{trace.Subject: {s.ID}, "left": left, "missing": s.missing, "outside": s.those(outside),
		"joining": s.those(func(f *Server) bool { return outside(f) && s.takes(f) })}
	r := trace.Remedy{Action: trace.Action{Runbook: "mysql/force-members", Roles: roles}, Loses: true,
		Steps: []trace.Order{{Pod: s.ID, Command: forceMembers + "'" + strings.Join(pods, ",") + "'"}, {Pod: s.ID, Command: unforce}},
		Note:  "writes that only the other members had accepted are lost"}
	for _, name := range roles["joining"] {
		r.Steps = append(r.Steps, trace.Order{Pod: name, Command: start})
	}
	if len(roles["joining"]) < len(roles["outside"]) {
		r.Note += "; a server that has taken writes alone, or has lost its volume, then needs a clone"
	}
	return r
}

// rebooting returns the ways to a new group: from the most advanced of all servers or, while some are missing, of those that run.
func (s *Server) rebooting(found survey) []trace.Remedy {
	var steps []trace.Order
	foremost := true
	for _, f := range s.fellows() {
		if !f.Running() {
			steps = append(steps, trace.Order{Pod: f.ID, Command: await})
		} else if cmp.Or(f.compare(s), cmp.Compare(s.ID, f.ID)) > 0 {
			foremost = false
		}
	}
	from := func(best *Server, among func(*Server) bool) trace.Action {
		return trace.Action{Runbook: "mysql/bootstrap-group", Roles: trace.Roles{trace.Subject: {best.ID}, "servers": s.those(among),
			"joining": s.those(func(f *Server) bool { return among(f) && best.takes(f) })}}
	}
	all := []trace.Remedy{{Action: from(found.best, func(*Server) bool { return true }),
		Steps: append(steps, trace.Order{Pod: found.best.ID, Command: reboot}), Note: found.best.ID + " has the most transactions in the simulation"}}
	if foremost && len(steps) > 0 {
		all = append(all, trace.Remedy{Action: from(s, (*Server).Running), Steps: []trace.Order{{Pod: s.ID, Command: bootstrap}},
			Loses: found.best.compare(s) > 0, Note: "only if the missing servers cannot start: " + s.ID + " bootstraps without them"})
	}
	return all
}

func (s *Server) withoutGroup() *trace.Trouble {
	found, t := s.survey(), &trace.Trouble{Says: outside.Says, Source: "MySQL manual: Restarting a Group"}
	switch {
	case !found.grouped && found.best.last.Group != 0:
		t.Says = "no group is left, and " + found.best.ID + " is the most advanced server"
		t.Rule = "A group exists only in the memory of its members. When all have stopped, they only try to join, and somebody has to begin a new one."
		t.Remedies = s.rebooting(found)
	case !found.grouped && s.begins == lang.BeginsPerson && mysqld.Remembered(s.Node, (*Server).wasMember):
		t.Says, t.Rule = "no group is left, and no server has any data", "Nothing in the manifests bootstraps a group."
		t.Remedies = []trace.Remedy{{Action: trace.Action{Runbook: "mysql/bootstrap-empty", Roles: trace.Roles{trace.Subject: {s.first}}}}}
	case s.unprepared:
		t.Says, t.Source = "it has lost its volume, and with it the credentials for distributed recovery", "MySQL manual: User Credentials For Distributed Recovery"
		t.Rule = "A server needs a user for the channel group_replication_recovery to copy the group's data. Nothing in the manifests sets one."
		t.Remedies = s.cloning()
	case s.attempt != 0 || s.pause > 0:
		return &trace.Trouble{Says: outside.Says}
	default:
		t.Says, t.Source = "it has stopped trying to join the group", "MySQL manual: Auto-Rejoin"
		t.Rule = "A server tries to join for a minute when it starts, if group_replication_start_on_boot is ON. One that was expelled tries three times."
		if found.works {
			t.Says += ", which runs without it"
			t.Remedies = s.fromPrimary("mysql/rejoin", start, false)
			if primary := s.primary(); primary != nil && !primary.takes(s) {
				t.Remedies = s.cloning()
			}
		}
	}
	if s.writable {
		t.Says, t.Alone = t.Says+"; it takes writes alone", true
		t.Rule += " Without super_read_only in its configuration, a server outside the group takes writes that no other server gets."
	}
	return t
}

const bootstrapsBlindly = "it bootstraps a group at every start"

// secondGroup returns what helps if the others still have the first group.
func (s *Server) secondGroup() *trace.Trouble {
	return &trace.Trouble{Says: bootstrapsBlindly, Source: "MySQL manual: Bootstrapping the Group",
		Rule:     "The manifests turn group_replication_bootstrap_group on for " + s.ID + " at every start, so a new volume does not help.",
		Remedies: []trace.Remedy{{Action: trace.Action{Runbook: "mysql/leave-second-group", Roles: trace.Roles{trace.Subject: {s.ID}}}, Loses: true}}}
}
