package voting

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/internal/database/partitions/quorum"
)

// atlas is the map: what the committed entries of the meta group add up to.
type atlas struct {
	applied  int
	members  []string // in the order in which they have joined
	stores   map[string]time.Duration
	retiring []string // the members that are being decommissioned
	banned   []seat
	parts    []*group
	factor   int   // how many copies a person has asked for; 0: as configured
	share    int64 // the bytes of one copy
	replaced bool  // this member has the name of an earlier one, which had another directory
}

// seat is a member with one directory.
type seat struct {
	Name  string
	Store time.Duration
}

// change is an entry of the meta group.
type change struct {
	Join    []seat        `json:",omitempty"`
	Retire  []string      `json:",omitempty"`
	Remove  string        `json:",omitempty"`
	ForGood bool          `json:",omitempty"`
	At      time.Duration `json:",omitempty"` // of a removal that bars the member for a while
	Factor  int           `json:",omitempty"`
	Assign  []assignment  `json:",omitempty"`
}

// assignment says where the copies of a part belong.
type assignment struct {
	Part  int
	On    []string
	Fresh bool `json:",omitempty"` // the part begins there, empty
}

func (s *Server) apply(upTo int) {
	for s.applied < upTo {
		s.applied++
		if v := s.meta.Entries()[s.applied-1].Value; v != nil {
			s.applyMembers(v.Change)
			s.applyParts(v.Change)
			s.watchAll()
		}
	}
}

func (s *Server) applyMembers(c *change) {
	if s.stores == nil {
		s.stores = map[string]time.Duration{}
	}
	for _, joiner := range c.Join {
		if s.peer(joiner.Name); joiner.Name == s.ID {
			s.replaced = slices.Contains(s.members, s.ID)
		}
		if s.stores[joiner.Name] = joiner.Store; !slices.Contains(s.members, joiner.Name) {
			s.members = append(slices.Clone(s.members), joiner.Name)
		}
	}
	if c.ForGood {
		s.banned = append(s.banned, seat{c.Remove, s.stores[c.Remove]})
	}
	if c.At > 0 {
		s.bar(c.Remove, c.At)
	}
	delete(s.stores, c.Remove)
	s.members, s.retiring = without(s.members, c.Remove), without(slices.Concat(s.retiring, c.Retire), c.Remove)
	s.meta.wanted = s.members
}

func (s *Server) applyParts(c *change) {
	s.factor = cmp.Or(c.Factor, s.factor)
	if len(s.parts) == 0 && len(c.Assign) > 0 {
		s.parts = make([]*group, len(c.Assign))
		s.share = s.options.Data * int64(len(s.members)) / int64(len(c.Assign)*len(c.Assign[0].On))
	}
	for _, a := range c.Assign {
		if a.Fresh {
			s.declare(a)
		}
		s.parts[a.Part].wanted = a.On
	}
	for _, p := range s.peers {
		s.believe(p, false) // it may have heard of a leader before it knew the part
	}
}

// declare begins a group.
func (s *Server) declare(a assignment) {
	g := s.open(groupID{a.Part, s.applied}, s.file)
	if old := s.parts[a.Part]; old != nil {
		old.deleted, g.floor = true, old.floor+1_000_000
		old.StepDown()
	}
	g.Bootstrap(quorum.Members{Voters: a.On})
	s.parts[a.Part], g.name, g.copies, g.native = g, s.prefix+strconv.Itoa(a.Part+1), g.voters(), s.joined() && slices.Contains(a.On, s.ID)
	g.timeout = ticksOf(s.retries.most)
	s.After(gather, func() { s.awaken(g) }) // by then it has applied the rest of the map
}

func (s *Server) joined() bool { return s.stores[s.ID] == s.store }

// known returns a group that is on its map, or nil.
func (s *Server) known(id groupID) *group {
	switch {
	case id == groupID{}:
		return s.meta
	case id.part < len(s.parts) && s.parts[id.part].id == id:
		return s.parts[id.part]
	}
	return nil
}

func (s *Server) partOf(key string) *group { return s.parts[layout.PartOf(key, len(s.parts))] }

// PartOf names the part that has a key.
func (s *Server) PartOf(key string) string {
	if len(s.parts) == 0 {
		return ""
	}
	return s.partOf(key).name
}

func (s *Server) wantedCopies() int {
	if s.classic {
		return 1
	}
	return max(1, cmp.Or(s.factor, s.options.Copies, s.copies))
}
