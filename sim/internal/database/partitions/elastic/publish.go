package elastic

import (
	"reflect"
	"slices"

	"statefulsim/sim/engine"
)

// reign is what the elected master keeps in memory.
type reign struct {
	tasks     []task
	sending   *publication
	silent    map[string]int // ticks since each node's last check
	faulty    map[node]bool
	orders    map[errandID]*outcome // nil until the order is carried out
	wake      *engine.Event         // at the end of the next delay of an allocation
	due       bool                  // the next state is about to be computed
	suspects  bool                  // a node has missed checks
	impatient bool                  // it no longer waits for all pods before it creates the index
}

// task changes the next state. done, which may be nil, is called once that is published.
type task struct {
	change func(st *state) error
	done   func(error)
	err    error
}

// publication is a state on its way (Publication.java). The master starts the next one only when every node has applied it, has failed, or has had
// 30 s. So one silent node holds up all changes.
type publication struct {
	state             *state
	tasks             []task
	accepted, applied map[string]bool // by node ID
	committed         bool
	ticks             int
}

type (
	publish struct {
		State     *state
		Committed bool
	}
	publishResponse struct {
		Disk    string
		Stamp   stamp
		Applied bool
	}
)

func (publishResponse) Routine() {}

// submit queues a change. Changes of the same instant, and those that come during a publication, share the next one.
func (s *Server) submit(change func(st *state) error, done func(error)) {
	if change != nil {
		s.reign.tasks = append(s.reign.tasks, task{change: change, done: done})
	}
	if r := s.reign; !r.due && r.sending == nil {
		r.due = true
		s.After(0, func() {
			if r.due = false; s.reign == r && r.sending == nil {
				s.publishNext()
			}
		})
	}
}

func (s *Server) publishNext() {
	r, last := s.reign, s.kept.Accepted
	st, tasks := last.clone(), r.tasks
	st.Term, st.Version, r.tasks = s.kept.Term, last.Version+1, nil
	s.removeNodes(st, func(n node) bool { return r.faulty[n] })
	clear(r.faulty)
	for i := range tasks {
		tasks[i].err = tasks[i].change(st)
	}
	if last.Term == st.Term {
		reconfigure(st, s.self.Disk)
	}
	s.fill(st)
	s.reroute(st)
	same := *st
	if same.Version = last.Version; reflect.DeepEqual(&same, last) {
		finish(tasks)
		return
	}
	r.sending = &publication{state: st, tasks: tasks, accepted: map[string]bool{}, applied: map[string]bool{}}
	s.connect(st)
	s.kept.Accepted = st
	s.persist(func() { publishResponse{Disk: s.self.Disk, Stamp: st.stamp()}.reach(s, s.ID) })
	s.sendState()
	s.advance()
}

func finish(tasks []task) {
	for _, t := range tasks {
		if t.done != nil {
			t.done(t.err)
		}
	}
}

// sendState sends the state to those that have not answered: first to the master-eligible nodes, and once it is committed to all.
func (s *Server) sendState() {
	p := s.reign.sending
	for _, n := range p.state.Nodes {
		if n.Name != s.ID && !p.applied[n.Disk] && (p.committed || n.Master && !p.accepted[n.Disk]) {
			s.Send(n.Name, publish{p.state, p.committed})
		}
	}
}

func (m publish) reach(s *Server, from string) {
	st := m.State
	if s.foreign(st.Cluster) || st.Term < s.kept.Term || !st.has(s.self) || s.kept.Accepted.stamp().after(st.stamp()) {
		return
	}
	s.kept.Term, s.silence = st.Term, 0
	s.accept(st, m.Committed)
	found := m.Committed && s.master != from
	if found {
		s.endSearch()
		s.master, s.reign = from, nil
	} else if s.master != "" && s.master != from {
		s.loseMaster(from + " was elected")
	}
	if m.Committed && st.stamp().after(s.applied.stamp()) {
		s.apply(st)
	} else if found {
		s.refresh()
	}
	s.Synced(func() { s.Send(from, publishResponse{s.self.Disk, st.stamp(), m.Committed}) })
}

// accept writes a state to the disk. A commit settles its voters, and binds the node to the cluster for good.
func (s *Server) accept(st *state, committed bool) {
	news := s.roles.Master && (st.stamp().after(s.kept.Accepted.stamp()) || committed && !slices.Equal(s.kept.Accepted.Settled, st.Voters))
	if news {
		own := *st
		if committed {
			own.Settled = own.Voters
		}
		s.kept.Accepted, s.search.reloaded = &own, false
	}
	if committed && s.kept.Cluster == "" {
		s.kept.Cluster, news = st.Cluster, true
	}
	if news {
		s.Save(stateFile, &s.kept)
	}
}

func (m publishResponse) reach(s *Server, _ string) {
	if s.reign == nil || s.reign.sending == nil || s.reign.sending.state.stamp() != m.Stamp {
		return
	}
	p := s.reign.sending
	p.accepted[m.Disk], p.applied[m.Disk] = true, p.applied[m.Disk] || m.Applied
	s.advance()
}

// advance commits the publication, ends it, or gives up.
func (s *Server) advance() {
	r, p := s.reign, s.reign.sending
	st, late := p.state, p.ticks >= publishPatience
	if !p.committed && p.accepted[s.self.Disk] && st.quorum(func(disk string) bool { return p.accepted[disk] }) {
		p.committed = true
		s.accept(st, true)
		s.sendState()
	}
	mayAccept := func(disk string) bool { n := st.onDisk(disk); return p.accepted[disk] || n != nil && !r.faulty[*n] }
	awaited := func(n node) bool { return n.Name != s.ID && !p.applied[n.Disk] && !r.faulty[n] }
	switch {
	case !p.committed && (late || !st.quorum(mayAccept)):
		s.loseMaster("no quorum has accepted its cluster state")
	case p.committed && (late || !slices.ContainsFunc(st.Nodes, awaited)):
		r.sending = nil
		s.tellChanges(s.applied, st)
		s.apply(st)
		finish(p.tasks)
		if s.retired(s.kept.Accepted) {
			s.loseMaster("it is excluded from voting")
		} else {
			s.submit(nil, nil)
		}
	}
}
