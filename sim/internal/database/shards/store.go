package shards

import (
	"cmp"
	"slices"
	"strings"

	"statefulsim/sim/internal/database/partitions/quorum"
	"statefulsim/sim/trace"
)

// store does what such a service asks of etcd or ZooKeeper: it keeps the map, changes it by compare-and-swap, and ends silent sessions.
type store struct {
	*Member
	group     *quorum.Group[atlas]
	committed *atlas
	head      *atlas         // the leader's last proposal; nil on the others
	silent    map[string]int // for how many ticks the leader has not heard from each session
}

func openStore(m *Member) *store {
	s := &store{Member: m, committed: &atlas{}}
	s.group = quorum.New(quorum.Config[atlas]{
		ID: m.ID, Storage: quorum.OpenFile[atlas](m.Node, "map").Group(0), ElectionTicks: 3, Draw: m.Draw, LateCommit: true,
		Cluster: m.Began.String(), Send: s.send, Apply: s.apply, Changed: s.changed,
	})
	s.group.Bootstrap(quorum.Members{Voters: m.voters})
	return s
}

func (s *store) send(to string, m quorum.Message[atlas]) {
	if m.Heartbeat() {
		s.Send(to, heartbeat{m})
	} else {
		s.Send(to, raft{m})
	}
}

func (s *store) apply(_ int, a atlas) {
	if s.committed = &a; s.head == nil {
		return
	}
	for _, watcher := range a.Sessions {
		if watcher.State != down {
			s.post(watcher.Pod, news{&a})
		}
	}
}

// changed gives each session a whole lease under a new leader, which cannot know what the last one granted.
func (s *store) changed() {
	if s.head = nil; s.group.Leads() {
		s.head, s.silent = s.committed, map[string]int{}
	}
}

func (s *store) receive(from string, message any) {
	switch m := message.(type) {
	case raft:
		s.group.Receive(from, m.Message)
	case heartbeat:
		s.group.Receive(from, m.Message)
	case renewal:
		if s.head != nil {
			s.prolong(m)
		}
	case proposal:
		if s.head != nil && m.atlas.ID == s.head.ID && m.atlas.Version == s.head.Version+1 {
			s.write(m.atlas, nil)
		}
	}
}

func (s *store) write(a *atlas, done func(ok bool)) {
	was := s.head
	if s.head = a; !s.group.Propose(*a, done) {
		s.head = was
	}
}

// prolong renews a session. A new process waits until that of its predecessor has ended, as with an ephemeral node of ZooKeeper.
func (s *store) prolong(r renewal) {
	old := s.head.session(r.Pod)
	if r.Birth < old.Birth || r.Birth == old.Birth && r.Turn < old.Turn || r.Birth > old.Birth && old.State != down {
		return
	}
	s.silent[r.Pod] = 0
	answer := func(ok bool) {
		if ok {
			s.post(r.Pod, grant{r, s.committed})
		}
	}
	if old == r.session {
		s.group.Read(answer)
		return
	}
	a := s.head.next()
	a.ID = cmp.Or(a.ID, s.Host.Now())
	a.Sessions = append(slices.DeleteFunc(a.Sessions, func(o session) bool { return o.Pod == r.Pod }), r.session)
	slices.SortFunc(a.Sessions, func(x, y session) int { return strings.Compare(x.Pod, y.Pod) })
	s.write(a, answer)
}

// tick ends a session only after a whole lease, so that its server has stopped by then.
func (s *store) tick() {
	s.group.Tick()
	for i := 0; s.head != nil && s.group.Heir() == "" && i < len(s.head.Sessions); i++ {
		o := s.head.Sessions[i]
		if s.silent[o.Pod]++; o.State == down || s.silent[o.Pod] <= int((s.options.Shards.Lease+tick-1)/tick) {
			continue
		}
		s.Blame(0)
		s.Tell(trace.Headline, trace.VerbLog, "", "ends the session of "+o.Pod+" after "+s.options.Shards.Lease.String()+" of silence")
		a := s.head.next()
		a.Sessions[i].State = down
		s.write(a, nil)
	}
}

// handOver spares the store an election when its leader is stopped.
func (s *store) handOver() {
	for _, name := range s.voters {
		if s.committed.session(name).State == up && s.group.Transfer(name) {
			return
		}
	}
}
