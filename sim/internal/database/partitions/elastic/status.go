package elastic

import (
	"slices"
	"strconv"
	"strings"

	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/internal/workload"
)

func (s *Server) title() string {
	if s.fork {
		return "cluster manager"
	}
	return "master"
}

// Status has the colour in the role of the master, which is the node that answers _cluster/health.
func (s *Server) Status() workload.MemberState {
	m := workload.MemberState{Role: "coordinating node", Term: s.applied.Term, Parts: s.parts, Directs: s.reign != nil}
	if m.Voters = s.votingNodes(); m.Voters != nil {
		m.Needs = len(m.Voters)/2 + 1
	}
	switch {
	case s.master == "":
		m.Role, m.Trouble = "node without a "+s.title(), s.masterless()
	case s.reign != nil:
		m.Role = s.title() + " of a " + colours[s.health] + " cluster"
	case s.roles.data():
		m.Role = "data node"
	case s.roles.Master:
		m.Role = "standby " + s.title()
	}
	return m
}

// voters are the pods of a voting configuration.
type voters struct {
	of   *state
	pods []string
}

// votingNodes returns the pods whose votes a master-eligible node counts. Before there is a cluster, those are its founders.
func (s *Server) votingNodes() []string {
	switch st := s.kept.Accepted; {
	case !s.roles.Master:
	case st == nil && s.voters.pods == nil:
		s.voters.pods = layout.Voters(s.Node, s.founders)
	case st != s.voters.of:
		s.voters = voters{st, layout.Voters(s.Node, st.votingPods())}
	}
	return s.voters.pods
}

// describe returns the shards as the applied state has them.
func (s *Server) describe() (parts []workload.PartState) {
	s.applied.eachShard(func(r ref, ix *index, sh *shard) {
		p := workload.PartState{Name: ix.part(r.Number), Epoch: sh.Term, Wants: ix.Copies, Needs: max(1, sh.count(started))}
		if c := sh.leader(); c != nil {
			p.Leader = c.Node
		}
		p.Copies, p.Missing = sh.holders()
		switch {
		case sh.Primary == "" && !sh.Fresh:
			p.Blocked = "no_valid_shard_copy: no node of the cluster has a copy that is in sync"
		case ix.Flooded:
			p.Blocked = floodBlock
		case s.master == "" && s.blocks:
			p.Blocked = noMasterBlock
		}
		parts = append(parts, p)
	})
	return parts
}

// holders returns the pods with a copy, and those of them whose copy has not started. It leaves out the target of a relocation.
func (sh *shard) holders() (all, missing []string) {
	for _, of := range []stage{started, initializing, away} {
		for _, c := range sh.Copies {
			if c.Stage != of || c.Replaces != "" || slices.Contains(all, c.Node) {
				continue
			}
			if all = append(all, c.Node); of != started {
				missing = append(missing, c.Node)
			}
		}
	}
	return all, missing
}

// tellChanges sums up what a state changes about the shards.
func (s *Server) tellChanges(was, is *state) {
	var promoted, whole, missed int
	is.eachShard(func(r ref, ix *index, sh *shard) {
		_, old := was.shard(r)
		if old == nil || sh.Fresh {
			return
		}
		if sh.Primary != "" && sh.Term != old.Term {
			promoted++
		}
		for _, c := range sh.Copies {
			if c.Stage == initializing && c.ID == is.Version && c.Left == 0 {
				whole++
			} else if c.Stage == initializing && c.ID == is.Version {
				missed++
			}
		}
	})
	var told []string
	for i, n := range []int{promoted, whole, missed} {
		shards := strconv.Itoa(n) + " shards"
		if n == 1 {
			shards = "1 shard"
		}
		if n > 0 {
			told = append(told, []string{"names a new primary for ", "starts a full copy of ", "starts to catch up "}[i]+shards)
		}
	}
	if told != nil {
		s.note("%s", strings.Join(told, ", and "))
	}
}

// PartOf names the shard of a document.
func (s *Server) PartOf(key string) string {
	if ix := s.applied.index(clientIndex); ix != nil {
		return ix.part(layout.PartOf(key, len(ix.Shards)))
	}
	return ""
}

// onFile returns the operations in the translog, which a power failure may have shortened.
func (s *Server) onFile() map[ref][]op {
	all := map[ref][]op{}
	for _, r := range s.store.translog.Entries {
		all[r.Shard] = r.onto(all[r.Shard])
	}
	return all
}

func addTo(history map[string][]string, ops []op) {
	for _, o := range ops {
		history[o.Key] = append(history[o.Key], o.Value)
	}
}

// History returns the documents in the node's own copies.
func (s *Server) History() map[string][]string {
	history, files := map[string][]string{}, s.onFile()
	for _, l := range s.store.all {
		addTo(history, files[l.ref])
	}
	return history
}

// ListLogs implements workload.Lister.
func (s *Server) ListLogs(inv *workload.Inventory) {
	if s.Host.Ended() {
		files := s.onFile()
		for _, l := range s.store.all {
			workload.List(inv, files[l.ref], (*op).effect)
		}
		return
	}
	for _, l := range s.store.all {
		workload.List(inv, l.ops, (*op).effect)
	}
}

func (o *op) effect() workload.Entry { return workload.Entry{Key: o.Key, Value: o.Value} }

// Survivors returns what the primary of each shard has, or else the longest copy that is in sync. Shards that no master knows are lost.
func (s *Server) Survivors(members []workload.Member, _ workload.Member) map[string][]string {
	history, files, st := map[string][]string{}, map[string]map[ref][]op{}, &state{}
	for _, m := range workload.Latest(members) {
		if other, is := m.(*Server); is && other.store.translog != nil {
			files[other.self.Disk] = other.onFile()
			if known := other.kept.Accepted; known != nil && known.Filled && (known.Founded > st.Founded || known.Founded == st.Founded && known.stamp().after(st.stamp())) {
				st = known
			}
		}
	}
	st.eachShard(func(r ref, _ *index, sh *shard) {
		var best []op
		for _, c := range sh.Copies {
			if ops := files[c.Disk][r]; c.InSync && len(ops) > len(best) && (c.Disk == sh.Primary || files[sh.Primary] == nil) {
				best = ops
			}
		}
		addTo(history, best)
	})
	return history
}
