package group

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"statefulsim/sim/internal/database/mysqld"
	"statefulsim/sim/trace"
)

// The timers of XCom and of gcs_xcom_control_interface.cc. A tick is a second.
const (
	suspectTicks   = 5               // DETECTOR_LIVE_TIMEOUT
	processTicks   = 15              // SUSPICION_PROCESSING_THREAD_PERIOD
	terminateDelay = 3 * time.Second // TERMINATE_DELAY: XCom runs on for so long after its removal
)

// node is a member as a view lists it.
type node struct {
	Name   string
	Born   stamp // of its attempt to join
	Weight int
	IP     string
}

// view is the members of a group.
type view struct {
	Group           stamp
	Number, Elected uint64 // Elected is the number of the view in which its primary became that
	Primary         string
	Members         []node // sorted by name
}

func (v view) find(name string) (node, bool) {
	if at := slices.IndexFunc(v.Members, func(m node) bool { return m.Name == name }); at >= 0 {
		return v.Members[at], true
	}
	return node{}, false
}

type (
	// alive is the heartbeat.
	alive struct{ Online bool }
	// expelled tells a server that the group has gone on without it.
	expelled struct{}
)

// peer is what a member knows about another one.
type peer struct {
	silent int // ticks since its last message
	online bool
}

// membership is all that a member knows about its group.
type membership struct {
	xcom
	view            view
	peers           map[string]*peer
	voters, missing []string

	sleeps   int      // ticks until it looks at its suspicions again
	minority int      // ticks without a majority
	overdue  []string // the suspects that it wants to expel
	joiner   *node    // the server that it wants to add
	forced   []string // group_replication_force_members
	heir     string   // group_replication_set_as_primary

	end, joined mysqld.Position // of the group's writes: now, and when it joined
	backlog     []mysqld.Row    // those between the two, while it recovers
	copying     map[string]bool // the members for which it reads all its data
}

// onMembership handles what is not about a step, and reports whether that is all.
func (s *Server) onMembership(from string, m inside) (handled bool) {
	p := s.peers[from]
	if _, is := m.Body.(expelled); is {
		if m.Slot > s.slot {
			s.expel()
		}
		return true
	}
	if p == nil {
		if _, beats := m.Body.(alive); beats && m.Slot < s.slot {
			s.tell(from, expelled{})
		}
		return true
	}
	switch p.silent = 0; body := m.Body.(type) {
	case alive:
		p.online = body.Online
		return false
	case fetch:
		s.onFetch(from, body)
	case rows:
		s.onRows(from, body)
	default:
		return false
	}
	return true
}

// watchPeers suspects silent members, and expels them. A new suspicion wakes the thread that processes suspicions, which finds that the expel
// timeout has not passed, and sleeps for another 15 s (Gcs_suspicions_manager::process_view and process_suspicions). So with the default
// timeout of 5 s a member is expelled after 20 s and not after 10 s.
func (s *Server) watchPeers() {
	s.SendAll(s.voters, inside{s.view.Group, s.slot, alive{s.state == online}})
	was := s.missing
	s.missing, s.sleeps = nil, s.sleeps-1
	for _, name := range s.voters {
		if p := s.peers[name]; name != s.ID {
			if p.silent++; p.silent > suspectTicks {
				s.missing = append(s.missing, name)
			}
		}
	}
	if woken := slices.ContainsFunc(s.missing, func(name string) bool { return !slices.Contains(was, name) }); woken || s.sleeps <= 0 {
		s.sleeps, s.overdue = processTicks, nil
		for _, name := range s.missing {
			if s.peers[name].silent > suspectTicks+s.expelTicks && s.hasMajority() {
				s.overdue = append(s.overdue, name)
			}
		}
	}
	if s.minority++; s.hasMajority() {
		s.minority = 0
	} else if s.majorityTicks > 0 && s.minority > s.majorityTicks {
		s.expel()
	}
}

func (s *Server) hasMajority() bool { return 2*len(s.missing) < len(s.voters) }

// killer reports whether it is the member that expels others: the first one that is not suspected.
func (s *Server) killer() bool {
	return s.voters[slices.IndexFunc(s.voters, func(name string) bool { return !slices.Contains(s.missing, name) })] == s.ID
}

// nextView returns the view that this member wants, or nil.
func (s *Server) nextView() *view {
	next := s.view
	next.Number++
	next.Members = slices.DeleteFunc(slices.Clone(next.Members), func(m node) bool {
		return m.Name == s.ID && s.ended != nil || s.forced != nil && !slices.Contains(s.forced, m.Name) ||
			slices.Contains(s.overdue, m.Name) && slices.Contains(s.missing, m.Name) && s.killer()
	})
	switch _, known := s.view.find(s.heir); {
	case len(next.Members) < len(s.view.Members):
		if _, stays := next.find(next.Primary); !stays && len(next.Members) > 0 {
			next.Primary, next.Elected = s.elect(next.Members), next.Number
		}
	case s.joiner != nil:
		next.Members = append(next.Members, *s.joiner)
		slices.SortFunc(next.Members, func(a, b node) int { return cmp.Compare(a.Name, b.Name) })
	case known && s.leads():
		next.Primary, next.Elected = s.heir, next.Number
	default:
		return nil
	}
	return &next
}

// elect returns the ONLINE member with the highest weight. The name stands for the server's UUID, of which the lowest wins a tie (manual:
// Single-Primary Mode). All members run the same version.
func (s *Server) elect(members []node) string {
	rank := func(m node) int {
		if m.Name == s.ID && s.state == online || s.peers[m.Name].online {
			return m.Weight
		}
		return -1
	}
	return slices.MaxFunc(members, func(a, b node) int { return rank(a) - rank(b) }).Name
}

// install changes to a view that the group has decided.
func (s *Server) install(v view) {
	if _, stays := v.find(s.ID); !stays {
		s.expel()
		return
	}
	old, peers := s.view, map[string]*peer{}
	s.view, s.voters, s.forced, s.joiner, s.heir = v, nil, nil, nil, ""
	if s.copying == nil {
		s.copying = map[string]bool{}
	}
	for _, m := range v.Members {
		s.voters, peers[m.Name] = append(s.voters, m.Name), cmp.Or(s.peers[m.Name], &peer{})
		if _, known := old.find(m.Name); !known && m.Name != s.ID {
			s.Introduce(m.Name, m.IP)
			s.Send(m.Name, s.welcome(m))
		}
	}
	s.peers, s.missing = peers, slices.DeleteFunc(slices.Clone(s.missing), func(name string) bool { return peers[name] == nil })
	s.overdue = slices.DeleteFunc(s.overdue, func(name string) bool { return peers[name] == nil })
	s.Tell(trace.Normal, trace.VerbJoin, "", "view "+trace.Number(v.Number)+": "+strings.Join(s.voters, ", "))
	if !s.leads() {
		s.dropClients()
	}
	s.remember()
	s.advise()
}

// remember writes the view into the binary log of an ONLINE member, once the writes before it are on the disk.
func (s *Server) remember() {
	if last := (lastView{s.view.Group, s.view.Number}); s.state == online {
		s.table.Sync(func() {
			if last.Group > s.last.Group || last.Group == s.last.Group && last.Number > s.last.Number {
				s.last = last
				s.Save(viewFile, last)
			}
		})
	}
}

// expel ends its membership against its will. It stays read-only, and tries to join again (manual: Auto-Rejoin).
func (s *Server) expel() {
	if s.exit(failed); s.ended == nil {
		s.tries = s.rejoinTries
		s.nextTry(0)
	}
}

// exit forgets the group. A server that was asked to stop does so.
func (s *Server) exit(state string) {
	if !s.inGroup() {
		return
	}
	s.dropClients()
	s.membership, s.state = membership{}, state
	if s.ended != nil {
		s.state = offline
		s.After(terminateDelay, s.ended)
	}
	s.advise()
}
