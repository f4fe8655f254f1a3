package voting

import (
	"cmp"
	"slices"

	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/trace"
)

// partsPerMember is how many parts there are if nobody says.
const partsPerMember = 4

// plan makes the leader of the meta group propose the next change of the map, once it has applied the earlier ones.
func (s *Server) plan() {
	if !s.meta.Leads() || s.meta.Heir() != "" || s.meta.Commit() < s.meta.Last() {
		return
	}
	for _, next := range []func() *change{s.admit, s.create, s.rebuild, s.dismiss} {
		if c := next(); c != nil {
			s.meta.Propose(value{Change: c}, nil)
			return
		}
	}
}

// admit adds the members that it hears from, and notes the new directories of old ones.
func (s *Server) admit() *change {
	var c change
	if !s.joined() && !s.barred(seat{s.ID, s.store}) {
		c.Join = []seat{{s.ID, s.store}}
	}
	for _, p := range s.peers {
		if joiner := (seat{p.name, p.said.store}); s.present(p.name) && joiner.Store > s.stores[p.name] && !p.said.leaving && !s.barred(joiner) {
			c.Join = append(c.Join, joiner)
		}
	}
	if c.Join == nil {
		return nil
	}
	return &c
}

func (s *Server) barred(joiner seat) bool {
	return slices.Contains(s.banned, joiner) || s.Host.Now() < s.peer(joiner.Name).barredUntil
}

// create places the parts when the founders have met.
func (s *Server) create() *change {
	if len(s.parts) > 0 {
		return nil
	}
	founders := s.founders()
	gone, _ := s.ScaledAway(founders)
	if founders = without(founders, gone...); len(founders) == 0 || len(without(founders, s.members...)) > 0 || count(founders, s.present) < len(founders) {
		return nil
	}
	var c change
	for part, on := range layout.Scattered(founders, cmp.Or(s.options.Parts, partsPerMember*len(founders)), s.wantedCopies()) {
		c.Assign = append(c.Assign, assignment{part, on, true})
	}
	s.Tell(trace.Normal, trace.VerbLog, "", "places "+s.several(len(c.Assign)))
	return &c
}

// rebuild replaces copies on members that are dead or retiring, adds those that are lacking, and evens out the members. A part without a
// majority cannot change its voters.
func (s *Server) rebuild() *change {
	if s.deadAfter == 0 {
		return nil
	}
	var c change
	loads := s.loads()
	for i, g := range s.parts {
		if count(g.copies, s.present) <= len(g.copies)/2 {
			continue
		}
		if on := s.better(g.wanted, loads); !slices.Equal(on, g.wanted) {
			c.Assign = append(c.Assign, assignment{Part: i, On: on})
		}
	}
	if c.Assign == nil {
		return nil
	}
	s.Tell(trace.Headline, trace.VerbLog, "", "moves copies of "+s.several(len(c.Assign)))
	return &c
}

func (s *Server) better(on []string, loads *loads) []string {
	on = loads.fill(on, s.wantedCopies())
	for i, name := range on {
		to := loads.lightest(on)
		if to != "" && (s.dead(name) || slices.Contains(s.retiring, name) || s.present(name) && s.steady(to) && loads.of[name] > loads.of[to]+loads.slack) {
			loads.of[name]--
			loads.of[to]++
			on[i] = to
		}
	}
	return on
}

// dismiss removes a member that has no copies left: for good if it retires, or until it returns if it is dead.
func (s *Server) dismiss() *change {
	for _, name := range s.members {
		retires := slices.Contains(s.retiring, name)
		if (retires || s.dead(name) && len(s.members) > 3) && len(s.parts) > 0 && !slices.ContainsFunc(s.parts, func(g *group) bool {
			return slices.Contains(g.wanted, name) || slices.Contains(g.copies, name)
		}) {
			return &change{Remove: name, ForGood: retires}
		}
	}
	return nil
}

// loads counts the copies of each member.
type loads struct {
	of    map[string]int
	open  []string // the members that can take more
	slack int      // a difference that is not worth a move
}

func (s *Server) loads() *loads {
	l := &loads{of: map[string]int{}, slack: max(2, len(s.parts)/10)}
	for _, g := range s.parts {
		for _, name := range g.wanted {
			l.of[name]++
		}
	}
	l.open = slices.DeleteFunc(without(s.members, s.retiring...), func(name string) bool { return !s.present(name) || s.leaves(name) })
	return l
}

// lightest returns the member with the fewest copies that is none of these, or "".
func (l *loads) lightest(but []string) string {
	others := without(l.open, but...)
	if len(others) == 0 {
		return ""
	}
	return slices.MinFunc(others, func(a, b string) int { return cmp.Compare(l.of[a], l.of[b]) })
}

// fill returns a new list with so many members, as far as there are any.
func (l *loads) fill(on []string, copies int) []string {
	on = slices.Clone(on[:min(len(on), copies)])
	for to := l.lightest(on); len(on) < copies && to != ""; to = l.lightest(on) {
		l.of[to]++
		on = append(on, to)
	}
	return on
}
