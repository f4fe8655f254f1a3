package quorum

// take adds the leader's entries to a follower's log, if they continue it.
func (g *Group[T]) take(m Message[T]) {
	leader := g.leader
	if m.index > len(g.entries) && !g.held && !g.resumed && g.c.Behind != nil {
		g.c.Behind(leader, len(g.entries), m.index+len(m.Entries))
	}
	answer := Message[T]{Kind: Appended, round: m.round, idle: len(m.Entries) == 0}
	switch {
	case g.held:
		answer.held, answer.index = true, len(g.entries)
	case m.index > len(g.entries):
		answer.refused, answer.index = true, len(g.entries)
	case g.termAt(m.index) != m.logTerm:
		answer.refused, answer.index = true, g.before(m.index)
	default:
		g.merge(m.index, m.Entries)
		g.resumed, answer.index = false, m.index+len(m.Entries)
		g.commitTo(min(m.commit, answer.index))
		answer.commit = g.hard.Commit
	}
	g.promise(leader, answer)
}

// before returns the last index before the term of an entry.
func (g *Group[T]) before(index int) int {
	for term := g.termAt(index); index > 0 && g.termAt(index) == term; {
		index--
	}
	return index
}

// merge writes the entries from the first that it lacks.
func (g *Group[T]) merge(after int, entries []Entry[T]) {
	for len(entries) > 0 && after < len(g.entries) && g.entries[after].Term == entries[0].Term {
		after, entries = after+1, entries[1:]
	}
	if len(entries) == 0 {
		return
	}
	g.hard.Commit = min(g.hard.Commit, after)
	if g.write(after, entries); g.applied > after {
		if g.applied = 0; g.c.Rewound != nil {
			g.c.Rewound()
		}
	}
}

// Hold makes a follower take no entries until Resume.
func (g *Group[T]) Hold() { g.held = g.role != leader }

// Resume ends Hold. Behind is not called again until the follower has caught up.
func (g *Group[T]) Resume() {
	if !g.held {
		return
	}
	g.held, g.resumed = false, true
	if g.stir(); g.leader != "" {
		g.send(g.leader, Message[T]{Kind: Appended})
	}
}
