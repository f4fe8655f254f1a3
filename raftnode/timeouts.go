package raftnode

import (
	"cmp"
	"fmt"
	"time"

	"github.com/hashicorp/raft"
)

// HeartbeatTimeout returns how long a follower waits for word from the leader, as configured for the peer.
func (p *Peer) HeartbeatTimeout() time.Duration { return p.conf.HeartbeatTimeout }

// LastContact returns when the peer last heard from a leader or voted for a candidate, or the zero time if it never did.
func (p *Peer) LastContact() time.Time {
	if r := p.raft.Load(); r != nil {
		return r.LastContact()
	}
	return time.Time{}
}

// SetTimeouts changes how long the peer waits for a leader, as a follower, and for votes, as a candidate, with raft's
// ReloadConfig. Zero restores the configured value. A follower whose heartbeat timeout becomes shorter checks at once whether
// that has passed, and then becomes a candidate. A leader keeps its timeouts, because the interval of its heartbeats depends on
// them. The error is raft's, for timeouts that it does not accept.
func (p *Peer) SetTimeouts(heartbeat, election time.Duration) error {
	next := *p.conf
	next.HeartbeatTimeout = cmp.Or(heartbeat, next.HeartbeatTimeout)
	next.ElectionTimeout = cmp.Or(election, next.ElectionTimeout)
	if err := raft.ValidateConfig(&next); err != nil {
		return fmt.Errorf("peer %s: %w", p.config.ID, err)
	}
	p.retimed = next.HeartbeatTimeout != p.conf.HeartbeatTimeout || next.ElectionTimeout != p.conf.ElectionTimeout
	p.gate.enter(func() {
		r := p.raft.Load()
		if r.State() == raft.Leader {
			return
		}
		reload := r.ReloadableConfig()
		reload.HeartbeatTimeout, reload.ElectionTimeout = next.HeartbeatTimeout, next.ElectionTimeout
		_ = r.ReloadConfig(reload) // it was validated above
	})
	return nil
}

// asked is called when a leader asks the peer to become a candidate now. It restores the configured timeouts, because the peer
// may lead in a moment.
func (p *Peer) asked() {
	if p.retimed || p.config.Hesitant > 0 {
		_ = p.SetTimeouts(0, 0) // they were accepted when it started
	}
}
