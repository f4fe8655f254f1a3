package sentinel

import (
	"slices"

	"statefulsim/sim/trace"
)

// This file has what a Sentinel learns from servers and from other Sentinels, and what it corrects.

func (s *sentinel) answered(m pong) {
	for _, v := range m.channel {
		s.learn(v)
	}
	in := s.instanceAt(m.to)
	if in == nil {
		return
	}
	in.answered, in.last = s.clock, &m
	s.checkDown(in)
	// It reads INFO at each ping while something is going on (sentinelSendPeriodicCommands).
	urgent := in != s.primary && (s.primary.down || s.failover != nil || in.moves || in.isReplica() && !m.online)
	if in.follows == nil || urgent || s.clock-in.read >= infoPeriod {
		s.readInfo(in, &m)
	}
}

// readInfo is sentinelRefreshInstanceInfo. Only the primary's INFO shows which replicas there are.
func (s *sentinel) readInfo(in *instance, m *pong) {
	if in.read, in.forgot = s.clock, false; in.follows == nil || *in.follows != m.follows {
		in.follows, in.changed = &m.follows, s.clock
	}
	switch {
	case in == s.primary:
		for _, at := range m.replicas {
			if s.instanceAt(at) == nil {
				s.replicas = append(s.replicas, s.watch(at))
				s.log(trace.Normal, "+slave "+s.noted(at).String())
				s.save()
			}
		}
	case s.failover != nil && s.failover.chosen == in:
		if !in.isReplica() {
			s.promoted()
		}
	default:
		s.correct(in)
	}
}

// correct points a server at the primary if it has long followed none, or another one.
func (s *sentinel) correct(in *instance) {
	wait, event := s.failoverTimeout, "+fix-slave-config "
	switch {
	case in.isReplica() && in.follows.is(s.primary.address):
		in.moves = false
		return
	case in.moves:
		s.send(in.address, replicaOf{s.primary.address})
		return
	case !in.isReplica() && s.Bug == keepsOldPrimary:
		return
	case !in.isReplica():
		wait, event = roleWait, "+convert-to-slave "
	}
	if s.looksSane() && s.clock-max(in.flipped, in.changed) > wait {
		s.log(trace.Headline, event+in.String())
		s.send(in.address, replicaOf{s.primary.address})
	}
}

// looksSane is sentinelMasterLooksSane.
func (s *sentinel) looksSane() bool {
	p := s.primary
	return !p.down && p.follows != nil && !p.isReplica() && s.clock-p.read < 2*infoPeriod
}

// learn is sentinelProcessHelloMessage, and returns the sender. A Sentinel with a new ID at a new address is one more, for ever.
func (s *sentinel) learn(v *view) *peer {
	if v.id == s.id || s.isAt(v.at) {
		return &peer{}
	}
	at := slices.IndexFunc(s.peers, func(p *peer) bool { return p.ID == v.id && p.At == v.at })
	if at < 0 {
		s.peers = slices.DeleteFunc(s.peers, func(p *peer) bool { return p.ID == v.id || p.At.is(v.at) })
		at, s.peers = len(s.peers), append(s.peers, &peer{ID: v.id, At: v.at, answered: s.clock})
		s.log(trace.Normal, "+sentinel "+v.at.String())
		s.save()
	}
	if v.epoch > s.epoch {
		s.epoch = v.epoch
		s.save()
	}
	if v.since > s.since && s.Bug != ignoresEpoch {
		s.switchTo(v.primary, v.since)
	}
	return s.peers[at]
}

// switchTo takes the primary of a later epoch. The old one counts as a replica from now on (sentinelResetMasterAndChangeAddress).
func (s *sentinel) switchTo(primary address, epoch uint64) {
	if s.since = epoch; !s.primary.is(primary) {
		s.log(trace.Headline, "+switch-master from "+s.primary.String()+" to "+primary.String())
		old := append(s.replicas, s.primary)
		s.primary, s.replicas, s.failover, s.notBefore = s.watch(primary), nil, nil, 0
		for _, in := range old {
			if !in.is(primary) {
				s.replicas = append(s.replicas, s.watch(in.address))
			}
		}
		for _, p := range s.peers {
			p.agrees = 0
		}
	}
	s.save()
	s.publish()
}
