package recorder

import (
	"slices"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/record"
)

// Logs records which writes each member stores, in the step in which that changes. It changes nothing in the world.
// A nil *Logs records nothing.
type Logs struct {
	rec     *record.Recording
	numbers map[string]int32 // of the values in rec.Written

	all     []*log // as rec.Logs
	used    map[*cluster.Process]*log
	peers   []*log // of running raft peers: their goroutines report nothing, so they are read after every step
	ended   []*log // of ended members, whose files can still be lost
	touched []*log // to be read after this step
	hurried bool   // a member has begun or ended in this step
}

// NewLogs begins to record the logs of all clusters.
func NewLogs(rec *record.Recording) *Logs { return &Logs{rec: rec, numbers: map[string]int32{}} }

// log follows one data directory.
type log struct {
	index     int
	user      *cluster.Process // the latest
	inventory workload.Inventory
	touched   bool
	closed    bool // it has been read since its user ended
	gone      bool // its files are lost or unreadable
}

// open gives a new member the log of its data directory.
func (l *Logs) open(c *cluster.Cluster, p *cluster.Process) {
	if l == nil {
		return
	}
	_, volume := p.Claimed()
	life, pod := len(l.rec.Lives)-1, p.Sandbox.Name()
	at := slices.IndexFunc(l.rec.Logs, func(have record.Log) bool {
		free := l.rec.Lives[have.Lives[len(have.Lives)-1]].Ended > 0
		return free && have.Cluster == c.ClusterName && have.Pod == pod && have.Volume == volume
	})
	if at < 0 {
		at = len(l.all)
		l.all = append(l.all, &log{index: at})
		set := l.rec.Lives[life].Set
		l.rec.Logs = append(l.rec.Logs, record.Log{Cluster: c.ClusterName, Set: set, Pod: pod, Volume: volume})
	}
	l.rec.Logs[at].Lives = append(l.rec.Logs[at].Lives, life)

	one := l.all[at]
	if l.used == nil {
		l.used = map[*cluster.Process]*log{}
	}
	delete(l.used, one.user)
	l.used[p] = one
	one.user, one.closed, one.gone = p, false, false
	l.queue(one)
	l.hurry()
}

// Touch has the log of a member read after this step.
func (l *Logs) Touch(p *cluster.Process) {
	if l != nil && l.used[p] != nil {
		l.queue(l.used[p])
	}
}

func (l *Logs) queue(one *log) {
	if !one.touched {
		one.touched = true
		l.touched = append(l.touched, one)
	}
}

// hurry has the next look find out which members run.
func (l *Logs) hurry() {
	if l != nil {
		l.hurried = true
	}
}

// Look is called after each step. changed says that an object or a disk has changed, so that files may be gone.
func (l *Logs) Look(now time.Duration, changed bool) {
	if l == nil {
		return
	}
	if l.hurried {
		l.ended = record.Only(l.all, func(one *log) bool { return one.user.Ended })
		l.peers = record.Only(l.all, func(one *log) bool {
			return !one.user.Ended && one.user.Sandbox.Runs.Kind == scenarios.Raft
		})
	}
	if changed || l.hurried {
		for _, one := range l.ended {
			if gone := !one.user.Stored(); !one.closed || gone != one.gone {
				one.closed, one.gone = true, gone
				l.queue(one)
			}
		}
	}
	for _, one := range l.peers {
		l.queue(one)
	}
	for _, one := range l.touched {
		one.touched = false
		l.readWrites(now, one)
		if voter, is := one.user.Program.(workload.Voter); is {
			l.readRaft(now, one, voter)
		}
	}
	l.touched, l.hurried = l.touched[:0], false
}

// readWrites records the writes that a log has gained and dropped.
func (l *Logs) readWrites(now time.Duration, one *log) {
	var member workload.Member
	if !one.gone {
		member = one.user.Program.(workload.Member)
	}
	gained, dropped := one.inventory.Update(member)
	log := &l.rec.Logs[one.index]
	before := len(log.Changes)
	for _, value := range dropped {
		log.Changes = append(log.Changes, record.LogChange{At: now, Write: l.numbers[value], Dropped: true})
	}
	for _, value := range gained {
		if _, known := l.numbers[value]; !known {
			l.numbers[value] = int32(len(l.rec.Written))
			leads := !one.user.Ended && one.user.State().Leads
			l.rec.Written = append(l.rec.Written, record.Written{Value: value, At: now, Log: one.index, Led: leads})
		}
		log.Changes = append(log.Changes, record.LogChange{At: now, Write: l.numbers[value]})
	}
	slices.SortFunc(log.Changes[before:], func(a, b record.LogChange) int { return int(a.Write - b.Write) })
}

// CatchUp reads all logs that may have changed, before the recording is completed.
func (l *Logs) CatchUp(now time.Duration) {
	l.hurry()
	l.Look(now, true)
}
