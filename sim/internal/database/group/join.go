package group

import (
	"slices"
	"strconv"
	"time"

	"statefulsim/sim/internal/database/mysqld"
	"statefulsim/sim/trace"
)

const (
	viewTimeout = 60 * time.Second // VIEW_MODIFICATION_TIMEOUT in include/plugin_constants.h: so long it tries to join, or to leave
	joinTicks   = 5                // between two calls to the seeds
	rejoinTicks = 5 * 60           // between two tries of auto-rejoin
	mostMembers = 9
)

// The messages of a server that joins.
type (
	join struct {
		node
		Has mysqld.Position
	}
	// busy says that a group is there.
	busy struct{}
	// welcome says that the group has added it.
	welcome struct {
		Born stamp
		View view
		Slot int
		End  mysqld.Position
	}
	// errant says that it has transactions that the group does not have.
	errant struct{ Born stamp }
	// fetch asks a donor for the writes between two positions, and rows has them.
	fetch struct{ Has, Needs mysqld.Position }
	rows  struct {
		fetch
		Rows []mysqld.Row
	}
)

func (busy) Routine() {}

// joining is the state of a server outside the group.
type joining struct {
	attempt  stamp // when its present attempt began; 0: it makes none
	tried    int   // ticks since then
	found    bool  // a member of a group has answered
	tries    int   // of auto-rejoin, that are left
	pause    int   // ticks until the next one
	diverged bool  // the group has refused it for its transactions

	unprepared bool // it has no credentials for distributed recovery
}

// startReplication is START GROUP_REPLICATION. The server is read-only while it tries.
func (s *Server) startReplication() {
	if s.inGroup() || s.ended != nil {
		return
	}
	s.attempt, s.tried, s.pause, s.writable, s.diverged = s.Host.Now(), 0, 0, false, false
	s.unprepared = false
	s.callSeeds()
}

func (s *Server) stopReplication() { s.joining = joining{} }

func (s *Server) callSeeds() {
	mysqld.CallAll(s.Node, s.listed, join{node{s.ID, s.attempt, s.weight, s.IP}, s.table.End()})
}

func (s *Server) tryToJoin() {
	switch {
	case s.pause > 0:
		if s.pause--; s.pause == 0 {
			s.startReplication()
		}
	case s.attempt == 0:
	case time.Duration(s.tried)*time.Second >= viewTimeout:
		s.giveUp()
	default:
		if s.tried++; s.tried%joinTicks == 0 {
			s.callSeeds()
		}
	}
}

// giveUp ends an attempt. After a failed start the plugin resets super_read_only to what the configuration says, so the server may take writes.
func (s *Server) giveUp() {
	s.attempt = 0
	if s.state == failed {
		s.nextTry(rejoinTicks)
		return
	}
	s.writable = !s.readOnly
}

// nextTry plans an attempt of auto-rejoin. When none is left, group_replication_exit_state_action applies.
func (s *Server) nextTry(pause int) {
	switch {
	case s.tries > 0:
		s.tries, s.pause = s.tries-1, max(1, pause)
	case s.aborts:
		s.Quit(aborted)
	}
}

// onJoin lets the primary propose a new member. It cannot while the old process of that server is in the view ("Old incarnation found"), or
// while it suspects anybody (manual: Expel Timeout).
func (s *Server) onJoin(from string, m join) {
	if !s.inGroup() {
		return
	}
	s.Send(from, busy{})
	switch old, known := s.view.find(from); {
	case known && old.Born == m.Born:
		s.Send(from, s.welcome(old))
	case known && s.Bug == bugNeverExpels:
		s.peers[from].silent = 0
	case known || !s.leads() || len(s.missing) > 0 || len(s.voters) >= mostMembers || s.ended != nil:
	case !s.table.Has(m.Has):
		s.Send(from, errant{m.Born})
	case s.joiner == nil:
		s.joiner = &m.node
		s.propose()
	}
}

func (s *Server) welcome(m node) welcome { return welcome{m.Born, s.view, s.slot, s.end} }

func (s *Server) onWelcome(m welcome) {
	if s.inGroup() || m.Born != s.attempt {
		return
	}
	s.stopReplication()
	s.state, s.view, s.slot, s.end, s.joined = recovering, m.View, m.Slot, m.End, m.End
	for _, other := range m.View.Members {
		s.Introduce(other.Name, other.IP)
	}
	s.install(m.View)
	s.recover()
}

func (s *Server) onErrant(m errant) {
	if !s.inGroup() && m.Born == s.attempt {
		s.stopReplication()
		s.state, s.diverged = failed, true
		s.advise()
	}
}

// recover fetches the writes from before it joined (distributed recovery). It leaves the group if only such members as itself are left.
func (s *Server) recover() {
	donor := slices.IndexFunc(s.voters, func(name string) bool {
		return name != s.view.Primary && s.peers[name].online && !slices.Contains(s.missing, name)
	})
	switch wanted := (fetch{s.table.End(), s.joined}); {
	case s.state != recovering:
	case wanted.Has == wanted.Needs:
		s.onRows(s.ID, rows{fetch: wanted})
	case donor >= 0:
		s.tell(s.voters[donor], wanted)
	case s.view.Primary != s.ID:
		s.tell(s.view.Primary, wanted)
	default:
		s.expel()
	}
}

func (s *Server) onFetch(from string, m fetch) {
	if s.copying[from] || !s.table.Has(m.Needs) || !s.table.Has(m.Has) || m.Has.Count > m.Needs.Count {
		return
	}
	answer := rows{m, s.table.Entries[m.Has.Count:m.Needs.Count]}
	if m.Has.Count > 0 {
		s.tell(from, answer)
		return
	}
	copying := s.copying
	copying[from] = true
	s.table.ReadAll(func() {
		delete(copying, from)
		s.tell(from, answer)
	})
}

func (s *Server) onRows(from string, m rows) {
	if s.state != recovering || m.fetch != (fetch{s.table.End(), s.joined}) {
		return
	}
	if len(m.Rows) > 0 {
		s.Tell(trace.Normal, trace.VerbCatchUp, "", strconv.Itoa(len(m.Rows))+" writes from "+from)
	}
	s.table.Add(slices.Concat(m.Rows, s.backlog)...)
	s.state, s.backlog = online, nil
	s.remember()
	s.SendAll(s.voters, inside{s.view.Group, s.slot, alive{true}})
}
