package snapshot

import (
	"slices"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Here returns the cluster that the snapshot shows; "" in a run with only one.
func (s *Snapshot) Here() string { return s.Rec.Scenario.Here }

// eventsOfAll returns the events of all clusters until then.
func (s *Snapshot) eventsOfAll() []record.Event {
	if s.Rec.All == nil {
		return s.Events
	}
	return until(s.Rec.All.Events, s.At)
}

// HasBegun reports whether a step has begun, in whichever cluster.
func (s *Snapshot) HasBegun(step string) bool {
	events := s.eventsOfAll()
	for i := range events {
		if e := &events[i]; e.Kind == trace.KindStep && e.Verb == trace.VerbBegin && e.Name == step {
			return true
		}
	}
	return false
}

// ClusterOf returns the cluster that a client uses, given by its index.
func (s *Snapshot) ClusterOf(client int) string {
	c := &s.Rec.Scenario.Clients[client]
	if moved := s.LastAbout(trace.KindClient, c.Name, trace.VerbMove, ""); moved != nil {
		return moved.Data.(trace.Move).To
	}
	return s.Rec.Scenario.ClusterOr(c.In)
}

// Asks reports whether a client uses this cluster, and is running.
func (s *Snapshot) Asks(client int) bool {
	c := &s.Rec.Scenario.Clients[client]
	return c.From <= s.At && (c.Until == 0 || c.Until > s.At) && s.ClusterOf(client) == s.Here()
}

// Blackouts returns the active faults that keep a whole cluster without power.
func (s *Snapshot) Blackouts(cluster string) (faults []Fault) {
	for _, f := range s.faults {
		if crash, is := f.Step.Do.(lang.Crash); is && s.names(crash.Target, cluster) {
			faults = append(faults, f)
		}
	}
	return faults
}

// names reports whether a target, or a part of it, is a whole cluster or its region.
func (s *Snapshot) names(t lang.Target, cluster string) bool {
	return slices.Contains(s.Rec.Scenario.ClustersOf(t), cluster) || slices.ContainsFunc(t.Among, func(part lang.Target) bool { return s.names(part, cluster) })
}

// inside reports whether a fault does something in this cluster, or to its clients. One of another cluster does not, nor does one of a link.
func (s *Snapshot) inside(f *Fault) bool {
	if s.Here() == "" {
		return true
	}
	if !lang.Global(f.Step.Do) {
		return f.Begun.Cluster == s.Here()
	}
	whole := slices.DeleteFunc(lang.Targets(f.Step.Do), func(t lang.Target) bool { return !t.NamesClusters() })
	return len(whole) == 0 || len(whole) == 1 && s.names(whole[0], s.Here())
}
