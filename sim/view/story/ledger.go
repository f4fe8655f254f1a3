package story

import (
	"cmp"
	"math"
	"path"
	"slices"
	"sort"
	"time"

	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
)

// Never is the instant of what does not happen.
const Never = time.Duration(math.MaxInt64)

// Ledger is the data of one database on its way: its writes, and the logs that have them. Sets whose logs share a write are one database.
type Ledger struct {
	Writes  []Write // in the order in which they reached a member
	Logs    []Log
	Authors []string // the pods that have taken writes as leaders, in the order of their first ones
}

// Write is one write of a client, or one that was in the database before.
type Write struct {
	Landed    time.Duration // on its first member
	Confirmed time.Duration // to its client, or Never
	Lost      time.Duration // Never unless it was confirmed, and is missing at the end
	Key       string        // "" if it is not a client's
	Client    int           // -1 if it is not a client's
	Log       int           // where it landed; -1 if it was gone before any log was seen with it
	Author    int           // the leader that took it, as an index in Authors; 0 without leaders
}

// Log is a record.Log whose changes name the writes of its ledger.
type Log struct {
	record.Log
	Used []record.Life
}

// Ledgers returns the data of all databases in all clusters of a run. It is nil unless the run has logs.
func Ledgers(rec *record.Recording) (all []Ledger) {
	rec = cmp.Or(rec.All, rec)
	if len(rec.Logs) == 0 {
		return nil
	}
	ops, lost := make(map[string]*invariants.Operation, len(rec.Written)), map[string]bool{}
	for i := range rec.History {
		if op := &rec.History[i]; op.Write {
			ops[op.Value] = op
		}
	}
	for _, w := range rec.Lost {
		lost[w.Value] = true
	}
	database, places := databases(rec), make([]int, len(rec.Logs))
	all = make([]Ledger, slices.Max(database)+1)
	for i, l := range rec.Logs {
		own := Log{Log: l}
		for _, life := range l.Lives {
			own.Used = append(own.Used, rec.Lives[life])
		}
		places[i], all[database[i]].Logs = len(all[database[i]].Logs), append(all[database[i]].Logs, own)
	}
	numbers := make([]int32, len(rec.Written))
	sizes := make([]int, len(all))
	for i := range rec.Written {
		sizes[database[rec.Written[i].Log]]++
	}
	for d, size := range sizes {
		all[d].Writes = make([]Write, 0, size)
	}
	for i, first := range rec.Written {
		d, w := database[first.Log], Write{Landed: first.At, Confirmed: first.At, Lost: Never, Client: -1, Log: places[first.Log]}
		if op := ops[first.Value]; op != nil {
			if w.Key, w.Client, w.Confirmed = path.Base(op.Key), op.Client, Never; op.Outcome == invariants.Acknowledged {
				w.Confirmed = op.Return
			}
		}
		if leader := authorOf(rec, first); leader != "" {
			if !slices.Contains(all[d].Authors, leader) {
				all[d].Authors = append(all[d].Authors, leader)
			}
			w.Author = slices.Index(all[d].Authors, leader)
		}
		if lost[first.Value] {
			w.Lost = rec.Virtual
		}
		delete(lost, first.Value)
		numbers[i], all[d].Writes = int32(len(all[d].Writes)), append(all[d].Writes, w)
	}
	for d := range all {
		for i := range all[d].Logs {
			if len(all[d].Writes) == len(rec.Written) { // the only database: its writes keep their numbers
				break
			}
			l := &all[d].Logs[i]
			l.Changes = slices.Clone(l.Changes)
			for c := range l.Changes {
				l.Changes[c].Write = numbers[l.Changes[c].Write]
			}
		}
		if len(rec.Lost) > 0 {
			all[d].dateLosses(rec.Primaries)
		}
	}
	all = slices.DeleteFunc(all, func(l Ledger) bool { return len(l.Writes) == 0 })
	var unseen Ledger
	for _, w := range rec.Lost {
		if lost[w.Value] {
			unseen.Writes = append(unseen.Writes, Write{Landed: w.At, Confirmed: w.At, Lost: w.At, Client: w.Client, Log: -1})
		}
	}
	if unseen.Writes != nil {
		all = append(all, unseen)
	}
	return all
}

// authorOf returns the leader that took a write, or "". A follower's disk can be quicker than its leader's.
func authorOf(rec *record.Recording, w record.Written) string {
	log := &rec.Logs[w.Log]
	if w.Led {
		return record.InCluster(log.Pod, log.Cluster)
	}
	for i := range slices.Backward(rec.Primaries) {
		if p := &rec.Primaries[i]; p.Part == "" && p.From <= w.At && p.Set == log.Set && p.Cluster == log.Cluster {
			return record.InCluster(p.Pod, p.Cluster)
		}
	}
	return ""
}

// databases numbers the databases, and returns that of each log.
func databases(rec *record.Recording) []int {
	of := make([]int, len(rec.Logs))
	for i, l := range rec.Logs {
		of[i] = slices.IndexFunc(rec.Logs, func(other record.Log) bool { return other.Set == l.Set && other.Cluster == l.Cluster })
	}
	for i, l := range rec.Logs {
		for _, c := range l.Changes {
			if a, b := of[i], of[rec.Written[c.Write].Log]; a != b {
				for j := range of {
					if of[j] == max(a, b) {
						of[j] = min(a, b)
					}
				}
			}
		}
	}
	return of
}

// dateLosses finds when each lost write was lost: when its last copy was dropped. If one stays, as on the volume of a dead node, it is when a
// member took over that went on without it.
func (l *Ledger) dateLosses(primaries []record.Primary) {
	keepers, dropped := map[int32][]int{}, map[int32]time.Duration{}
	for i := range l.Logs {
		for _, c := range l.Logs[i].Changes {
			if l.Writes[c.Write].Lost == Never {
				continue
			}
			if keepers[c.Write] = slices.DeleteFunc(keepers[c.Write], func(log int) bool { return log == i }); c.Dropped {
				dropped[c.Write] = max(dropped[c.Write], c.At)
			} else {
				keepers[c.Write] = append(keepers[c.Write], i)
			}
		}
	}
	for n, logs := range keepers {
		w := &l.Writes[n]
		at := dropped[n]
		if len(logs) > 0 {
			for _, log := range logs {
				if last := l.Logs[log].Used[len(l.Logs[log].Used)-1]; last.Ended > 0 {
					at = max(at, last.Until)
				}
			}
			newer := l.Writes[max(int(n)+1, l.landedBy(at)):]
			if next := slices.IndexFunc(newer, func(o Write) bool { return o.Lost == Never && !slices.Contains(logs, o.Log) }); next >= 0 {
				at = max(at, l.Logs[newer[next].Log].tookOver(primaries, newer[next].Landed))
			} else {
				at = w.Lost
			}
		}
		w.Lost = max(at, w.Confirmed)
	}
}

// tookOver returns since when the member of a log has been the primary at an instant, or that instant if it is none.
func (l *Log) tookOver(primaries []record.Primary, at time.Duration) time.Duration {
	for _, p := range slices.Backward(primaries) {
		if p.Cluster == l.Cluster && p.Pod == l.Pod && p.From <= at && at <= p.Until {
			return p.From
		}
	}
	return at
}

// landedBy returns how many writes have landed until an instant.
func (l *Ledger) landedBy(at time.Duration) int {
	return sort.Search(len(l.Writes), func(i int) bool { return l.Writes[i].Landed > at })
}

// LostBy returns how many writes have been lost until an instant.
func (l *Ledger) LostBy(at time.Duration) (n int) {
	for i := range l.Writes {
		if l.Writes[i].Lost <= at {
			n++
		}
	}
	return n
}

// LogOf returns the index of the log that a pod has used last until an instant.
func (l *Ledger) LogOf(cluster, pod string, at time.Duration) (log int, has bool) {
	var latest time.Duration
	for i := range l.Logs {
		for _, life := range l.Logs[i].Used {
			if life.Cluster == cluster && life.Pod == pod && latest <= life.From && life.From <= at {
				log, has, latest = i, true, life.From
			}
		}
	}
	return log, has
}

// Holds returns for each write that has landed until an instant whether a log has it then.
func (l *Ledger) Holds(log int, at time.Duration) []bool {
	has := make([]bool, l.landedBy(at))
	for _, c := range l.Logs[log].Changes {
		if c.At > at {
			break
		}
		has[c.Write] = !c.Dropped
	}
	return has
}
