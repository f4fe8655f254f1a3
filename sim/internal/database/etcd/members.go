package etcd

import (
	"errors"
	"slices"
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/trace"
)

// seat is a member as the cluster lists it.
type seat struct {
	Name string
	ID   uint64
}

// founder returns a member of the initial cluster. Its ID follows from its name, so it is the same after a loss of its data.
func founder(name string) seat { return seat{name, member.Digest(0, name, "")} }

// change is an entry about a member.
type change struct {
	Does string
	seat
}

const (
	adds    = "add"
	removes = "remove"
	starts  = "publish" // the member has joined, and is about to serve clients
)

// roster is the list of members. A change takes effect when it is applied. Its slices are never changed in place.
type roster struct {
	seats            []seat
	names            []string
	started, removed []uint64
}

func (r roster) with(c change) roster {
	switch c.Does {
	case adds:
		r.seats = append(slices.Clip(r.seats), c.seat)
	case removes:
		r.seats, r.removed = r.others(c.ID), append(slices.Clip(r.removed), c.ID)
	case starts:
		r.started = append(slices.Clip(r.started), c.ID)
	}
	r.names = nil
	for _, m := range r.seats {
		r.names = append(r.names, m.Name)
	}
	slices.Sort(r.names)
	return r
}

func (r *roster) quorum() int            { return len(r.seats)/2 + 1 }
func (r *roster) dropped(id uint64) bool { return slices.Contains(r.removed, id) }
func (r *roster) hasStarted(m seat) bool { return slices.Contains(r.started, m.ID) }

func (r *roster) has(id uint64) bool {
	return slices.ContainsFunc(r.seats, func(m seat) bool { return m.ID == id })
}

// named returns the member of a name; it has no ID if there is none.
func (r *roster) named(name string) seat {
	if at := slices.IndexFunc(r.seats, func(m seat) bool { return m.Name == name }); at >= 0 {
		return r.seats[at]
	}
	return seat{Name: name}
}

func (r *roster) others(id uint64) []seat {
	return slices.DeleteFunc(slices.Clone(r.seats), func(m seat) bool { return m.ID == id })
}

func (r *roster) majority(is func(seat) bool) bool {
	count := 0
	for _, m := range r.seats {
		if is(m) {
			count++
		}
	}
	return count >= r.quorum()
}

// healthInterval is how long a member must have been connected to count for a change of the list (etcdserver/server.go:HealthInterval).
const healthInterval = 5 * time.Second

var (
	errExists    = errors.New("etcdserver: Peer URLs already exists")
	errNotFound  = errors.New("etcdserver: member not found")
	errUnstarted = errors.New("etcdserver: re-configuration failed due to not enough started members")
	errUnhealthy = errors.New("etcdserver: unhealthy cluster")
)

// reconfigure proposes a change of the list.
func (s *Server) reconfigure(c change, done func(error)) {
	if c.Does == adds {
		c.ID = member.Digest(uint64(s.Host.Now()), c.Name, s.ID)
	}
	s.submit(&request{entry: entry{Change: &c}, answer: func(_ any, err error) { done(err) }})
}

// admit lets the list change by one member at a time (raft.go:stepLeader).
func (s *Server) admit(c *change) error {
	if c.Does == starts {
		return nil
	}
	if s.applied < s.leading.changing {
		return errTimedOut
	}
	err := s.check(*c)
	if err == nil {
		s.leading.changing = len(s.entries) + 1
	}
	return err
}

// check refuses a change that would cost the quorum (etcdserver/server.go:mayAddMember, mayRemoveMember). etcd checks on the member that is
// asked, and the model on the leader.
func (s *Server) check(c change) error {
	steady := func(m seat) bool {
		back, was := s.back[m.Name]
		return s.present(m) && (!was || s.Host.Now()-back >= healthInterval)
	}
	switch after := s.members.with(c); {
	case c.Does == adds && s.members.named(c.Name).ID != 0:
		return errExists
	case c.Does == removes && !s.members.has(c.ID):
		return errNotFound
	case !after.majority(after.hasStarted) && (c.Does == removes || len(after.seats) != 2):
		return errUnstarted
	case c.Does == adds && slices.ContainsFunc(s.members.seats, func(m seat) bool { return !steady(m) }),
		c.Does == removes && s.present(c.seat) && !after.majority(steady):
		return errUnhealthy
	}
	return nil
}

// changed applies a change of the list.
func (s *Server) changed(c change) {
	s.members = s.members.with(c)
	if c.Does == starts {
		return
	}
	s.missing = slices.DeleteFunc(slices.Clone(s.missing), func(name string) bool { return name == c.Name })
	delete(s.back, c.Name)
	if s.role == leader {
		s.Tell(trace.Headline, trace.VerbLog, "", "member "+c.Does+" "+c.Name)
	}
	if c.Does == removes && c.ID == s.hard.ID {
		s.post(s.outbox) // the others learn from a leader that this is committed
		s.outbox = nil
		s.removed(s.other())
	} else {
		s.commit() // the quorum may be smaller now
	}
}

func (s *Server) published() bool { return s.members.hasStarted(s.self()) }

// publish tells the cluster that the member has started (etcdserver/server.go:publishV3). From then on the others refuse a second first start.
func (s *Server) publish() {
	if !s.published() && !slices.ContainsFunc(s.requests, func(r *request) bool { return r.Change != nil && r.Change.Does == starts }) {
		s.reconfigure(change{starts, s.self()}, func(error) {})
	}
}

// other returns a member on which a person can run etcdctl, or "".
func (s *Server) other() string {
	if s.leader.ID != 0 && s.leader.Name != s.ID {
		return s.leader.Name
	}
	for _, name := range slices.Concat(s.members.names, s.Listed()) {
		if name != s.ID {
			return name
		}
	}
	return ""
}
