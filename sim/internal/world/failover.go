package world

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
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

// failovers tracks the primaries of all parts of all sets, and measures the phases after each loss.
type failovers struct {
	primaries map[workload.Part]*cluster.Process // the last primary
	members   map[store.Key]map[string]gone      // the last members that have ended, by database and pod
	last      map[workload.Part]int              // the place of the last failover in the recording
	open      []*failover
}

// failover is a failover in progress.
type failover struct {
	part   workload.Part
	record int // its place in the recording
	phase  int // the present phase
	since  time.Duration
	winner *cluster.Process
}

// lost begins a failover if the process was the primary.
func (f *failovers) lost(c *watched, p *cluster.Process, part workload.Part, lost trace.Lost) {
	if f.primaries[part] != p {
		return
	}
	lost.Pod = p.Sandbox.Name()
	delete(f.primaries, part)
	c.touch(failures | sets)
	f.end(c, part, Overtaken)
	at, seq := f.blame(c, p)
	name := DisplayName(part.Set.Namespace, part.Set.Name)
	c.world.rec.Failovers = append(c.world.rec.Failovers, Failover{Cluster: c.ClusterName, Set: name, Part: part.Name, At: at, Cause: lost.Why, CauseSeq: seq, OldPrimary: p.Sandbox.Name()})
	f.last[part] = len(c.world.rec.Failovers) - 1
	f.open = append(f.open, &failover{part: part, record: f.last[part], since: at})
	c.Because(seq, p.Program.(workload.Member).Actor(), func() {
		c.Tell(Event{Verb: trace.VerbLose, Kind: trace.KindPrimary, Name: name, Reason: trace.ReasonPrimaryLost, Data: lost, Level: Headline})
	})
}

// noticed is called when a process reacts to the loss of a part's primary.
func (f *failovers) noticed(c *watched, part workload.Part, seq int) {
	if open := f.of(part); open != nil && open.phase == noticed {
		open.advance(c, seq)
	}
}

// serves is called when a process is the primary of a part because of event seq, even if it already was.
func (f *failovers) serves(c *watched, p *cluster.Process, part workload.Part, seq int) {
	name := p.Sandbox.Name()
	if old := f.primaries[part]; old != p {
		if old != nil {
			f.lost(c, old, part, trace.Lost{Why: name + " took over", Cause: trace.LossReplaced})
		}
		f.primaries[part] = p
		c.touch(sets)
	}
	open := f.of(part)
	if open == nil || open.winner == p {
		return
	}
	for open.phase < elected {
		open.advance(c, seq)
	}
	record := &c.world.rec.Failovers[open.record]
	record.Phases = record.Phases[:elected]
	open.phase, open.winner = elected, p
	record.NewPrimary = name
	if claim := f.renewed(p); claim != "" && record.OldPrimary == name {
		record.Cause += ", and its claim " + claim + " was deleted"
	}
	open.since = record.End()
	open.advance(c, seq)
	f.settle(c, open, seq)
}

// primaryOf returns the primary of a set's database, unless that divides its data; or nil.
func (c *watched) primaryOf(set store.Key) *cluster.Process {
	return c.failovers.primaries[c.wholeOf(set)]
}

func (f *failovers) of(part workload.Part) *failover {
	for _, open := range f.open {
		if open.part == part {
			return open
		}
	}
	return nil
}

// advance ends the present phase of the failover.
func (o *failover) advance(c *watched, seq int) {
	c.touch(failures)
	record := &c.world.rec.Failovers[o.record]
	record.Phases = append(record.Phases, Phase{Name: phaseNames[o.phase], Took: c.Now() - o.since, Seq: seq})
	o.since = c.Now()
	o.phase++
}

// changed is called for every change in the API server, such as moved labels and updated endpoints.
func (f *failovers) changed(c *watched, change store.Change, seq int) {
	switch {
	case len(f.open) == 0:
	case change.Kind == store.StatefulSet:
		f.deserted(c, change.Key())
	case change.Kind == store.Pod || change.Kind == store.EndpointSlice:
		f.settleAll(c, seq)
	}
}

func (f *failovers) settleAll(c *watched, seq int) {
	for _, open := range slices.Clone(f.open) {
		f.settle(c, open, seq)
	}
}

// deserted ends the failover of a database that shall have no pods, and has none: nobody waits for its next primary.
func (f *failovers) deserted(c *watched, set store.Key) {
	for _, open := range slices.Clone(f.open) {
		if open.part.Set != c.wholeOf(set).Set || len(c.peersOf(open.part.Set)) > 0 || c.wantsServers(set) {
			continue
		}
		if obj, is := c.Store.View().Object(set); !is || obj.GetDeletionTimestamp() != nil {
			f.end(c, open.part, "the StatefulSet was deleted")
		} else {
			f.end(c, open.part, "the StatefulSet was scaled to 0")
		}
	}
}

// wantsServers reports whether some set of a database shall have pods that can lead.
func (c *watched) wantsServers(set store.Key) bool {
	return slices.ContainsFunc(c.joinedWith(set), func(one store.Key) bool {
		obj, is := store.Get[*appsv1.StatefulSet](c.Store.View(), one.Namespace, one.Name)
		return is && obj.DeletionTimestamp == nil && identity.Replicas(obj) > 0 && !c.Scenario.Runs.Of(obj).Watches()
	})
}

// closeFailovers sets how failovers ended that only the end of the run decides: one of a set that was stopped has failed if the set was started again, but
// has no primary.
func (c *watched) closeFailovers() {
	for part, last := range c.failovers.last {
		if c.wantsServers(part.Set) && c.failovers.primaries[part] == nil && !c.sideOf(part.Set).replaced() {
			c.world.rec.Failovers[last].EndedBy = ""
		}
	}
}

// settle ends the phases whose end is visible in the API server.
func (f *failovers) settle(c *watched, o *failover, seq int) {
	if o.phase == labelMoved {
		s := o.winner.Sandbox
		if pod, ok := store.Get[*corev1.Pod](c.Store.View(), s.Pod.Namespace, s.Pod.Name); ok && c.Labelling(s.Set).Shows(pod.Labels, workload.PrimaryRole) {
			o.advance(c, seq)
		}
	}
	if o.phase == endpointsUpdated && c.published(o.winner) {
		o.advance(c, seq)
	}
	switch {
	case o.phase < endpointsUpdated || c.isWritten(o.winner):
	case o.phase == firstWrite:
		f.recovered(c, o, "is reachable as the primary")
	case !c.hasPrimaryService(o.winner):
		f.recovered(c, o, "leads")
	}
}

// recovered ends a failover.
func (f *failovers) recovered(c *watched, o *failover, how string) {
	record := &c.world.rec.Failovers[o.record]
	record.Recovered, record.Recovery = true, record.End()-record.At
	c.Tell(Event{Verb: trace.VerbRecover, Kind: trace.KindPrimary, Name: record.Set, Reason: trace.ReasonRecovered,
		Detail: o.winner.Sandbox.Name() + " " + how + ", " + trace.Seconds(record.Recovery) + " after " + record.OldPrimary + " was lost", Level: Headline})
	f.close(o)
}

// isWritten reports whether a client writes to the process's database at present, which shows when writes succeed again.
func (c *watched) isWritten(p *cluster.Process) bool {
	return slices.ContainsFunc(c.clients, func(client *client) bool {
		service, there := store.Get[*corev1.Service](c.Store.View(), client.spec.Namespace, client.spec.Service)
		leadsThere := func(other *cluster.Process) bool {
			return other.Sandbox.Database() == p.Sandbox.Database() && isFor(service, other)
		}
		return client.spec.Writes && client.active() && there && (isFor(service, p) || slices.ContainsFunc(c.members.live, leadsThere))
	})
}

// hasPrimaryService reports whether a Service selects the primary of the process's set.
func (c *watched) hasPrimaryService(p *cluster.Process) bool {
	for service := range store.In[*corev1.Service](c.Store.View(), p.Sandbox.Set.Namespace) {
		if c.Labelling(p.Sandbox.Set).WantsPrimary(service.Spec.Selector) && isFor(service, p) {
			return true
		}
	}
	return false
}

// isFor reports whether a Service selects the pods of the process's set, in whatever role.
func isFor(service *corev1.Service, p *cluster.Process) bool {
	for key, value := range service.Spec.Selector {
		if !p.Sandbox.Machine.Cluster.Labelling(p.Sandbox.Set).Has(key) && p.Sandbox.Pod.Labels[key] != value {
			return false
		}
	}
	return service.Namespace == p.Sandbox.Set.Namespace && len(service.Spec.Selector) > 0
}

// published reports whether every Service that selects the set's primary sends its traffic to the process's pod.
func (c *watched) published(p *cluster.Process) bool {
	view := c.Store.View()
	for service := range store.In[*corev1.Service](view, p.Sandbox.Set.Namespace) {
		if !c.Labelling(p.Sandbox.Set).WantsPrimary(service.Spec.Selector) {
			continue
		}
		for slice := range store.ControlledBy[*discoveryv1.EndpointSlice](view, service.UID) {
			for i := range slice.Endpoints {
				e := &slice.Endpoints[i]
				if e.TargetRef != nil && e.TargetRef.UID == p.Sandbox.Pod.UID && e.Conditions.Ready != nil && *e.Conditions.Ready {
					return true
				}
			}
		}
	}
	return false
}

// acknowledged is called for every acknowledged write.
func (f *failovers) acknowledged(c *watched, by *client, pod string, seq int) {
	for _, o := range f.open {
		if o.phase < elected+1 || o.winner.Sandbox.Name() != pod && !c.relays(pod, o.winner) {
			continue
		}
		o.phase = firstWrite // clients that use neither the label nor the endpoints do not have to wait for them
		o.advance(c, seq)
		f.recovered(c, o, "serves writes again")
		return
	}
}

// relays reports whether the member in a pod passes writes on to a primary.
func (c *watched) relays(pod string, primary *cluster.Process) bool {
	return slices.ContainsFunc(c.members.live, func(p *cluster.Process) bool {
		s := p.State()
		return s.Pod == pod && s.Relays && s.Leader == primary.Sandbox.Name()
	})
}

// end ends the part's open failover, if there is one, before clients could write again.
func (f *failovers) end(c *watched, part workload.Part, why string) {
	if open := f.of(part); open != nil {
		c.world.rec.Failovers[open.record].EndedBy = why
		c.touch(failures)
		f.close(open)
	}
}

func (f *failovers) close(o *failover) {
	f.open = slices.DeleteFunc(f.open, func(open *failover) bool { return open == o })
}
