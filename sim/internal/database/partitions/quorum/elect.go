package quorum

import "cmp"

// Tick is one heartbeat interval.
func (g *Group[T]) Tick() {
	if g.quiet {
		return
	}
	defer g.settle()
	if g.elapsed++; g.role == leader {
		g.lead()
		return
	}
	if g.elapsed < g.c.ElectionTicks {
		return
	}
	if g.timeout == 0 { // drawn late, so that a healthy group draws nothing
		g.timeout = g.c.ElectionTicks + g.c.Draw("electionTimeout", cmp.Or(g.c.Jitter, g.c.ElectionTicks))
	}
	if g.elapsed >= g.timeout {
		g.canvass()
	}
}

// Campaign begins an election now. Members that still hear a leader refuse it; see Suspect and Transfer.
func (g *Group[T]) Campaign() {
	if g.role != leader {
		g.canvass()
		g.settle()
	}
}

// Suspect says that a member has died or restarted. Its followers forget it, and vote for others at once. A leader counts its followers.
func (g *Group[T]) Suspect(name string) {
	switch {
	case g.role == leader:
		g.Wake()
	case g.leader == name:
		g.leader = ""
		g.Wake()
		g.settle()
	}
}

// StepDown makes a leader a follower.
func (g *Group[T]) StepDown() {
	if g.role == leader {
		g.become(follower, g.hard.Term)
		g.settle()
	}
}

// Wake ends the silence of an idle group. A leader hears from each living member before it falls silent again.
func (g *Group[T]) Wake() {
	if g.role == leader {
		g.leading.woken = g.leading.round
	}
	g.stir()
}

func (g *Group[T]) stir() {
	if g.quiet {
		if g.quiet, g.elapsed = false, 0; g.c.Woke != nil {
			g.c.Woke()
		}
	}
}

// become takes a role in which it has no leader.
func (g *Group[T]) become(r role, term uint64) {
	if term != g.hard.Term {
		g.hard.Term, g.hard.Vote = term, ""
		g.save(len(g.entries))
	}
	g.role, g.leader, g.leading, g.elapsed, g.timeout = r, "", nil, 0, 0
	g.stir()
}

func (g *Group[T]) follow(name string, quiet bool) {
	if g.role != follower {
		g.become(follower, g.hard.Term)
	}
	if g.leader, g.elapsed = name, 0; quiet && g.alive(name) {
		g.quiet = true
	} else {
		g.stir()
	}
}

// loyal reports whether it ignores a candidate because it has a leader (thesis, 4.2.3).
func (g *Group[T]) loyal(candidate string) bool {
	if candidate == g.leader {
		g.leader = "" // it leads no more
	}
	if g.role == leader || g.leader == "" {
		g.Wake()
	}
	return g.role == leader || g.leader != "" && g.elapsed < g.c.ElectionTicks && g.alive(g.leader)
}

// eligible reports whether it may campaign. A member whose removal is not committed may be the only one that can win (thesis, 4.2.2).
func (g *Group[T]) eligible() bool {
	if g.members.Votes(g.c.ID) || g.membersAt <= g.hard.Commit {
		return g.members.Votes(g.c.ID)
	}
	before, _ := g.membersUpTo(g.membersAt - 1)
	return before.Votes(g.c.ID)
}

// canvass asks whether it would get the votes, which disturbs nobody (thesis, 9.6).
func (g *Group[T]) canvass() {
	if g.become(follower, g.hard.Term); g.eligible() {
		g.role, g.votes = preCandidate, map[string]bool{}
		g.ask(Message[T]{Kind: AskPreVote, Term: g.hard.Term + 1})
		g.count(g.c.ID, Message[T]{Kind: PreVote, Term: g.hard.Term + 1})
	}
}

func (g *Group[T]) campaign(transfer bool) {
	term := g.hard.Term + 1
	g.become(candidate, term)
	g.hard.Vote, g.votes = g.c.ID, map[string]bool{}
	g.save(len(g.entries))
	g.whenSafe(func() {
		if g.role == candidate && g.hard.Term == term {
			g.ask(Message[T]{Kind: AskVote, transfer: transfer})
			g.count(g.c.ID, Message[T]{Kind: Vote, Term: term})
		}
	})
}

func (g *Group[T]) ask(m Message[T]) {
	m.index, m.logTerm = g.Last(), g.LastTerm()
	for _, name := range g.members.Voters {
		if name != g.c.ID {
			g.send(name, m)
		}
	}
}

// consider gives one vote in a term, to a candidate whose log is not behind its own.
func (g *Group[T]) consider(from string, m Message[T]) {
	free := m.Term > g.hard.Term || m.Term == g.hard.Term && (g.hard.Vote == "" || g.hard.Vote == from)
	current := cmp.Or(cmp.Compare(m.logTerm, g.LastTerm()), cmp.Compare(m.index, g.Last())) >= 0 || g.c.Bug == VotesForAnyLog
	switch {
	case !free || !current:
		g.send(from, Message[T]{Kind: m.Kind + 1, refused: true})
	case m.Kind == AskPreVote:
		g.send(from, Message[T]{Kind: PreVote, Term: m.Term})
	default:
		g.hard.Vote, g.elapsed = from, 0
		g.save(len(g.entries))
		g.promise(from, Message[T]{Kind: Vote})
	}
}

func (g *Group[T]) count(from string, m Message[T]) {
	pre := m.Kind == PreVote && g.role == preCandidate && m.Term == g.hard.Term+1
	if m.refused || !pre && (m.Kind != Vote || g.role != candidate || m.Term != g.hard.Term) {
		return
	}
	g.votes[from] = true
	switch {
	case !g.members.Majority(func(name string) bool { return g.votes[name] }):
	case pre:
		g.campaign(false)
	default:
		g.win()
	}
}

func (g *Group[T]) win() {
	g.role, g.leader, g.elapsed, g.held = leader, g.c.ID, 0, false
	g.leading = &leadership{followers: map[string]*progress{}, first: len(g.entries) + 1}
	var first Entry[T]
	if len(g.entries) == 0 {
		members := g.members
		first.Members, first.Cluster = &members, g.c.Cluster
	}
	g.extend(first)
}
