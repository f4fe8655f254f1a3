package sim

import (
	"slices"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/record"
)

// logs records which writes each member has. It asks the members for their histories, which are also what decides whether a write is lost.
// Like the run without it, it changes nothing in the world. Its methods work on nil.
type logs struct {
	rec     *Recording
	all     []*log // as rec.Logs
	numbers map[string]int32
	stale   bool // something has happened since the last look
	next    time.Duration
	asked   int // requests of clients until the last look
}

type log struct {
	user *cluster.Process // the latest
	has  map[string][]string
	size int
}

// open gives a new member the log of its data directory.
func (l *logs) open(c *watched, p *cluster.Process) {
	if l == nil {
		return
	}
	_, volume := p.Claimed()
	life := len(l.rec.Lives) - 1
	at := slices.IndexFunc(l.rec.Logs, func(have record.Log) bool {
		return have.Cluster == c.ClusterName && have.Pod == p.Sandbox.Name() && have.Volume == volume && l.rec.Lives[have.Lives[len(have.Lives)-1]].Ended > 0
	})
	if at < 0 {
		at, l.all = len(l.all), append(l.all, &log{})
		l.rec.Logs = append(l.rec.Logs, record.Log{Cluster: c.ClusterName, Set: l.rec.Lives[life].Set, Pod: p.Sandbox.Name(), Volume: volume})
	}
	l.all[at].user, l.rec.Logs[at].Lives = p, append(l.rec.Logs[at].Lives, life)
	l.hurry()
}

// hurry makes the next look happen at once, since a member has begun or ended.
func (l *logs) hurry() {
	if l != nil {
		l.stale, l.next = true, 0
	}
}

const mostRead = 10_000_000

// look is called after each step. A history takes time in proportion to its length, so the pause between looks grows with the square of that:
// 0.1 s at 1,000 writes. In a long run it is longer, so that all looks together read at most mostRead writes.
// All logs are read at once, so that a pause never looks like lag.
func (l *logs) look(now time.Duration, changed bool) {
	if l == nil {
		return
	}
	if l.stale = l.stale || changed || l.asked != len(l.rec.Requests); !l.stale || now < l.next {
		return
	}
	size := 0
	for _, leaders := range []bool{true, false} {
		for i, one := range l.all {
			if leads := !one.user.Ended && one.user.State().Leads; leads == leaders {
				l.read(now, i, leads)
				size += one.size
			}
		}
	}
	l.stale, l.asked, l.next = false, len(l.rec.Requests), now+time.Duration(size)*max(time.Duration(size)*10, l.rec.Scenario.For/mostRead)
}

// read notes how a log has changed.
func (l *logs) read(now time.Duration, at int, leads bool) {
	one, p := l.all[at], l.all[at].user
	var has map[string][]string
	stored := !p.Ended || one.size > 0 && p.Stored()
	if stored {
		has = p.Program.(workload.Member).History()
	}
	var changes []record.LogChange
	var fresh []string
	size, dropped := 0, false
	for key, was := range one.has {
		for _, value := range beyond(was, has[key]) {
			changes, dropped = append(changes, record.LogChange{At: now, Write: l.numbers[value], Dropped: true}), true
		}
	}
	// A member that agrees on one log has applied nothing when it starts, although all is on its disk.
	s := p.State()
	replays := s.Applied < s.LastIndex || s.LastIndex == 0 && !p.FoundNoFiles
	if dropped && stored && replays && (p.Sandbox.OneLog || s.Kind == scenarios.Raft) {
		return
	}
	for key, values := range has {
		size, fresh = size+len(values), append(fresh, beyond(values, one.has[key])...)
	}
	slices.Sort(fresh)
	for _, value := range fresh {
		if _, known := l.numbers[value]; !known {
			l.numbers[value], l.rec.Written = int32(len(l.rec.Written)), append(l.rec.Written, record.Written{Value: value, At: now, Log: at, Led: leads})
		}
		changes = append(changes, record.LogChange{At: now, Write: l.numbers[value]})
	}
	slices.SortStableFunc(changes, func(a, b record.LogChange) int { return int(a.Write - b.Write) })
	one.has, one.size, l.rec.Logs[at].Changes = has, size, append(l.rec.Logs[at].Changes, changes...)
}

// beyond returns the values that the others lack. Mostly one list continues the other.
func beyond(values, others []string) []string {
	same := 0
	for same < min(len(values), len(others)) && values[same] == others[same] {
		same++
	}
	if same == len(values) || same == len(others) {
		return values[same:]
	}
	known := map[string]bool{}
	for _, value := range others {
		known[value] = true
	}
	return record.Only(values[same:], func(value string) bool { return !known[value] })
}

// mostBallots bounds the record of a database that holds elections for hours.
const mostBallots = 20_000

// AsksVote implements cluster.Observer.
func (c *watched) AsksVote(p *cluster.Process, voter string) {
	if rec := c.world.rec; c.world.logs != nil && len(rec.Ballots) < mostBallots {
		rec.Ballots = append(rec.Ballots, record.Ballot{Cluster: c.ClusterName, From: p.Sandbox.Name(), To: voter, At: c.Now()})
	}
}

// GotVote implements cluster.Observer. An answer belongs to the latest request that has none; a member with many parts has several.
func (c *watched) GotVote(p *cluster.Process, voter string, granted bool) {
	all := c.world.rec.Ballots
	for i := len(all) - 1; i >= 0 && len(all) < mostBallots && c.Now()-all[i].At < 5*time.Second; i-- {
		if b := &all[i]; b.Until == 0 && b.Cluster == c.ClusterName && b.From == p.Sandbox.Name() && b.To == voter {
			b.Until, b.Granted = c.Now(), granted
			return
		}
	}
}
