package galera

import (
	"cmp"
	"slices"
	"strconv"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/mysqld"
	"statefulsim/sim/trace"
)

const unsafeToBootstrap = "it may not be safe to bootstrap the cluster from this node"

// The troubles that end by themselves.
var (
	disconnected = &trace.Trouble{Says: "it is not connected to a cluster"}
	outside      = &trace.Trouble{Says: "it is not in the Primary component"}
	joining      = &trace.Trouble{Says: "it waits for a state transfer"}
	donating     = &trace.Trouble{Says: "it takes no writes while it donates a full copy",
		Rule: "With wsrep_sst_method=rsync the donor holds a read lock until the copy is complete.", Source: "MariaDB: Introduction to State Snapshot Transfers"}
)

// survey returns the most advanced member, and whether a Primary component runs anywhere. All members must name the same one, or their
// remedies would begin several clusters: among equals it is one that takes commands, then one that is safe to bootstrap, and then the first.
func (s *Server) survey() (best *Server, running bool) {
	best = s
	for _, f := range mysqld.Fellows[*Server](s.Node) {
		running = running || f.Running() && f.primary
		if cmp.Or(f.compare(best), f.ease()-best.ease(), cmp.Compare(best.ID, f.ID)) > 0 {
			best = f
		}
	}
	return best, running
}

// ease ranks how little it takes to begin from this member.
func (s *Server) ease() int {
	switch {
	case s.answers():
		return 2
	case s.state.Safe:
		return 1
	}
	return 0
}

// answers reports whether the server takes SQL.
func (s *Server) answers() bool { return s.Running() && s.listening && s.connected }

// advise finds out why a member is outside the Primary component.
func (s *Server) advise() {
	best, running := s.survey()
	if running || best.state.Cluster == 0 {
		s.trouble = nil
		return
	}
	says := "no Primary component is left, and " + best.ID + " is the most advanced member"
	s.trouble = &trace.Trouble{Says: says, Source: "codership/galera: gcomm/src/pc_proto.cpp",
		Rule: "A component stays Primary only with more than half of its last view. After that, a majority is not enough: every member of that view " +
			"must return with its gvwstate.dat, which an orderly stop deletes."}
	if s.begins == lang.BeginsOperator {
		s.trouble.Rule += " The operator bootstraps the cluster when all pods run."
		return
	}
	s.trouble.Remedies = s.beginFrom(best)
}

// action returns one of the runbooks, for a member.
func (s *Server) action(runbook, pod string, roles trace.Roles) trace.Action {
	roles[trace.Subject] = []string{pod}
	return trace.Action{Runbook: "mariadb-galera/" + runbook, Roles: roles, Given: map[string]string{"begins": s.begins}}
}

// those returns the members for which something holds, by their names.
func (s *Server) those(holds func(*Server) bool) (names []string) {
	for _, f := range mysqld.Fellows[*Server](s.Node) {
		if holds(f) {
			names = append(names, f.ID)
		}
	}
	slices.Sort(names)
	return names
}

// beginFrom returns the ways to a new Primary component. The most advanced member may be on a node that is gone, so while it does not run, this
// member is the second choice.
func (s *Server) beginFrom(best *Server) []trace.Remedy {
	why := best.ID + " has the highest position in the simulation"
	if best.state.Safe {
		why = best.ID + " has safe_to_bootstrap: 1"
	}
	all := []trace.Remedy{best.toBegin("bootstrap", why)}
	if best != s && !best.Running() {
		second := s.toBegin("bootstrap-alone", "only if "+best.ID+" cannot start: only one member may bootstrap, and any writes that "+s.ID+" lacks are lost")
		second.Loses = best.compare(s) > 0
		all = append(all, second)
	}
	return all
}

// toBegin returns the remedy by which this member begins. The runbook is for the case that it takes no SQL.
func (s *Server) toBegin(runbook, why string) trace.Remedy {
	if s.answers() {
		return trace.Remedy{Action: s.action("make-primary", s.ID, trace.Roles{"answering": s.those((*Server).answers)}),
			Steps: []trace.Order{{Pod: s.ID, Command: pcBootstrap}}, Note: why}
	}
	steps := []trace.Order{{Pod: s.ID, Command: setSafe}, {Pod: s.ID, Command: newCluster}}
	if s.state.Safe {
		steps = steps[1:]
	}
	return trace.Remedy{Action: s.action(runbook, s.ID, trace.Roles{}), Steps: steps, Note: why}
}

// whoIsSafe says which member of a cluster that has stopped may begin it again.
func (s *Server) whoIsSafe() string {
	for _, f := range mysqld.Fellows[*Server](s.Node) {
		if f.state.Safe && f.state.Cluster != 0 {
			return f.ID + " has safe_to_bootstrap: 1."
		}
	}
	return "No member with data has safe_to_bootstrap: 1."
}

func (s *Server) notSafe() *trace.Trouble {
	t := &trace.Trouble{Says: unsafeToBootstrap, Source: "codership/galera: galera/src/replicator_smm.cpp",
		Rule: "The start script of " + s.ID + " begins a new cluster, as it does on " + s.beginner + ". Galera allows that only with " +
			"safe_to_bootstrap: 1 in grastate.dat, which a member has if it was the last one in the cluster."}
	join := trace.Order{Pod: s.ID, Command: plainStart}
	best, running := s.survey()
	if running {
		t.Remedies = []trace.Remedy{{Action: s.action("join", s.ID, trace.Roles{}), Steps: []trace.Order{join}, Note: "the cluster still runs"}}
		return t
	}
	t.Rule, t.Remedies = t.Rule+" "+s.whoIsSafe(), s.beginFrom(best)
	if first := &t.Remedies[0]; best != s && s.begins == lang.BeginsFirst { // the other scripts find the new cluster
		first.Steps, first.Note = append(first.Steps, join), first.Note+"; "+s.ID+" must no longer bootstrap"
	}
	return t
}

func (s *Server) noPrimaryView() *trace.Trouble {
	t := &trace.Trouble{Says: "failed to reach primary view", Source: "codership/galera: gcomm/src/pc.cpp",
		Rule: "A member without gvwstate.dat only joins a Primary component, and exits if it finds none within pc.wait_prim_timeout. An orderly stop " +
			"deletes that file, so after an orderly stop of all members somebody has to begin. Here that is " + s.beginner + "."}
	if best, running := s.survey(); !running {
		if best.state.Cluster == 0 {
			t.Remedies = []trace.Remedy{{Action: s.action("bootstrap-empty", s.first, trace.Roles{}),
				Steps: []trace.Order{{Pod: s.first, Command: newCluster}}, Note: "no member has any data"}}
		} else {
			t.Rule, t.Remedies = t.Rule+" "+s.whoIsSafe(), s.beginFrom(best)
		}
	}
	return t
}

func (s *Server) reversedHistory(ahead int) *trace.Trouble {
	return &trace.Trouble{Says: "reversing history: this member has applied more writes than the Primary component", Source: "codership/galera: gcs/src/gcs_group.cpp",
		Rule: "A member aborts if it is ahead of the cluster that it joins. That happens when the cluster was begun from a member that was behind. " +
			"The model assumes that each start recovers the position. With the official image it does not, so the next start may overwrite the member with a full copy.",
		Remedies: []trace.Remedy{{Action: s.action("resync", s.ID, trace.Roles{"via": {s.installed.Source}}),
			Steps: []trace.Order{{Pod: s.ID, Command: discardState}}, Loses: true, Note: s.ID + " is " + strconv.Itoa(ahead) + " writes ahead"}}}
}
