package sentinel

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"statefulsim/sim/trace"
)

// The limits of sentinel.c.
const (
	electionTimeout = 10 * time.Second
	verdictLasts    = 5 * time.Second
	timerPeriod     = 100 * time.Millisecond // Sentinels act at random instants within it, so that they seldom split the vote
	mostDesync      = time.Second
)

// failover is a Sentinel's attempt to replace the primary.
type failover struct {
	epoch  uint64
	since  time.Duration // when the election, or the promotion, began
	chosen *instance     // nil during the election
}

func (s *sentinel) tickFailover() {
	switch f := s.failover; {
	case f == nil:
		s.tryFailover()
	case f.chosen == nil && s.clock-f.since > min(electionTimeout, s.failoverTimeout):
		s.abort("not-elected")
	case s.clock-f.since > s.failoverTimeout:
		s.abort("slave-timeout")
	case f.chosen != nil:
		s.send(f.chosen.address, replicaOf{})
	}
	s.askPeers()
}

// askPeers asks whether the others miss the primary too, and during an election for their votes.
func (s *sentinel) askPeers() {
	if !s.primary.down {
		return
	}
	question := isMasterDown{primary: s.primary.address, epoch: s.epoch}
	if s.failover != nil {
		question.candidate = s.id
	}
	for _, p := range s.peers {
		s.send(p.At, question)
	}
}

// judge answers SENTINEL IS-MASTER-DOWN-BY-ADDR. Its vote does not depend on its own opinion.
func (s *sentinel) judge(m isMasterDown) verdict {
	v := verdict{id: s.id, primary: m.primary}
	if !s.primary.is(m.primary) {
		return v
	}
	if v.down = s.primary.down; m.candidate != "" {
		s.voteFor(m.candidate, m.epoch)
		v.vote, v.asker = s.vote, m.candidate
	}
	return v
}

// voteFor is sentinelVoteLeader: one vote in each epoch. Whoever has voted begins no failover for twice the timeout.
func (s *sentinel) voteFor(candidate string, epoch uint64) {
	if s.vote.Epoch >= epoch || s.epoch > epoch {
		return
	}
	s.epoch, s.vote = epoch, vote{candidate, epoch}
	s.notBefore = s.Host.Now() + 2*s.failoverTimeout + time.Duration(s.Draw("desync", int(mostDesync)))
	s.save()
}

func (s *sentinel) count(m verdict) {
	at := slices.IndexFunc(s.peers, func(p *peer) bool { return p.ID == m.id })
	if at < 0 || !s.primary.is(m.primary) {
		return
	}
	p := s.peers[at]
	if p.answered, p.agrees = s.clock, 0; m.down {
		p.agrees = s.clock + verdictLasts
	}
	if m.vote.For != "" {
		p.vote = m.vote
	}
	s.tryFailover()
	s.checkElected()
}

// agreeing returns how many Sentinels take the primary for down, if this one does. With the quorum it is objectively down.
func (s *sentinel) agreeing() int {
	if !s.primary.down {
		return 0
	}
	return 1 + s.peersThat(func(p *peer) bool { return p.agrees > s.clock })
}

func (s *sentinel) peersThat(are func(*peer) bool) (n int) {
	for _, p := range s.peers {
		if are(p) {
			n++
		}
	}
	return n
}

// needs returns the votes that elect: a majority of all Sentinels that it knows, and at least the quorum (sentinelGetLeader).
func (s *sentinel) needs() int { return max((len(s.peers)+1)/2+1, s.quorum) }

// tryFailover is sentinelStartFailoverIfNeeded.
func (s *sentinel) tryFailover() {
	due := func() bool {
		return s.primary != nil && s.failover == nil && s.agreeing() >= s.quorum && s.Host.Now() >= s.notBefore
	}
	if !due() {
		return
	}
	s.After(1+time.Duration(s.Draw("timer", int(timerPeriod))), func() {
		if due() {
			s.log(trace.Headline, "+odown master "+s.primary.String()+" #quorum "+strconv.Itoa(s.agreeing())+"/"+strconv.Itoa(s.quorum))
			s.beginFailover()
			s.askPeers()
			s.checkElected()
		}
	})
}

func (s *sentinel) beginFailover() {
	s.voteFor(s.id, s.epoch+1)
	s.failover = &failover{epoch: s.epoch, since: s.clock}
	s.log(trace.Normal, "+try-failover in epoch "+trace.Number(s.epoch))
}

func (s *sentinel) checkElected() {
	f := s.failover
	if f == nil || f.chosen != nil || f.epoch != s.epoch {
		return
	}
	if votes := 1 + s.peersThat(func(p *peer) bool { return p.vote == vote{s.id, f.epoch} }); votes >= s.needs() {
		s.log(trace.Normal, "+elected-leader by "+strconv.Itoa(votes)+" of "+strconv.Itoa(len(s.peers)+1)+" Sentinels")
		s.promote()
	}
}

func (s *sentinel) promote() {
	f := s.failover
	if f.chosen, f.since = s.bestReplica(), s.clock; f.chosen == nil {
		s.abort("no-good-slave")
		return
	}
	s.Tell(trace.Headline, trace.VerbPromote, trace.ReasonPromoted, "+selected-slave "+f.chosen.String())
	s.send(f.chosen.address, replicaOf{})
	s.send(f.chosen.address, ping{to: f.chosen.address, view: s.view})
}

// bestReplica is sentinelSelectSlave, and returns nil if none will do. One that has missed a ping counts as disconnected.
func (s *sentinel) bestReplica() (best *instance) {
	mostUnlinked := 10 * s.downAfter
	if s.primary.down {
		mostUnlinked += s.clock - s.primary.flipped
	}
	for _, r := range s.replicas {
		if r.down || r.last == nil || s.clock-r.answered > 2*s.period() || r.last.priority == 0 || r.last.unlinked > mostUnlinked {
			continue
		}
		if best == nil || cmp.Or(cmp.Compare(r.last.priority, best.last.priority), cmp.Compare(best.last.offset, r.last.offset), cmp.Compare(r.Pod, best.Pod)) < 0 {
			best = r
		}
	}
	return best
}

// promoted ends the failover once the chosen replica calls itself a primary. The old primary is left to correct, like any stray one.
func (s *sentinel) promoted() {
	others := slices.DeleteFunc(slices.Clone(s.replicas), func(r *instance) bool { return r.down || r == s.failover.chosen })
	s.switchTo(s.failover.chosen.address, s.failover.epoch)
	for _, r := range others {
		s.instanceAt(r.address).moves = true
		s.send(r.address, replicaOf{s.primary.address})
	}
}

func (s *sentinel) abort(why string) {
	s.failover = nil
	s.log(trace.Headline, "-failover-abort-"+why)
}
