package quorum

import "slices"

// leadership is what only a leader knows.
type leadership struct {
	followers map[string]*progress
	first     int // the index of its first entry
	stable    int // how much of its own log is safe
	round     int // the number of its last message
	checked   int // the round at which it last counted its followers
	woken     int // the round of the last Wake
	heir      string
}

// progress is how far a follower is.
type progress struct {
	sent, match, commit int
	round               int // the latest that it has answered
	resent              int // refusals of rounds before this one are dealt with
	held                bool
}

// Match returns how much of the leader's log a member has on its disk. Only the leader knows; a new one begins with 0.
func (g *Group[T]) Match(name string) int {
	switch {
	case g.role != leader:
		return 0
	case name == g.c.ID:
		return g.leading.stable
	}
	return g.progress(name).match
}

// Held reports whether a member is between Hold and Resume. Only the leader knows that of others.
func (g *Group[T]) Held(name string) bool {
	if name == g.c.ID {
		return g.held
	}
	return g.role == leader && g.progress(name).held
}

func (g *Group[T]) progress(name string) *progress {
	p := g.leading.followers[name]
	if p == nil {
		p = &progress{sent: g.leading.first - 1}
		g.leading.followers[name] = p
	}
	return p
}

// answered reports whether a majority has answered a message after a round.
func (g *Group[T]) answered(round int) bool {
	return g.members.Majority(func(name string) bool { return name == g.c.ID || g.progress(name).round > round })
}

// lead is the leader's tick. It steps down if no majority has answered for an election timeout (thesis, 6.2).
func (g *Group[T]) lead() {
	l := g.leading
	if g.elapsed >= g.c.ElectionTicks {
		if !g.answered(l.checked) {
			g.become(follower, g.hard.Term)
			return
		}
		g.elapsed, l.heir, l.checked = 0, "", l.round
	}
	if g.quiet = g.idle(); g.quiet {
		l.checked = l.round
	}
	if !g.quiet || !g.c.Hushed {
		g.broadcast()
	}
}

// idle reports whether the group has nothing left to do.
func (g *Group[T]) idle() bool {
	if g.c.Alive == nil || g.hard.Commit < len(g.entries) || len(g.waiting) > 0 || g.leading.heir != "" || !g.members.Majority(g.alive) {
		return false
	}
	return !slices.ContainsFunc(g.peers, func(name string) bool {
		p := g.progress(name)
		return g.alive(name) && (p.round <= g.leading.woken || !p.held && (p.match < len(g.entries) || p.commit < g.hard.Commit && !g.c.Hushed))
	})
}

// extend adds an entry. The leader writes it to its disk while the followers do (thesis, 10.2.1).
func (g *Group[T]) extend(e Entry[T]) {
	l := g.leading
	e.Term = g.hard.Term
	g.write(len(g.entries), []Entry[T]{e})
	g.stir()
	g.broadcast()
	last := len(g.entries)
	g.whenSafe(func() {
		if g.leading == l {
			l.stable = max(l.stable, last)
			g.commit()
		}
	})
}

func (g *Group[T]) broadcast() {
	for _, name := range g.peers {
		if g.alive(name) {
			g.replicate(name)
		}
	}
}

// replicate sends a follower what it has not been sent, which may be nothing.
func (g *Group[T]) replicate(to string) {
	p := g.progress(to)
	g.leading.round++
	m := Message[T]{Kind: Append, index: p.sent, logTerm: g.termAt(p.sent), commit: g.hard.Commit, round: g.leading.round, quiet: g.quiet}
	if !p.held {
		m.Entries, p.sent = slices.Clip(g.entries[p.sent:]), len(g.entries)
	}
	g.send(to, m)
}

func (g *Group[T]) acknowledged(from string, m Message[T]) {
	p := g.progress(from)
	if m.round == 0 { // Resume
		g.Wake()
		g.replicate(from)
		return
	}
	if m.round <= p.round {
		return
	}
	match, held := p.match, p.held
	switch p.round, p.held = m.round, m.held; {
	case m.held:
		p.match = min(p.match, m.index)
	case !m.refused:
		if p.match, p.commit = max(p.match, m.index), m.commit; p.sent < len(g.entries) {
			g.stir()
			g.replicate(from)
		}
	case m.round >= p.resent:
		p.match, p.sent, p.resent = min(p.match, m.index), min(m.index, len(g.entries)), g.leading.round+1 // it may have lost its disk
		g.stir()
		g.replicate(from)
	}
	g.urge(from)
	changed := p.match != match || p.held != held
	if g.commit(); changed && g.role == leader && g.c.Matched != nil {
		g.c.Matched(from)
	}
}

// commit advances to the last entry of this term that a majority has on disk.
func (g *Group[T]) commit() {
	matches := make([]int, 0, 8)
	for _, name := range g.members.Voters {
		matches = append(matches, g.Match(name))
	}
	slices.Sort(matches)
	needs := len(matches)/2 + 1
	if g.c.Bug == CommitsWithMinority {
		needs = max(1, needs-1)
	}
	index := matches[len(matches)-needs]
	if index < g.leading.first || index <= g.hard.Commit {
		return
	}
	if g.commitTo(index); !g.c.LateCommit {
		g.broadcast()
	}
	if !g.members.Votes(g.c.ID) && g.membersAt <= index {
		g.become(follower, g.hard.Term)
	}
}

// Transfer hands the lead to a voter as soon as that has the whole log. The leader takes no proposals meanwhile, and gives up after an
// election timeout (thesis, 3.10). It reports whether the transfer has begun.
func (g *Group[T]) Transfer(to string) bool {
	if g.role != leader || to == g.c.ID || !g.members.Votes(to) || g.leading.heir != "" {
		return false
	}
	g.stir()
	g.leading.heir, g.elapsed = to, 0
	g.urge(to)
	return true
}

// Heir returns the member to which the leader is handing the lead, or "".
func (g *Group[T]) Heir() string {
	if g.role != leader {
		return ""
	}
	return g.leading.heir
}

func (g *Group[T]) urge(name string) {
	if name == g.leading.heir && g.progress(name).match == len(g.entries) {
		g.send(name, Message[T]{Kind: TimeoutNow})
	}
}
