package patroni

import (
	"statefulsim/sim/trace"
	"statefulsim/sim/workload"
	"statefulsim/sim/workload/member"
)

// record is a record of the WAL. One without a key begins a timeline, and the value of the very first is the system ID.
type record struct {
	Timeline   uint64
	Key, Value string
	Sum        uint64 // of the WAL up to here
}

// state is the state of Postgres.
type state int

const (
	stopped state = iota
	crashed       // as the primary, while Patroni went on
	asStandby
	asPrimary
)

// The tasks that take a while, in Patroni's words. The loop does nothing else meanwhile but renew the lock.
const (
	starting   = "starting"
	restarting = "starting primary after failure"
	stopping   = "stopping"
	cloning    = "creating replica"
	rewinding  = "running pg_rewind"
)

// postgres is the server that Patroni looks after.
type postgres struct {
	wal     *member.Log[record]
	rows    map[string]string
	applied int // how many records readers see
	state   state
	task    string
	tasks   int // how many have begun or were cancelled

	// As the primary.
	commits     []commit
	senders     []*sender
	syncStandby string // synchronous_standby_names; "" is none or, in strict mode, any
	syncSince   int    // the length of the WAL when that was set

	// As a standby.
	upstream  string
	streaming bool
	silence   int  // ticks since it heard from there
	diverged  bool // it has WAL that the leader lacks, and may not discard it
}

// commit is a write that waits for its acknowledgement.
type commit struct {
	length int
	reply  workload.Reply
}

func (g *postgres) up() bool         { return g.state == asStandby || g.state == asPrimary }
func (g *postgres) systemID() string { return g.wal.Entries[0].Value }

func (g *postgres) timeline() uint64 {
	if g.wal.Len() == 0 {
		return 0
	}
	return g.wal.Entries[g.wal.Len()-1].Timeline
}

// next returns a record for the end of the WAL.
func (p *Patroni) next(timeline uint64, key, value string) record {
	if key == "" && value == "" {
		value = p.ID
	}
	return record{timeline, key, value, member.Digest(p.at(p.wal.Len()).Sum+timeline, key, value)}
}

// begin begins a task, and returns a function that ends it with then, unless it was cancelled.
func (p *Patroni) begin(task string, then func()) func() {
	p.tasks++
	p.task = task
	mine := p.tasks
	return func() {
		if mine == p.tasks {
			p.task = ""
			then()
		}
	}
}

// start starts Postgres. wakes says whether the next cycle follows at once.
func (p *Patroni) start(as state, wakes bool) {
	task := starting
	if as == asPrimary {
		task = restarting
	}
	started := p.begin(task, func() {
		p.state, p.rows, p.applied = as, map[string]string{}, 0
		if p.replay(p.wal.Len()); wakes {
			p.wake()
		}
	})
	p.After(p.Host.Latency("processStart", p.Container+"/postgres"), func() { p.wal.Sync(started) })
}

// halt ends Postgres and its task at once.
func (p *Patroni) halt() {
	for _, c := range p.commits {
		c.reply(nil, workload.ErrReset)
	}
	for _, s := range p.senders {
		p.Send(s.name, disconnect{})
	}
	p.connect("")
	p.state, p.task, p.commits, p.senders = stopped, "", nil, nil
	p.tasks++
}

// shutDown is a fast shutdown: clients are cut off at once, and the standbys get all of the WAL.
func (p *Patroni) shutDown(then func()) {
	standbys := p.senders
	p.senders = nil
	p.halt()
	down := p.begin(stopping, then)
	p.wal.Sync(func() {
		for _, s := range standbys {
			p.ship(s)
		}
		p.After(p.Host.Latency("processStop", p.Container), func() {
			for _, s := range standbys {
				p.Send(s.name, disconnect{})
			}
			down()
		})
	})
}

// promote makes a standby the primary of a new timeline.
func (p *Patroni) promote(timeline uint64) {
	p.connect("")
	p.wal.Append(p.next(timeline, "", ""))
	p.state, p.syncStandby, p.diverged = asPrimary, "", false
	p.replay(p.wal.Len())
	p.wal.Sync(p.flushedOwn)
}

func (p *Patroni) write(w workload.Write, reply workload.Reply) {
	p.wal.Append(p.next(p.timeline(), w.Key, w.Value))
	p.commits = append(p.commits, commit{p.wal.Len(), reply})
	p.wal.Sync(p.flushedOwn)
}

// flushedOwn sends on what the primary's disk has, and only that.
func (p *Patroni) flushedOwn() {
	for _, s := range p.senders {
		p.ship(s)
	}
	p.acknowledge()
}

// waitFor sets synchronous_standby_names.
func (p *Patroni) waitFor(standby string) {
	p.syncStandby, p.syncSince = standby, p.wal.Len()
	p.acknowledge()
}

// acknowledge answers the commits that are on enough disks. A commit waits for a synchronous standby without a time limit.
func (p *Patroni) acknowledge() {
	safe := p.wal.Durable()
	if (p.syncStandby != "" || p.strict && p.Bug != bugLaxStrict) && p.Bug != bugEarlyCommit {
		confirmed := 0
		for _, s := range p.senders {
			if p.syncStandby == "" || s.name == p.syncStandby {
				confirmed = max(confirmed, s.flushed)
			}
		}
		safe = min(safe, confirmed)
	}
	for len(p.commits) > 0 && p.commits[0].length <= safe {
		c := p.commits[0]
		p.commits = p.commits[1:]
		p.replay(c.length)
		c.reply(nil, nil)
	}
}

// replay shows readers the WAL up to a length.
func (p *Patroni) replay(length int) {
	for ; p.applied < length; p.applied++ {
		if r := &p.wal.Entries[p.applied]; r.Key != "" {
			p.rows[r.Key] = r.Value
		}
	}
}

// fetch asks the leader for its WAL, and calls got if that is a primary and nothing has happened to Postgres meanwhile.
func (p *Patroni) fetch(path string, got func(theirs []record)) {
	leader, tasks := p.leader, p.tasks
	p.ask([]string{leader}, path, func(answers map[string]answer) {
		if a := answers[leader]; a.Accepted && tasks == p.tasks && leader == p.leader {
			got(a.WAL)
		}
	})
}

// clone copies the leader's data. It fails if the leader does not serve until the end; then a later cycle tries again.
func (p *Patroni) clone() {
	p.fetch(historyPath, func([]record) {
		p.Tell(trace.Normal, trace.VerbFetch, "", "pg_basebackup from "+p.leader)
		p.Host.Disk().Transfer(p.Options.DataSize(), p.Later(p.begin(cloning, func() {
			if p.leader == "" || p.holds() {
				return
			}
			p.fetch(backupPath, func(theirs []record) {
				p.wal.Append(theirs...)
				p.start(asStandby, true)
			})
		})))
	})
}

// checkTimeline deals with WAL that the leader lacks, which keeps a standby from streaming (_handle_rewind_or_reinitialize).
func (p *Patroni) checkTimeline() {
	p.fetch(historyPath, func(theirs []record) {
		common := 0
		for common < min(len(theirs), p.wal.Len()) && theirs[common] == p.wal.Entries[common] {
			common++
		}
		switch {
		case p.state != asStandby || common == p.wal.Len() || p.streaming || common == 0:
		case theirs[len(theirs)-1].Timeline <= p.timeline(): // the answer is old, or that primary was replaced
		case p.rewinds:
			p.rewind(common)
		case p.removesDiverged:
			p.reinitialize()
		default:
			p.diverged = true
		}
	})
}

func (p *Patroni) rewind(keep int) {
	p.halt()
	p.Tell(trace.Headline, trace.VerbRewind, "", "pg_rewind discards "+trace.Entries(p.wal.Len()-keep).String())
	p.wal.Cut(keep)
	p.After(p.Host.Latency("processStop", p.Container), p.begin(rewinding, func() { p.start(asStandby, true) }))
}

// reinitialize removes the data of a member that has a leader to copy from, and reports whether it has one.
func (p *Patroni) reinitialize() bool {
	if p.leader == "" || p.holds() || p.leaving {
		return false
	}
	if p.wal.Len() > 0 {
		p.halt()
		p.Tell(trace.Headline, trace.VerbDrop, "", "it removes its data directory")
		p.wal.Cut(0)
		p.applied, p.diverged = 0, false
		p.wake()
	}
	return true
}

// History returns the writes in its WAL.
func (p *Patroni) History() map[string][]string {
	all := map[string][]string{}
	for _, r := range p.wal.Entries {
		if r.Key != "" {
			all[r.Key] = append(all[r.Key], r.Value)
		}
	}
	return all
}
