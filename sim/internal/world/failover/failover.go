// Package failover knows the primary of each database. When one is lost, it finds the cause, and measures the phases
// until clients can write again.
package failover

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/internal/world/client"
	"statefulsim/sim/internal/world/members"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// The phases of a failover, in order. Each begins when the previous one ends.
var phaseNames = [...]string{"noticed", "elected", "label moved", "endpoints updated", "first successful write"}

const (
	noticed = iota
	elected
	labelMoved
	endpointsUpdated
	firstWrite
)

// Tracker tracks the primaries of all parts of all sets, and measures the phases after each loss.
type Tracker struct {
	cluster *cluster.Cluster
	members *members.Tracker
	clients *client.Pool
	rec     *record.Recording
	dirty   *variable.Set

	primaries map[workload.Part]*cluster.Process // the last primary
	ended     map[store.Key]map[string]gone      // the last members that have ended, by database and pod
	last      map[workload.Part]int              // the place of the last failover in the recording
	open      []*failover
}

// NewTracker returns the tracker of a cluster that has no primaries yet.
func NewTracker(
	c *cluster.Cluster, m *members.Tracker, clients *client.Pool, rec *record.Recording, dirty *variable.Set,
) *Tracker {
	return &Tracker{
		cluster: c, members: m, clients: clients, rec: rec, dirty: dirty,
		primaries: map[workload.Part]*cluster.Process{},
		ended:     map[store.Key]map[string]gone{},
		last:      map[workload.Part]int{},
	}
}

// failover is a failover in progress.
type failover struct {
	part   workload.Part
	index  int // its place in the recording
	phase  int // the present phase
	since  time.Duration
	winner *cluster.Process
}

// Lost begins a failover if the process was the primary.
func (t *Tracker) Lost(p *cluster.Process, part workload.Part, lost trace.Lost) {
	if t.primaries[part] != p {
		return
	}
	lost.Pod = p.Sandbox.Name()
	delete(t.primaries, part)
	t.dirty.Add(variable.Failovers | variable.Sets)
	t.End(part, record.Overtaken)
	at, seq := t.blame(p)
	name := trace.Name(part.Set.Namespace, part.Set.Name)
	t.rec.Failovers = append(t.rec.Failovers, record.Failover{
		Cluster: t.cluster.ClusterName, Set: name, Part: part.Name, At: at, Cause: lost.Why, CauseSeq: seq,
		OldPrimary: p.Sandbox.Name(),
	})
	t.last[part] = len(t.rec.Failovers) - 1
	t.open = append(t.open, &failover{part: part, index: t.last[part], since: at})
	t.cluster.Because(seq, p.Program.(workload.Member).Actor(), func() {
		t.cluster.Tell(trace.Event{
			Verb: trace.VerbLose, Kind: trace.KindPrimary, Name: name, Reason: trace.ReasonPrimaryLost, Data: lost,
			Level: trace.Headline,
		})
	})
}

// Demoted forgets a primary without a failover, because its set follows another one now.
func (t *Tracker) Demoted(p *cluster.Process) {
	if part := p.Part(workload.Whole); t.primaries[part] == p {
		delete(t.primaries, part)
	}
}

// Noticed is called when a process reacts to the loss of a part's primary.
func (t *Tracker) Noticed(part workload.Part, seq int) {
	if open := t.of(part); open != nil && open.phase == noticed {
		t.advance(open, seq)
	}
}

// Serves is called when a process is the primary of a part because of event seq, even if it already was.
func (t *Tracker) Serves(p *cluster.Process, part workload.Part, seq int) {
	name := p.Sandbox.Name()
	if old := t.primaries[part]; old != p {
		if old != nil {
			t.Lost(old, part, trace.Lost{Why: name + " took over", Cause: trace.LossReplaced})
		}
		t.primaries[part] = p
		t.dirty.Add(variable.Sets)
	}
	open := t.of(part)
	if open == nil || open.winner == p {
		return
	}
	for open.phase < elected {
		t.advance(open, seq)
	}
	entry := &t.rec.Failovers[open.index]
	entry.Phases = entry.Phases[:elected]
	open.phase, open.winner = elected, p
	entry.NewPrimary = name
	if claim := t.renewed(p); claim != "" && entry.OldPrimary == name {
		entry.Cause += ", and its claim " + claim + " was deleted"
	}
	open.since = entry.End()
	t.advance(open, seq)
	t.settle(open, seq)
}

// PrimaryOf returns the primary of a set's database, unless that divides its data; or nil.
func (t *Tracker) PrimaryOf(set store.Key) *cluster.Process {
	return t.primaries[t.members.WholeOf(set)]
}

func (t *Tracker) of(part workload.Part) *failover {
	for _, open := range t.open {
		if open.part == part {
			return open
		}
	}
	return nil
}

// advance ends the present phase of the failover.
func (t *Tracker) advance(o *failover, seq int) {
	t.dirty.Add(variable.Failovers)
	entry := &t.rec.Failovers[o.index]
	entry.Phases = append(entry.Phases, record.Phase{
		Name: phaseNames[o.phase], Took: t.cluster.Now() - o.since, Seq: seq,
	})
	o.since = t.cluster.Now()
	o.phase++
}

// Changed is called for every change in the API server, such as moved labels and updated endpoints.
func (t *Tracker) Changed(change store.Change, seq int) {
	switch {
	case len(t.open) == 0:
	case change.Kind == store.StatefulSet:
		t.Deserted(change.Key())
	case change.Kind == store.Pod || change.Kind == store.EndpointSlice:
		t.SettleAll(seq)
	}
}

// SettleAll ends the phases of all failovers that have nothing left to wait for, because of event seq.
func (t *Tracker) SettleAll(seq int) {
	for _, open := range slices.Clone(t.open) {
		t.settle(open, seq)
	}
}

// Deserted ends the failover of a database that shall have no pods, and has none: nobody waits for its next primary.
func (t *Tracker) Deserted(set store.Key) {
	for _, open := range slices.Clone(t.open) {
		if open.part.Set != t.members.WholeOf(set).Set || len(t.members.PeersOf(open.part.Set)) > 0 ||
			t.wantsServers(set) {
			continue
		}
		if obj, is := t.cluster.Store.View().Object(set); !is || obj.GetDeletionTimestamp() != nil {
			t.End(open.part, "the StatefulSet was deleted")
		} else {
			t.End(open.part, "the StatefulSet was scaled to 0")
		}
	}
}

// wantsServers reports whether some set of a database shall have pods that can lead.
func (t *Tracker) wantsServers(set store.Key) bool {
	return slices.ContainsFunc(t.members.JoinedWith(set), func(one store.Key) bool {
		obj, is := store.Get[*appsv1.StatefulSet](t.cluster.Store.View(), one.Namespace, one.Name)
		return is && obj.DeletionTimestamp == nil && identity.Replicas(obj) > 0 &&
			!t.cluster.Scenario.Runs.Of(obj).Watches()
	})
}

// Finish sets how failovers ended that only the end of the run decides: one of a set that was stopped has failed if the
// set was started again, but has no primary. A set that a standby has replaced needs none.
func (t *Tracker) Finish(replaced func(set store.Key) bool) {
	for part, last := range t.last {
		if t.wantsServers(part.Set) && t.primaries[part] == nil && !replaced(part.Set) {
			t.rec.Failovers[last].EndedBy = ""
		}
	}
}

// settle ends the phases whose end is visible in the API server.
func (t *Tracker) settle(o *failover, seq int) {
	if o.phase == labelMoved {
		s := o.winner.Sandbox
		if pod, ok := store.Get[*corev1.Pod](t.cluster.Store.View(), s.Pod.Namespace, s.Pod.Name); ok &&
			t.cluster.Labelling(s.Set).Shows(pod.Labels, workload.PrimaryRole) {
			t.advance(o, seq)
		}
	}
	if o.phase == endpointsUpdated && t.published(o.winner) {
		t.advance(o, seq)
	}
	switch {
	case o.phase < endpointsUpdated || t.isWritten(o.winner):
	case o.phase == firstWrite:
		t.recovered(o, "is reachable as the primary")
	case !t.hasPrimaryService(o.winner):
		t.recovered(o, "leads")
	}
}

// recovered ends a failover.
func (t *Tracker) recovered(o *failover, how string) {
	entry := &t.rec.Failovers[o.index]
	entry.Recovered, entry.Recovery = true, entry.End()-entry.At
	t.cluster.Tell(trace.Event{
		Verb: trace.VerbRecover, Kind: trace.KindPrimary, Name: entry.Set, Reason: trace.ReasonRecovered,
		Detail: o.winner.Sandbox.Name() + " " + how + ", " + trace.Seconds(entry.Recovery) + " after " +
			entry.OldPrimary + " was lost",
		Level: trace.Headline,
	})
	t.close(o)
}

// Acknowledged is called for every acknowledged write.
func (t *Tracker) Acknowledged(pod string, seq int) {
	for _, o := range t.open {
		if o.phase < elected+1 || o.winner.Sandbox.Name() != pod && !t.relays(pod, o.winner) {
			continue
		}
		o.phase = firstWrite // clients that use neither the label nor the endpoints do not have to wait for them
		t.advance(o, seq)
		t.recovered(o, "serves writes again")
		return
	}
}

// End ends the part's open failover, if there is one, before clients could write again.
func (t *Tracker) End(part workload.Part, why string) {
	if open := t.of(part); open != nil {
		t.rec.Failovers[open.index].EndedBy = why
		t.dirty.Add(variable.Failovers)
		t.close(open)
	}
}

func (t *Tracker) close(o *failover) {
	t.open = slices.DeleteFunc(t.open, func(open *failover) bool { return open == o })
}
