package slots

import (
	"slices"

	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/internal/workload"
)

func (s *server) Status() workload.MemberState {
	n := uint64(len(s.data.Entries))
	s.status.LastIndex, s.status.Commit, s.status.Applied = n, n, n
	return s.status
}

// describe brings its status up to date.
func (s *server) describe() {
	voters := s.voters()
	state := workload.MemberState{Role: "master", Voters: podsOf(voters), Parts: s.parts(), Trouble: s.trouble()}
	state.Missing = podsOf(slices.DeleteFunc(voters, func(n *node) bool { return !n.failing() }))
	slices.Sort(state.Voters)
	if state.Trouble.String() == allLost {
		for _, was := range s.lastInCluster().status.Parts {
			state.Parts = append(state.Parts, workload.PartState{Name: was.Name, Needs: was.Needs, Wants: was.Wants})
		}
	}
	if !s.blank() {
		state.Needs = s.quorum()
	}
	if !s.isPrimary() {
		if state.Role = "replica"; !s.link.online {
			state.Owes = "a resync from " + s.primary().Pod
		}
	}
	if slices.EqualFunc(state.Parts, s.status.Parts, samePart) {
		state.Parts = s.status.Parts
	}
	s.status, s.sawReplaced = state, s.anyReplaced()
}

func samePart(a, b workload.PartState) bool {
	return a.Leader == b.Leader && a.Epoch == b.Epoch && a.Blocked == b.Blocked && slices.Equal(a.Copies, b.Copies) && slices.Equal(a.Missing, b.Missing)
}

func (s *server) parts() (parts []workload.PartState) {
	shards := map[string]workload.PartState{}
	for _, n := range s.voters() {
		shards[n.ID] = s.shard(n)
	}
	for i, id := range s.Owners {
		part := shards[id]
		part.Name, part.Needs, part.Wants = s.nameOf(i), s.needs(), s.Copies
		parts = append(parts, part)
	}
	return parts
}

// shard describes the ranges of a primary. Only that one knows which replicas are in sync.
func (s *server) shard(primary *node) workload.PartState {
	nodes := slices.DeleteFunc(append([]*node{primary}, s.replicasOf(primary)...), s.replaced)
	part := workload.PartState{Epoch: primary.Epoch, Copies: podsOf(nodes)}
	present := podsOf(slices.DeleteFunc(nodes, func(n *node) bool { return n.failing() || primary == s.me && n != s.me && !n.inSync }))
	for _, pod := range part.Copies {
		if !slices.Contains(present, pod) {
			part.Missing = append(part.Missing, pod)
		}
	}
	// A pod that has lost its file does not lead what the node before it did.
	if !primary.failed && (primary == s.me || primary.Pod != s.ID) {
		part.Leader = primary.Pod
	}
	if primary == s.me && !s.up {
		part.Blocked = errDown.Error()
	} else if primary == s.me && s.misconf != nil {
		part.Blocked = s.misconf.Error()
	}
	return part
}

// replaced reports whether the pod of a node has lost its file, and runs as another node. Such a copy is gone, not behind.
func (s *server) replaced(n *node) bool { return n.failing() && n.replacedBy(s.fellows()) }

// anyReplaced reports whether that is so of any node.
func (s *server) anyReplaced() bool {
	if !slices.ContainsFunc(s.Nodes, (*node).failing) {
		return false
	}
	fellows := s.fellows()
	return slices.ContainsFunc(s.Nodes, func(n *node) bool { return n.failing() && n.replacedBy(fellows) })
}

func (n *node) replacedBy(fellows []*server) bool {
	now := runningIn(n.Pod, fellows)
	return now != nil && now.me.ID != n.ID
}

func (s *server) nameOf(i int) string {
	if len(s.status.Parts) == len(s.Owners) {
		return s.status.Parts[i].Name
	}
	return rangeName(i, len(s.Owners))
}

// PartOf implements workload.Divider.
func (s *server) PartOf(key string) string {
	if s.blank() {
		return ""
	}
	return s.nameOf(layout.PartOf(key, len(s.Owners)))
}

func (s *server) History() map[string][]string { return s.data.History() }

// ListLogs implements workload.Lister.
func (s *server) ListLogs(inv *workload.Inventory) { s.data.ListLogs(inv) }

// Survivors returns, for each range, what its primary has. While that does not run, it adds what the replicas have, since either may go on.
func (s *server) Survivors(members []workload.Member, _ workload.Member) map[string][]string {
	var servers []*server
	for _, m := range workload.Latest(members) {
		if other, is := m.(*server); is && !other.blank() {
			servers = append(servers, other)
		}
	}
	all := map[string][]string{}
	for _, m := range servers {
		for key, values := range m.History() {
			if !m.keeps(layout.PartOf(key, len(m.Owners)), servers) {
				continue
			}
			if all[key] != nil {
				values = slices.DeleteFunc(values, func(value string) bool { return slices.Contains(all[key], value) })
			}
			all[key] = append(all[key], values...)
		}
	}
	return all
}

// keeps reports whether its copy of a range counts.
func (s *server) keeps(i int, servers []*server) bool {
	var owner *server
	for _, m := range servers {
		if i < len(m.Owners) && m.Owners[i] == m.me.ID && (owner == nil || m.me.Epoch > owner.me.Epoch) {
			owner = m
		}
	}
	return s == owner || (owner == nil || !owner.Running()) && !s.isPrimary() && s.Owners[i] == s.me.Primary
}
