package galera

import (
	"strconv"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
	"statefulsim/sim/workload/mysqld"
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
// remedies would begin several clusters: among equals it is one that takes commands, and then the first.
func (s *Server) survey() (best *Server, running bool) {
	best = s
	for _, f := range mysqld.Fellows[*Server](s.Node) {
		running = running || f.Running() && f.primary
		switch ahead := f.compare(best); {
		case ahead > 0, ahead == 0 && f.answers() && !best.answers(), ahead == 0 && f.answers() == best.answers() && f.ID < best.ID:
			best = f
		}
	}
	return best, running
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
	if s.trouble.String() == says {
		return
	}
	s.trouble = &trace.Trouble{Says: says, Source: "codership/galera: gcomm/src/pc_proto.cpp",
		Rule: "A component stays Primary only with more than half of its last view. After that, a majority is not enough: every member of that view " +
			"must return with its gvwstate.dat, which an orderly stop deletes."}
	if s.begins == lang.BeginsOperator {
		s.trouble.Rule += " The operator bootstraps the cluster when all pods run."
		return
	}
	s.trouble.Remedies = s.beginFrom(best)
}

// beginFrom returns the ways to a new Primary component. The most advanced member may be on a node that is gone, or in a pod that the set
// creates only when this one is Ready, so this member is the second choice.
func (s *Server) beginFrom(best *Server) []trace.Remedy {
	all := []trace.Remedy{{Steps: best.stepsToBegin(), Note: best.ID + " has the highest position (mariadbd --wsrep-recover shows it), so it begins and the others join it."}}
	if best != s {
		all = append(all, trace.Remedy{Steps: s.stepsToBegin(), Loses: best.compare(s) > 0,
			Note: "If " + best.ID + " cannot start, " + s.ID + " can begin instead. Only one may begin, and any writes that it lacks are lost."})
	}
	return all
}

func (s *Server) stepsToBegin() []trace.Order {
	switch {
	case s.answers():
		return []trace.Order{{Pod: s.ID, Command: pcBootstrap}}
	case s.state.Safe:
		return []trace.Order{{Pod: s.ID, Command: newCluster}}
	}
	return []trace.Order{{Pod: s.ID, Command: setSafe}, {Pod: s.ID, Command: newCluster}}
}

func (s *Server) notSafe() *trace.Trouble {
	t := &trace.Trouble{Says: unsafeToBootstrap, Source: "codership/galera: galera/src/replicator_smm.cpp",
		Rule: "The start script of " + s.ID + " begins a new cluster. Galera allows that only with safe_to_bootstrap: 1 in grastate.dat, which a member has " +
			"if it was the last one in the cluster. After a crash of all members, none has it."}
	join := trace.Order{Pod: s.ID, Command: plainStart}
	best, running := s.survey()
	if running {
		t.Remedies = []trace.Remedy{{Steps: []trace.Order{join}, Note: "The cluster still runs. Start " + s.ID + " without --wsrep-new-cluster, so that it joins."}}
		return t
	}
	if t.Remedies = s.beginFrom(best); best != s {
		t.Remedies[0].Steps = append(t.Remedies[0].Steps, join)
	}
	return t
}

func (s *Server) noPrimaryView() *trace.Trouble {
	t := &trace.Trouble{Says: "failed to reach primary view", Source: "codership/galera: gcomm/src/pc.cpp",
		Rule: "A member without gvwstate.dat only joins a Primary component, and exits if it finds none within pc.wait_prim_timeout. An orderly stop " +
			"deletes that file, so after an orderly stop of all members somebody has to begin."}
	if best, running := s.survey(); !running {
		if best.state.Cluster == 0 {
			t.Remedies = []trace.Remedy{{Steps: []trace.Order{{Pod: s.first, Command: newCluster}}, Note: "No member has begun the cluster yet."}}
		} else {
			t.Remedies = s.beginFrom(best)
		}
	}
	return t
}

func (s *Server) reversedHistory(ahead int) *trace.Trouble {
	return &trace.Trouble{Says: "reversing history: this member has applied more writes than the Primary component", Source: "codership/galera: gcs/src/gcs_group.cpp",
		Rule: "A member aborts if it is ahead of the cluster that it joins. That happens when the cluster was begun from a member that was behind.",
		Remedies: []trace.Remedy{{Steps: []trace.Order{{Pod: s.ID, Command: discardState}}, Loses: true,
			Note: s.ID + " then takes a full copy. Save its data first: it is " + strconv.Itoa(ahead) + " writes ahead."}}}
}
