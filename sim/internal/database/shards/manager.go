package shards

import (
	"cmp"
	"slices"

	"statefulsim/sim/internal/database/partitions/layout"
)

// manager changes the map until it is as it should be. It keeps nothing of its own, so another can take over at any time.
type manager struct {
	*Member
	reports map[int]progress // by the first key of the shard
	orders  []*order
	content *atlas // the last map in which it found nothing to change
}

func (g *manager) hear(from string, p progress) {
	if !p.sealed {
		if g.atlas.manager() == g.ID {
			g.post(from, seal{p.from, p.move})
		}
		return
	}
	g.reports[p.from], g.content = p, nil
	g.act()
}

// act proposes the next map. If another change comes first, the store refuses this one, and the manager thinks again.
func (g *manager) act() {
	if !g.leased() || g.content == g.atlas && len(g.orders) == 0 {
		return
	}
	p := plan{atlas: g.atlas.next(), manager: g}
	if g.obey(&p); g.atlas.manager() == g.ID {
		p.found()
		for i := range p.Shards {
			p.repair(&p.Shards[i])
			p.advance(&p.Shards[i])
		}
	}
	if g.Bug == bugEntry && len(g.atlas.Shards) > 1 {
		p.Shards = slices.DeleteFunc(p.Shards, func(s shard) bool { return !slices.ContainsFunc(s.copies(), p.alive) })
		p.changed = p.changed || len(p.Shards) < len(g.atlas.Shards)
	}
	if g.content = g.atlas; p.changed {
		g.content = nil
		g.toStore(proposal{p.atlas})
	}
}

// plan is the next map while the manager works on it.
type plan struct {
	*atlas
	manager *manager
	changed bool
}

// found cuts the keys into equal shards when all listed servers have first met.
func (p *plan) found() {
	servers, o := p.manager.servers, p.manager.options
	if len(p.Shards) > 0 || len(servers) == 0 || slices.ContainsFunc(servers, func(pod string) bool { return !p.usable(pod) }) {
		return
	}
	count := min(cmp.Or(o.Parts, len(servers)), o.Shards.Keys)
	for i := range count {
		on := layout.InTurn(servers, i, o.Copies)
		s := shard{From: i*o.Shards.Keys/count + 1, To: (i + 1) * o.Shards.Keys / count, Epoch: 1, Home: on[0], Owner: p.holder(on[0])}
		for _, pod := range on[1:] {
			s.Replicas = append(s.Replicas, p.holder(pod))
		}
		p.Shards, p.changed = append(p.Shards, s), true
	}
}

// repair replaces a dead owner by a replica, and drops dead replicas and targets. A shard without a living copy stays as it is.
func (p *plan) repair(s *shard) {
	if s.Move.ID != 0 && !(p.alive(s.Move.To) && p.usable(s.Move.To.Pod)) {
		s.Move, p.changed = move{}, true
	}
	dead := func(h holder) bool { return !p.alive(h) }
	if !slices.ContainsFunc(s.copies(), dead) {
		return
	}
	living := slices.DeleteFunc(s.copies(), dead)
	if p.manager.Bug == bugTarget && len(living) == 0 && s.Move.ID != 0 {
		living = []holder{s.Move.To}
	}
	if len(living) > 0 {
		p.seat(s, living)
	}
}

// seat gives a shard its copies, of which the first is the owner.
func (p *plan) seat(s *shard, copies []holder) {
	if s.Owner != copies[0] {
		s.Epoch++
	}
	if s.Owner, s.Replicas, p.changed = copies[0], copies[1:], true; s.Move.To == s.Owner {
		s.Move = move{}
	}
}

// advance ends a move whose source has sealed, or begins one.
func (p *plan) advance(s *shard) {
	if !p.alive(s.Owner) {
		return
	}
	if s.Move.ID == 0 {
		p.begin(s)
		return
	}
	source := p.session(s.Owner.Pod)
	if p.manager.reports[s.From] != (progress{s.From, s.Move.ID, s.Epoch, true, source.Birth, source.Turn}) {
		return
	}
	copies := append(s.copies(), s.Move.To)
	if s.Move.Owns {
		copies = append([]holder{s.Move.To}, slices.DeleteFunc(copies, func(h holder) bool { return h == s.Move.To })...)
	}
	s.Move = move{}
	p.seat(s, p.trim(copies))
}

// trim drops the copies that are too many: first those on servers that are drained, then the former owner.
func (p *plan) trim(copies []holder) []holder {
	for len(copies) > p.manager.options.Copies {
		at := 1 + max(0, slices.IndexFunc(copies[1:], func(h holder) bool { return !p.usable(h.Pod) }))
		copies = slices.Delete(copies, at, at+1)
	}
	return copies
}

// begin moves a shard home, or away from a server that is drained, or else adds a replica that it lacks.
func (p *plan) begin(s *shard) {
	usable := slices.DeleteFunc(s.copies(), func(h holder) bool { return !p.usable(h.Pod) })
	to, owns := "", true
	switch {
	case s.Owner.Pod != s.Home && p.usable(s.Home):
		to = s.Home
	case !p.usable(s.Owner.Pod) && len(usable) > 0:
		to = usable[0].Pod
	case len(usable) < p.manager.options.Copies:
		to, owns = p.emptiest(s), len(usable) == 0
	}
	if to == "" {
		return
	}
	target, has := s.on(to)
	if !has {
		target = p.holder(to)
	}
	s.Move, p.changed = move{p.Version, target, owns}, true
}

// emptiest returns the usable server with the fewest copies among those without one of this shard, or "".
func (p *plan) emptiest(of *shard) (best string) {
	least := 0
	for _, candidate := range p.Sessions {
		if _, has := of.on(candidate.Pod); has || !p.usable(candidate.Pod) {
			continue
		}
		count := 0
		for i := range p.Shards {
			if _, has := p.Shards[i].on(candidate.Pod); has || p.Shards[i].Move.To.Pod == candidate.Pod {
				count++
			}
		}
		if best == "" || count < least {
			best, least = candidate.Pod, count
		}
	}
	return best
}
