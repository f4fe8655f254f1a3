package quorum

import "slices"

// waiter is a request that the leader of a term has taken. It waits until an index is applied and, for a read, a round is answered.
type waiter struct {
	term  uint64
	index int
	round int // -1: none
	done  func(ok bool)
}

// Propose adds a value to the log. It returns false, and does nothing, if this member is not the leader or is handing the lead over.
// done may be nil. It gets true after Apply, or false if the member has lost the lead; the value may still be committed then.
func (g *Group[T]) Propose(value T, done func(ok bool)) bool {
	return g.propose(Entry[T]{Value: &value}, done)
}

func (g *Group[T]) propose(e Entry[T], done func(ok bool)) bool {
	if g.role != leader || g.leading.heir != "" {
		return false
	}
	if done != nil {
		g.waiting = append(g.waiting, waiter{g.hard.Term, len(g.entries) + 1, -1, done})
	}
	g.extend(e)
	g.settle()
	return true
}

// Read calls done with true when a majority has confirmed the leader, and it has applied all that was committed before the call
// (thesis, 6.4). done gets false if this member is not the leader, or loses the lead.
func (g *Group[T]) Read(done func(ok bool)) {
	if g.role != leader {
		done(false)
		return
	}
	w := waiter{g.hard.Term, max(g.hard.Commit, g.leading.first), g.leading.round, done}
	if g.c.Bug == ReadsWithoutMajority {
		w.round = -1
	}
	g.waiting = append(g.waiting, w)
	g.stir()
	g.broadcast()
	g.settle()
}

// answerOne ends the first request that is decided, and reports whether there was one.
func (g *Group[T]) answerOne() bool {
	for i, w := range g.waiting {
		leads := g.role == leader && g.hard.Term == w.term
		ok := g.applied >= w.index && (leads && (w.round < 0 || g.answered(w.round)) || w.round < 0 && g.termAt(w.index) == w.term)
		if ok || !leads {
			g.waiting = slices.Delete(g.waiting, i, i+1)
			w.done(ok)
			return true
		}
	}
	return false
}

// Change replaces the members, as Propose adds a value. It also returns false while an earlier change or the leader's first entry is not
// committed, and if more than one voter would come or go (thesis, 4.1). A leader that removes itself steps down after the commit.
func (g *Group[T]) Change(to Members, done func(ok bool)) bool {
	differ := 0
	for _, name := range slices.Concat(to.Voters, g.members.Voters) {
		if to.Votes(name) != g.members.Votes(name) {
			differ++
		}
	}
	return g.Leads() && g.membersAt <= g.hard.Commit && differ <= 1 && len(to.Voters) > 0 && g.propose(Entry[T]{Members: &to}, done)
}

// Force makes this member the only voter without asking anybody, as the tools do that recover from a lost majority. It can lose
// committed entries.
func (g *Group[T]) Force() {
	g.become(follower, g.hard.Term+1)
	g.write(len(g.entries), []Entry[T]{{Term: g.hard.Term, Members: &Members{Voters: []string{g.c.ID}}}})
	g.Campaign()
}

// membersUpTo returns the configuration at an index, and the index of its entry.
func (g *Group[T]) membersUpTo(index int) (Members, int) {
	for ; index > 0; index-- {
		if m := g.entries[index-1].Members; m != nil {
			return *m, index
		}
	}
	return g.initial, 0
}

func (g *Group[T]) findMembers() {
	g.members, g.membersAt = g.membersUpTo(len(g.entries))
	g.peers = slices.DeleteFunc(g.members.All(), func(name string) bool { return name == g.c.ID })
}
