package galera

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// node is a member as a view lists it.
type node struct {
	Name string
	UUID stamp
}

// view is a set of members that hear each other.
type view struct {
	ID      stamp
	Number  uint64
	Leader  string // it has proposed the view, and orders its writes
	Members []node // sorted by name

	Cluster, Origin stamp // as in grastate, if it is Primary
	Worked          bool  // all members have installed it, and this one has its writes on disk
}

func (v view) has(n node) bool { return slices.Contains(v.Members, n) }

func (v view) names() (all []string) {
	for _, m := range v.Members {
		all = append(all, m.Name)
	}
	return all
}

// gather proposes a view. Its members stop working in their old views, and answer with an exchange.
type gather struct {
	ID      stamp
	Members []node
}

// install is the new view. If it is Primary, the cluster goes on with the writes of Queue.
type install struct {
	View    view
	Primary bool
	Before  []view // the Primary views that still count
	Queue   queue
	Source  string // a member that has all writes before Queue
}

func (m *install) String() string { return strings.Join(m.View.names(), ", ") }

// round is a proposal that waits for answers.
type round struct {
	gather
	answers []*exchange
}

// considerView proposes a view if this member is the representative, all that it hears agree, and they are not in one view yet.
func (s *Server) considerView() {
	if !s.connected || s.follows != s.ID || s.view.ID == 0 && s.ticks < announceTicks && len(s.heard()) == 0 {
		return
	}
	members, settled := []node{{s.ID, s.saved.UUID}}, !s.halted
	for _, p := range s.peers {
		if !s.counts(p) {
			continue
		}
		if !s.agrees(p) {
			return
		}
		members = append(members, node{p.name, p.UUID})
		settled = settled && (p.View == s.view.ID || s.ticks < s.installedAt+installTicks)
	}
	slices.SortFunc(members, func(a, b node) int { return cmp.Compare(a.Name, b.Name) })
	switch {
	case s.round != nil && slices.Equal(members, s.round.Members) && s.round.ID == s.asked.ID && s.Host.Now() < s.round.ID+installTimeout:
	case settled && slices.Equal(members, s.view.Members):
	default:
		s.round = &round{gather: gather{max(s.Host.Now(), s.asked.ID+1), members}}
		s.askForExchanges()
	}
}

const (
	// A proposal ends after evs.install_timeout, since a member that has answered a later one ignores it.
	installTimeout = 7500 * time.Millisecond
	// For so long the keepalives of members may still name their old view.
	installTicks = 3 * keepaliveTicks
)

func (s *Server) askForExchanges() {
	proposal := s.round.gather
	s.SendAll(view{Members: proposal.Members}.names(), proposal)
	s.onGather(s.ID, proposal)
}

func (s *Server) onGather(from string, m gather) {
	me := node{s.ID, s.saved.UUID}
	if from != s.follows || m.ID < s.asked.ID || m.ID <= s.view.ID || !slices.Contains(m.Members, me) {
		return
	}
	s.asked, s.halted = m, true
	answer := &exchange{node: me, Round: m.ID, Number: s.view.Number, Origin: s.origin(), Forces: s.forces, State: s.state, Applied: s.table.End(),
		Views: s.saved.Views, Left: s.left, Queue: s.queue}
	if from == s.ID {
		s.onExchange(answer)
		return
	}
	s.round = nil
	s.Send(from, answer)
}

func (s *Server) onExchange(m *exchange) {
	r := s.round
	if r == nil || r.ID != m.Round || slices.ContainsFunc(r.answers, func(e *exchange) bool { return e.Name == m.Name }) {
		return
	}
	if r.answers = append(r.answers, m); len(r.answers) < len(r.Members) {
		return
	}
	slices.SortFunc(r.answers, func(a, b *exchange) int { return cmp.Compare(a.Name, b.Name) })
	s.round = nil
	if next := decide(view{ID: r.ID, Leader: s.ID, Members: r.Members}, r.answers, s.Bug); next != nil {
		s.SendAll(next.View.names(), next)
		s.onInstall(next)
	}
}

func (s *Server) onInstall(m *install) {
	if m.View.ID != s.asked.ID || m.View.ID == s.view.ID {
		return
	}
	s.view, s.primary, s.halted, s.forces = m.View, m.Primary, false, false
	s.installed, s.installedAt = m, s.ticks
	if m.Primary {
		s.enterPrimary(m)
	} else {
		s.failWrites()
		s.advise()
	}
	s.chooseRepresentative()
	s.announce()
}

// enterPrimary saves the view before anybody can rely on it. Only a member that is alone in it is safe to bootstrap from
// (galera/src/replicator_smm.cpp).
func (s *Server) enterPrimary(m *install) {
	s.trouble, s.waited, s.voters = nil, 0, m.View.names()
	s.noteMissing()
	if !s.adopt(m.Queue) {
		return
	}
	s.saved.Views = append(slices.Clone(m.Before), m.View)
	s.state.Safe = len(m.View.Members) == 1
	s.save()
	s.beginOrdering()
	s.requestAt = 0
	s.requestState()
}

// viewWorked forgets the older views, once the writes that this view took over from them are on the disk.
func (s *Server) viewWorked(id stamp) {
	if views := s.saved.Views; s.connected && s.view.ID == id && !views[len(views)-1].Worked {
		s.view.Worked, s.state.Origin = true, s.view.Origin
		s.saved.Views, s.left = []view{s.view}, slices.DeleteFunc(slices.Clone(s.left), func(n node) bool { return !s.view.has(n) })
		s.save()
	}
}

func (s *Server) save() {
	s.Save(stateFile, s.state)
	s.Save(viewFile, s.saved)
}

// disconnect ends its part in the cluster.
func (s *Server) disconnect() {
	s.connected, s.primary, s.halted, s.round = false, false, false, nil
	s.failWrites()
}
