package inventory

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/sim/record"
)

// Question is what an answer about a real cluster depends on.
type Question struct {
	Pods    func(store.Key) bool // that the answer is about
	Changed map[store.Key]bool   // the pods that the runs have stopped or started
	Pending bool                 // a pod finds no node
	Evicts  bool                 // pods are evicted
}

// AllPods is the Pods of a question about the whole cluster.
func AllPods(store.Key) bool { return true }

// OfOutsiders returns what acts in a real cluster and bears on a question, but not in a run of its snapshot.
func OfOutsiders(rec *record.Recording, q Question) (l List) {
	if rec.Agreement == nil {
		return nil
	}
	for _, u := range rec.Agreement.Affecting(q.Pods, q.Pending) {
		e, matters := Entry{Reason: OutsideActor, Outsider: &u}, true
		switch u.Kind {
		case record.Protocol:
			e.Reason = PlainCluster
		case record.PlainServers: // a model that was left out is missed only once something happens to its pods
			e.Reason = PlainTolerated
			changed := func(pod store.Key) bool { return q.Changed[pod] }
			matters = u.Misfit.Model == "" || slices.ContainsFunc(u.Objects, changed)
		case record.OtherVersion, record.NodeAutoscaler:
			e.Reason = Environment
		case record.EvictionWebhook:
			matters = q.Evicts
		}
		if matters {
			l = append(l, e)
		}
	}
	return l
}

// Outsiders returns the entries that come from OfOutsiders.
func (l List) Outsiders() List { return l.Where(func(e Entry) bool { return e.Outsider != nil }) }

// OfDump returns what a dump lacks for a question. Without Pods, the question is only about the statuses of pods.
func OfDump(d *lang.Dump, q Question) List {
	var about func(*corev1.Pod) bool
	if q.Pods != nil {
		about = func(pod *corev1.Pod) bool { return q.Pods(store.KeyOf(pod)) }
	}
	var irrelevant []store.Kind
	if !q.Evicts {
		irrelevant = append(irrelevant, store.PodDisruptionBudget)
	}
	l := slices.Concat(unreadItems(d), ofDoubts(dumpfile.Doubts(d, about, irrelevant...)))
	for _, gap := range dumpfile.MissingFor(d, about, irrelevant...) {
		l = append(l, Entry{Reason: AbsentKind, Name: gap.Kind.String()})
	}
	return l
}

// OfUnreadKinds returns what sim could not list or read of a cluster, whatever the question is.
func OfUnreadKinds(d *lang.Dump) List { return ofDoubts(dumpfile.Unread(d)) }

func ofDoubts(doubts []dumpfile.Doubt) (l List) {
	for _, doubt := range doubts {
		l = append(l, Entry{Reason: IncompleteDump, Name: "what the dump lacks", Because: doubt.What, Fix: doubt.Fix})
	}
	return l
}

// Doubts returns the entries about an incomplete dump, in the form that JSON has.
func (l List) Doubts() (all []dumpfile.Doubt) {
	for _, e := range l.With(IncompleteDump) {
		all = append(all, dumpfile.Doubt{What: e.Because, Fix: e.Fix})
	}
	return all
}

// Caveats returns what the first lines of a good answer name, besides its Gaps and Doubts.
func (l List) Caveats() List { return l.Standing().AtLeast(Caveat).Without(IncompleteDump) }

func unreadItems(d *lang.Dump) (l List) {
	for _, p := range d.Skipped {
		l = append(l, Entry{Reason: UnreadItem, Name: "the item at " + p.Pos.String(), Detail: p.What})
	}
	return l
}
