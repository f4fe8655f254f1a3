package measure

import (
	"cmp"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/record"
)

// Ref names a workload: the top controller of some pods, or a pod that has none.
type Ref struct{ Namespace, Kind, Name string }

// OwnerOf returns the workload of a pod.
func OwnerOf(pod *corev1.Pod, view *store.View) Ref {
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil || owner.Kind == "Node" { // a static pod
		return Ref{pod.Namespace, "Pod", pod.Name}
	}
	if set, there := store.Get[*appsv1.ReplicaSet](view, pod.Namespace, owner.Name); there && set.UID == owner.UID {
		owner = cmp.Or(metav1.GetControllerOfNoCopy(set), owner)
		return Ref{pod.Namespace, owner.Kind, owner.Name}
	}
	return ApparentOwner(pod)
}

// hashLabels are the labels with the hash of the pod template, by the kinds that own ReplicaSets.
var hashLabels = []struct{ kind, label string }{
	{"Deployment", appsv1.DefaultDeploymentUniqueLabelKey}, {"Rollout", "rollouts-pod-template-hash"},
}

// ApparentOwner returns the workload that a pod shows by itself. A ReplicaSet has the name of its owner, followed by
// the hash of the template (pkg/controller/deployment/sync.go:getNewReplicaSet).
func ApparentOwner(pod *corev1.Pod) Ref {
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil {
		return Ref{pod.Namespace, "Pod", pod.Name}
	}
	if owner.Kind == "ReplicaSet" {
		for _, by := range hashLabels {
			if name, is := strings.CutSuffix(owner.Name, "-"+pod.Labels[by.label]); is {
				return Ref{pod.Namespace, by.kind, name}
			}
		}
	}
	return Ref{pod.Namespace, owner.Kind, owner.Name}
}

// Count counts the pods of a workload.
type Count struct {
	Ready       int // and not terminating, and its processes run
	Pending     int // it has no node
	Terminating int
}

// Workload is how one workload fared. Jobs are none, since their pods are meant to end.
type Workload struct {
	Ref
	Before, End Count
	Worst       Count // the fewest Ready, the most Pending and the most Terminating pods, each at its own time
	Wants       int   // its replicas at the end; as many pods as it had before if its controller does not tell
	Wanted      int   // its replicas before
	Stalled     int   // its pods that are left on a Ready node without being Ready, as with a broken image
	Touched     bool  // one of its counts has changed

	// Of a database that has several workloads, the first that votes has these.
	Majority int    // how many voters its software needs; 0 if it needs no majority
	Voting   int    // the fewest that were Ready
	Primary  string // the pod that NoPrimary is about, if the failover is not simulated

	Down       Span // it had no Ready pod
	NoMajority Span
	NoPrimary  Span
}

// Short returns how many Ready pods the workload has lost for good.
func (w *Workload) Short() int { return max(min(w.Before.Ready, w.Wants)-w.End.Ready, 0) }

// Lack is why a workload does not serve.
type Lack int

// The lacks. Each implies those after it.
const (
	LacksNothing Lack = iota
	LacksPods
	LacksMajority
	LacksPrimary
)

// Outage returns the worst of the workload's new outages. One that lasts is worse than any that ends.
func (w *Workload) Outage() (lack Lack, worst Span) {
	for i, span := range []Span{LacksPods: w.Down, LacksMajority: w.NoMajority, LacksPrimary: w.NoPrimary} {
		if span.Caused() && (lack == LacksNothing || span.Lasts && !worst.Lasts) {
			lack, worst = Lack(i), span
		}
	}
	return lack, worst
}

// Outcome sums up the harm to the workload. It is none that a DaemonSet loses its pod with the node.
func (w *Workload) Outcome() Outcome {
	if w.Kind == "DaemonSet" {
		return Outcome{}
	}
	o := Outcome{NeedsPerson: w.Short()+w.Stalled > 0}
	for _, span := range record.Only([]Span{w.Down, w.NoMajority, w.NoPrimary}, Span.Caused) {
		o = o.And(Outcome{Down: span.Lasts, NeedsPerson: span.Lasts, Downtime: span.For})
	}
	return o
}

// Hurt reports whether the workload had an outage, or is left with pods that do not serve.
func (w *Workload) Hurt() bool { return w.Outcome().Harmful() }
