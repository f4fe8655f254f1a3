package failover

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
)

// gone is a member of a set that no longer runs, and what ended it.
type gone struct {
	*cluster.Process
	cluster.Fault
}

// Left records that a member no longer runs: it was killed, or it has stopped as requested.
func (t *Tracker) Left(p *cluster.Process, by cluster.Fault) {
	of := t.ended[p.Sandbox.Database()]
	if of == nil {
		of = map[string]gone{}
		t.ended[p.Sandbox.Database()] = of
	}
	if name := p.Sandbox.Name(); of[name].Process != p {
		of[name] = gone{p, by}
	}
}

// renewed returns the claim of a member if it has another volume than the member's last process had, or "".
func (t *Tracker) renewed(p *cluster.Process) string {
	before := t.ended[p.Sandbox.Database()][p.Sandbox.Name()].Process
	if before == nil || before == p {
		return ""
	}
	_, was := before.Claimed()
	if claim, is := p.Claimed(); is != was {
		return claim
	}
	return ""
}

// blame returns when and by which event a primary was lost: by the present event or, if the process is still running,
// by the earlier fault that isolated it. A primary that was isolated and then died was the primary until its death.
func (t *Tracker) blame(p *cluster.Process) (at time.Duration, seq int) {
	switch fault, isolated := t.isolated(p); {
	case p.Ended:
	case p.StoppedBy > 0:
		// It hands over because it has to stop, and not because of the votes for the next one.
		return t.cluster.Now(), p.StoppedBy
	case isolated:
		return fault.At, fault.Seq
	case p.LockAwayBy() > 0:
		return t.cluster.Now(), p.LockAwayBy()
	}
	return t.cluster.Now(), t.cluster.Cause
}

// Silence returns the event because of which a member no longer hears from others: the one that cut its links, or that
// ended the last peer that died. Without such an event it returns own.
func (t *Tracker) Silence(p *cluster.Process, own int) int {
	set := p.Sandbox.Database()
	if open := t.of(p.Part(workload.Whole)); open != nil {
		return t.rec.Failovers[open.index].CauseSeq
	}
	fault, parted := cluster.Fault{}, false
	if primary := t.PrimaryOf(set); primary == p {
		fault, parted = t.isolated(p)
	} else if primary != nil {
		fault, parted = t.cluster.PartedBy(p.Sandbox.Place, primary.Sandbox.Place)
	}
	if parted {
		return fault.Seq
	}
	for _, member := range t.ended[set] {
		own = max(own, member.Seq)
	}
	return own
}

// isolated returns the fault that keeps a running primary from leading. An elected leader leads as long as it reaches a
// majority of the voters: if they were lost one after the other, it is the fault that took the majority. Another
// primary keeps its role as long as the control plane hears from it.
func (t *Tracker) isolated(p *cluster.Process) (fault cluster.Fault, is bool) {
	if p.Sandbox.Runs.Is().Family != lang.Quorum {
		return t.cluster.OutOfReachBy(p.Sandbox.Place)
	}
	voters := p.State().Voters
	var lost []cluster.Fault
	for _, name := range voters {
		if fault, is := t.unreachable(p, name); is {
			lost = append(lost, fault)
		}
	}
	spare := (len(voters) - 1) / 2
	if len(lost) <= spare {
		return cluster.Fault{}, false
	}
	slices.SortFunc(lost, func(a, b cluster.Fault) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Seq, b.Seq))
	})
	return lost[spare], lost[spare].Seq > 0
}

// unreachable returns the fault because of which a member does not reach another one: its process has ended, or their
// link is cut.
func (t *Tracker) unreachable(p *cluster.Process, name string) (fault cluster.Fault, is bool) {
	for _, other := range slices.Backward(t.cluster.Members) {
		if other.Sandbox.Database() != p.Sandbox.Database() || other.Sandbox.Name() != name {
			continue
		}
		if last := t.ended[p.Sandbox.Database()][name]; last.Process == other {
			return last.Fault, true
		}
		return t.cluster.PartedBy(p.Sandbox.Place, other.Sandbox.Place)
	}
	return cluster.Fault{}, true // it has never run
}
