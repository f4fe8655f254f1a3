package voting

import (
	"slices"
	"time"

	"statefulsim/sim/internal/database/partitions/quorum"
)

// askEvery is how often a leader asks a follower that lags how far it is.
const askEvery = 2 * time.Second

// tendFollowers counts a tick of a leader, and reports whether it waits for anything. A leader that hears no majority steps down.
func (s *Server) tendFollowers(g *group) bool {
	if !g.Members().Majority(func(name string) bool { return s.peer(name).silent < ticksOf(s.lostAfter) && !s.peer(name).said.off }) {
		g.StepDown()
		return true
	}
	lags := slices.ContainsFunc(g.Members().All(), func(name string) bool { return s.present(name) && !s.inSync(g, name) })
	if lags && s.ticks%ticksOf(askEvery) == 0 {
		g.Wake()
	}
	if g == s.meta || g.Heir() != "" { // the planner waits for commits, and a member that leaves for its heirs
		s.changed()
	}
	g.Tick()
	return s.steer(g) || lags || !g.Quiet()
}

func (s *Server) inSync(g *group, name string) bool {
	_, lags := g.leading.lagging[name]
	return s.present(name) && !lags
}

// resume makes a leader find out what a member has that has come back.
func (s *Server) resume(g *group, name string, debt int64) {
	if g.leading != nil && slices.Contains(g.Members().All(), name) {
		g.leading.lagging[name] += debt
		g.Wake()
	}
}

// answered notes whether a follower is in sync.
func (s *Server) answered(g *group, name string) {
	switch _, lags := g.leading.lagging[name]; {
	case !lags && g.Held(name):
		g.leading.lagging[name] = 0
		s.watch(g)
		s.changed()
	case lags && !g.Held(name) && g.Match(name) >= g.Commit():
		delete(g.leading.lagging, name)
		s.changed()
	}
	s.steer(g)
}

// steer makes a leader bring its group one step closer to what the map wants, and reports whether there is such a step.
func (s *Server) steer(g *group) bool {
	if g.leading == nil || len(g.wanted) == 0 {
		return false
	}
	if heir := s.heirOf(g); heir != "" && g.Transfer(heir) {
		g.leading.heirs = append(g.leading.heirs, heir)
	}
	if g.Heir() != "" {
		return true
	}
	now, next := g.Members(), quorum.Members{Voters: s.nextVoters(g)}
	if next.Learners = without(g.wanted, next.Voters...); slices.Equal(next.Voters, now.Voters) && sameNames(next.Learners, now.Learners) {
		return false
	}
	for _, name := range without(next.Learners, now.Learners...) {
		g.leading.lagging[name] = 0
	}
	g.Change(next, nil)
	return true
}

// heirOf returns the member to which it should hand a group over, or "". It asks each only once.
func (s *Server) heirOf(g *group) string {
	fit := func(name string) bool {
		return name != s.ID && g.Members().Votes(name) && s.inSync(g, name) && !s.leaves(name) && !slices.Contains(g.leading.heirs, name)
	}
	switch {
	case s.leaves(s.ID) || !slices.Contains(g.wanted, s.ID):
		if at := slices.IndexFunc(g.wanted, fit); at >= 0 {
			return g.wanted[at]
		}
	case s.deadAfter > 0 && g != s.meta && fit(g.wanted[0]) && s.steady(g.wanted[0]):
		return g.wanted[0]
	}
	return ""
}

// nextVoters returns the voters with one more that has caught up, or else with one less, or as they are. A copy that answers goes only after
// its replacement has come. The leader itself goes only if no heir has taken over.
func (s *Server) nextVoters(g *group) []string {
	voters := g.voters()
	coming := without(g.wanted, voters...)
	for _, name := range coming {
		if slices.Contains(g.Members().Learners, name) && s.inSync(g, name) {
			return append(slices.Clone(voters), name)
		}
	}
	for _, name := range without(voters, g.wanted...) {
		if (name != s.ID || len(g.leading.heirs) > 0) && (len(coming) == 0 || !s.present(name) && count(coming, s.present) == 0) {
			return without(voters, name)
		}
	}
	return voters
}

// fetch holds a follower back until it has the data that its log does not have: a whole copy, or what the part has taken in meanwhile.
func (s *Server) fetch(g *group, debt int64) {
	const wholeCopy = -1
	bytes, wait := debt, time.Duration(0)
	if !g.whole() {
		debt, bytes = wholeCopy, s.share
		if s.replaced { // it is a new node to the others, which wait until the old one is dead
			wait = max(0, s.store+s.deadAfter-s.Host.Now())
		}
	}
	if g == s.meta || g.fetching || debt == 0 || debt == g.fetched {
		return
	}
	g.fetching = true
	g.Hold()
	s.changed()
	s.After(wait, func() {
		s.fetcher.Fetch(bytes, func() {
			g.fetching, g.fetched = false, debt
			g.Resume()
			s.changed()
		})
	})
}
