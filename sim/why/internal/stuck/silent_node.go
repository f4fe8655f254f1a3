package stuck

import (
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// SilenceOf returns why a node's kubelet is not heard of, as far as the API server knows that it is not; nil if it is.
func (s *Snapshot) SilenceOf(name string) *SilentNode {
	node, ok := store.Get[*corev1.Node](s.View, "", name)
	if !ok || condition.NodeReady(node) {
		return nil
	}
	q := &SilentNode{Node: name}
	if e := s.Last("Node", name, func(e *record.Event) bool { return e.Verb != trace.VerbEvent && e.Reason == trace.ReasonNodeReady }); e != nil {
		q.Since, q.Seq = e.At, e.Seq
	}
	q.last = q.Since
	if lease, there := store.Get[*coordinationv1.Lease](s.View, corev1.NamespaceNodeLease, name); there && lease.Spec.RenewTime != nil {
		q.last = min(q.Since, s.Since(lease.Spec.RenewTime.Time))
	}
	if q.Seq < 0 { // since before the dump
		q.Off, q.Unknown = true, true
		if c := condition.Node(&node.Status, corev1.NodeReady); c != nil && c.Status == corev1.ConditionFalse {
			q.says = c.Message
		}
	} else if e := s.Last(trace.KindMachine, name, func(*record.Event) bool { return true }); e != nil && e.Verb != trace.VerbBoot {
		q.Off = true
		if begun := s.Event(e.Cause); begun != nil {
			q.Booting = s.lastHealed(begun.Name) > e.Seq
		}
	}
	return q
}

// SilentNode is what keeps a node's kubelet from being heard.
type SilentNode struct {
	Node    string
	Off     bool          // its machine has no power, rather than being cut off
	Unknown bool          // … is only assumed: a dump does not show which it is
	says    string        // the message with which its kubelet has reported it as not Ready in a dump
	Booting bool          // its power is back
	Since   time.Duration // when the node stopped being Ready
	last    time.Duration // when its kubelet last renewed its Lease
	Seq     int           // the event that shows it best
}

// NodeReports reports whether a pod's node exists and its kubelet is heard of. The pods of one that does not exist are about to be removed
// (pkg/controller/podgc/gc_controller.go:gcOrphaned).
func (s *Snapshot) NodeReports(pod *corev1.Pod) bool {
	node, known := store.Get[*corev1.Node](s.View, "", pod.Spec.NodeName)
	return known && condition.NodeReady(node)
}

// lastHealed is the event that healed a step last, 0 if none did.
func (s *Snapshot) lastHealed(step string) int {
	if e := s.LastAbout(trace.KindStep, step, trace.VerbHeal, ""); e != nil {
		return e.Seq
	}
	return 0
}

// Describe says since when the node is silent, and why.
func (q *SilentNode) Describe(s *Snapshot) string {
	silent := "the kubelet of " + q.Node + " has been silent" + s.When(" since ", q.last)
	switch {
	case q.says != "":
		return "the kubelet of " + q.Node + " has reported it as not Ready" + s.When(" since ", q.Since) + ": " + q.says
	case q.Unknown:
		return silent + ": the dump does not show whether its machine is off or only cut off"
	case q.Off:
		return silent + ": its machine is down"
	}
	return silent + ": the node is cut off and its containers may still be running"
}
