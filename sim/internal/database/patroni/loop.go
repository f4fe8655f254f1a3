package patroni

import (
	"slices"
	"strconv"
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/trace"
)

// grace is how much longer than loop_wait a follower sleeps, so that the leader's renewal wakes it (patroni/dcs/kubernetes.py, watch).
const grace = 500 * time.Millisecond

// wake runs the next cycle as soon as the present one has ended.
func (p *Patroni) wake() {
	p.due = 0
	p.rest()
}

// rest waits for the next cycle, if the present one has ended.
func (p *Patroni) rest() {
	if p.open > 0 || p.leaving {
		return
	}
	if p.timer != nil {
		p.timer.Cancel()
	}
	now, next := p.Host.Now(), p.due
	if p.announced > p.seen.Version {
		p.due = 0
	}
	if p.leader != "" && !p.holds() {
		next += grace
		if expires := p.seen.Renewed + p.ttl; p.outside && expires > now {
			next = min(next, expires) // the store tells those who watch
		}
	}
	if p.due <= now {
		p.due, next = now, now
	}
	p.timer = p.After(next-now, p.cycle)
}

// cycle is one run of the HA loop (_run_cycle).
func (p *Patroni) cycle() {
	if p.open > 0 || p.leaving {
		return
	}
	now := p.Host.Now()
	if p.due > now || p.due+grace < now {
		p.due = now
	}
	p.due, p.announced = p.due+p.loopWait, 0
	p.call(p.touch(), func(answered bool) {
		if answered {
			p.decide()
		} else {
			p.offline()
		}
	})
}

// decide does the one thing that the keys and the state of Postgres call for.
func (p *Patroni) decide() {
	switch {
	case p.task == restarting && !p.holds():
		p.halt()
		p.wake()
	case p.task != "":
	case p.wal.Len() == 0:
		p.bootstrap()
	case p.seen.Initialize != "" && p.seen.Initialize != p.systemID():
		p.Quit(p.foreign())
	case p.state == stopped || p.state == crashed:
		p.recover()
	case p.leader == "":
		p.race()
	case p.holds():
		p.lead()
	default:
		p.follow()
	}
}

// bootstrap gets data for a member that has none. Only a cluster without the key initialize begins an empty database (bootstrap).
func (p *Patroni) bootstrap() {
	switch {
	case p.holds():
		p.release(func() {})
	case p.leader != "":
		p.clone()
	case p.seen.Initialize == "":
		p.acquire(func() {
			p.Tell(trace.Headline, trace.VerbBootstrap, "", "initdb")
			id := strconv.FormatUint(member.Digest(0, p.ID, p.Host.Now().String()), 10)
			p.wal.Append(p.next(0, "", id))
			p.wal.Sync(p.begin(starting, func() { p.start(asStandby, true) }))
		})
	}
}

// recover starts a Postgres that does not run. A primary that has crashed keeps the lock and starts in place (recover).
func (p *Patroni) recover() {
	if p.holds() && p.state == crashed {
		p.start(asPrimary, true)
		return
	}
	// "Starting as readonly because i had the session lock": real servers were promoted only in the next regular cycle (docs/recorded.md).
	p.start(asStandby, !p.holds())
}

// lead is the cycle of the member that has the lock (process_healthy_cluster, enforce_primary_role).
func (p *Patroni) lead() {
	p.barred = nil
	switch {
	case p.state != asPrimary:
		p.claim()
	case p.seen.Failover != nil:
		p.handOver()
	case p.seen.Initialize == "": // somebody has deleted the keys
		id, timeline := p.systemID(), p.timeline()
		p.swap(func(c *cluster) { c.Initialize, c.Timeline = id, timeline }, func(bool) {})
	case p.synchronous:
		p.synchronize()
	}
}

// claim promotes Postgres, once the store says that no other member counts as synchronous (process_sync_replication_prepromote).
func (p *Patroni) claim() {
	id, timeline := p.systemID(), p.timeline()+1
	forced := p.synchronous && p.seen.SyncLeader != "" && !p.seen.inSync(p.ID)
	p.swap(func(c *cluster) {
		if c.Initialize, c.Timeline = id, timeline; p.synchronous {
			c.SyncLeader, c.SyncStandby = p.ID, ""
		}
	}, func(answered bool) {
		c := p.seen
		if !answered || !p.holds() || p.state != asStandby || c.Initialize != id || c.Timeline != timeline || p.synchronous && (c.SyncLeader != p.ID || c.SyncStandby != "") {
			return
		}
		if forced {
			p.Host.Replaced() // a person has given up the promise
		}
		p.vouched = ""
		p.promote(timeline)
	})
}

// follow makes Postgres a standby of the leader, or of nobody while the lock is free (follow).
func (p *Patroni) follow() {
	if p.leader != "" {
		p.barred = nil
	}
	switch {
	case p.state == asPrimary:
		p.Tell(trace.Headline, trace.VerbStop, "", "demoting self because I do not have the lock and I was a leader")
		p.halt()
		p.start(asStandby, true)
	case p.state == asStandby:
		if p.connect(p.leader); p.leader != "" && !p.streaming {
			p.checkTimeline()
		}
	}
}

// offline is a cycle without the store. The primary cannot know whether it still has the lock, so it steps down, unless every member
// confirms in failsafe mode that it has no other leader (_handle_dcs_error, check_failsafe_topology).
func (p *Patroni) offline() {
	p.unreachable = true
	p.Blame(p.outage)
	all := p.seen.Failsafe
	switch {
	case p.state != asPrimary && p.task != restarting:
	case p.failsafe && slices.Contains(all, p.ID):
		p.ask(all, failsafePath, func(answers map[string]answer) {
			if slices.ContainsFunc(all, func(name string) bool { return name != p.ID && !answers[name].Accepted }) {
				p.stepDown()
			}
		})
	default:
		p.stepDown()
	}
}

func (p *Patroni) stepDown() {
	p.Blame(p.outage)
	p.Tell(trace.Headline, trace.VerbStop, "", "demoted self because DCS is not accessible and I was a leader")
	p.leader = ""
	p.shutDown(func() { p.start(asStandby, true) })
}

// synchronize keeps one standby synchronous. The store may name a standby only while commits wait for it: so a standby leaves the store
// before it leaves synchronous_standby_names, and enters the store last (_process_multisync_replication).
func (p *Patroni) synchronize() {
	pick := p.pick()
	publish := func(standby string, then func()) {
		p.swap(func(c *cluster) { c.SyncLeader, c.SyncStandby = p.ID, standby }, func(answered bool) {
			if answered && p.holds() && p.state == asPrimary && p.seen.SyncLeader == p.ID && p.seen.SyncStandby == standby {
				then()
			}
		})
	}
	switch named := p.seen.SyncStandby; {
	case p.seen.SyncLeader != p.ID || named != "" && named != pick:
		publish("", p.synchronize)
	case pick != p.syncStandby:
		if p.waitFor(pick); pick != "" {
			p.After(2*time.Second, p.wake) // Patroni gives the standby this long to confirm
		}
	case pick != named && p.sender(pick).flushed >= p.syncSince:
		publish(pick, func() { p.Tell(trace.Normal, trace.VerbCatchUp, "", pick+" is the synchronous standby") })
	}
}

// pick returns the synchronous standby if that still streams and is a member, or else the one that is furthest, or "".
func (p *Patroni) pick() (name string) {
	furthest := -1
	for _, s := range p.senders {
		switch _, known := p.seen.Members[s.name]; {
		case !known:
		case s.name == p.syncStandby:
			return s.name
		case s.flushed > furthest:
			name, furthest = s.name, s.flushed
		}
	}
	return name
}
