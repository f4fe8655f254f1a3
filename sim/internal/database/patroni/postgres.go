package patroni

import (
	"time"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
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
	silence   int    // ticks since it heard from there
	diverged  string // why it keeps WAL that the leader lacks; "" if it has none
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

// start starts Postgres. If it wakes the loop, it does so at the next full second, when Patroni looks (wait_for_startup).
func (p *Patroni) start(as state, wakes bool) {
	task, began := starting, p.Host.Now()
	if as == asPrimary {
		task = restarting
	}
	started := p.begin(task, func() {
		p.state, p.rows, p.applied = as, map[string]string{}, 0
		if p.replay(p.wal.Len()); as == asStandby && !p.holds() {
			p.connect(p.leader)
		}
		if wakes {
			p.After(time.Second-(p.Host.Now()-began)%time.Second, p.wake)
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
	if p.Bug == bugEarlyPromotion {
		p.wal.Cut(max(1, p.seen.Optime))
		p.applied = 0
	}
	p.wal.Append(p.next(timeline, "", ""))
	p.state, p.syncStandby, p.diverged = asPrimary, "", ""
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
	if (p.syncStandby != "" || p.strict) && p.Bug != bugEarlyCommit {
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

// History returns the writes in its WAL.
func (p *Patroni) History() map[string][]string {
	return workload.History(p.wal.Entries, (*record).effect)
}

// ListLogs implements workload.Lister.
func (p *Patroni) ListLogs(inv *workload.Inventory) {
	workload.List(inv, p.wal.Entries, (*record).effect)
}

func (r *record) effect() workload.Entry { return workload.Entry{Key: r.Key, Value: r.Value} }
