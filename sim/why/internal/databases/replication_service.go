package databases

import (
	"fmt"
	"path"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// isCopy reports whether a set follows another one now. It needs no primary then.
func isCopy(s *Snapshot, set *appsv1.StatefulSet) bool {
	if sidesOf(s, sideOf(s, set)) == nil {
		return false
	}
	e := s.Last(trace.KindSide, snapshot.NameOf(set), func(e *record.Event) bool {
		_, own := e.Data.(trace.Source)
		return own || e.Reason == trace.ReasonInCharge
	})
	return e != nil && e.Reason != trace.ReasonInCharge
}

// writersTo returns the clients that write to a Service now.
func writersTo(s *Snapshot, service *corev1.Service) (clients []int) {
	for i := range s.Rec.Scenario.Clients {
		if c := &s.Rec.Scenario.Clients[i]; c.Writes && c.Service == service.Name && c.Namespace == service.Namespace && s.Asks(i) {
			clients = append(clients, i)
		}
	}
	return clients
}

// switchedToCopy reports a Service that was switched to a read-only set, while its writers are still connected to the one that takes writes.
func switchedToCopy(s *Snapshot, service *corev1.Service, set *appsv1.StatefulSet) []Finding {
	lead, last := inCharge(s, sidesOf(s, sideOf(s, set)))
	changed, writers := s.LastChange(service), writersTo(s, service)
	moving := last != nil && (last.Ended == 0 || s.At < last.Ended)
	if writers == nil || moving || lead.Cluster != s.Here() || lead == sideOf(s, set) || changed == nil || changed.Verb != trace.VerbUpdate || !s.Impatient(changed.At) {
		return nil
	}
	leading, there := store.Get[*appsv1.StatefulSet](s.View, service.Namespace, path.Base(lead.Set))
	if !there {
		return nil
	}
	f := Finding{State: "leads to a read-only set", Since: changed.At, Forever: true, Source: replicaClusters,
		Goal: stuck.SwitchedGoal{To: leading}}
	leadsToCopy(s, service, set, lead, &f)
	f.Rule += " Open connections stay with " + lead.Set + ", but a client that connects anew cannot write."
	return []Finding{stuck.Complete(s, stuck.ObjectOf(service), f)}
}

// leadsToCopy explains a Service for writers that leads to a set which is not in charge.
func leadsToCopy(s *Snapshot, service *corev1.Service, set *appsv1.StatefulSet, lead lang.Side, f *Finding) {
	f.Rule = fmt.Sprintf("%s leads to %s, which is a read-only copy. %s takes the writes.", service.Name, set.Name, lead)
	if lead.Cluster != s.Here() {
		f.Cure = []Cure{stuck.PointTo(s, lead.Cluster, f.Clients())}
		return
	}
	if changed := s.LastChange(service); changed != nil && changed.Verb == trace.VerbUpdate {
		f.From, f.Accused = []int{changed.Seq}, changed.Seq
	}
	var fits Finding
	if other, there := store.Get[*appsv1.StatefulSet](s.View, service.Namespace, path.Base(lead.Set)); there {
		OtherLabels(s, service, other, &fits)
	}
	if f.Cure = fits.Cure; f.Cure == nil {
		f.Cure = []Cure{stuck.Manual("point the clients to "+lead.String(), "then end their connections to "+set.Name)}
	}
}

// SwitchTo completes the cure that points a Service to a set. If the set has copies in this cluster, writers may be connected to those. A copy itself is
// no place for writers, so there is no cure then.
func SwitchTo(s *Snapshot, service *corev1.Service, set *appsv1.StatefulSet, patch Cure) []Cure {
	sides := sidesOf(s, sideOf(s, set))
	if sides == nil || writersTo(s, service) == nil {
		return []Cure{patch}
	}
	if lead, _ := inCharge(s, sides); lead.Cluster == s.Here() && lead != sideOf(s, set) {
		return nil
	}
	for _, other := range slices.DeleteFunc(slices.Clone(sides), func(side lang.Side) bool { return side.Cluster != s.Here() || side == sideOf(s, set) }) {
		patch = stuck.Both(s, &Finding{}, patch, endConnections(other.Set))
	}
	return []Cure{patch}
}
