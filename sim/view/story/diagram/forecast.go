package diagram

import (
	"cmp"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/statefulset"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/apiserver"
	"statefulsim/sim/internal/snapshot"
)

// Action is what the StatefulSet controller does to a pod.
type Action uint8

// The actions.
const (
	Create  Action = iota
	Replace        // delete the pod, in order to create it again
	Remove         // delete the pod, because its ordinal is no longer wanted
)

// Milestone is what a pod has to reach before the controller goes on.
type Milestone uint8

// The milestones.
const (
	Ready     Milestone = iota
	Available           // Ready for minReadySeconds
	Gone
	Replaced // deleted, created again and Ready
)

// Wait is the last thing that has to happen before a turn. The zero value means that nothing has to.
type Wait struct {
	Pod   string
	Until Milestone
}

// Turn is the next thing that the controller will do to a pod, if all pods start and stop normally.
type Turn struct {
	Pod    string
	Action Action
	After  Wait
}

// forecast is a dry run of the real controller on a copy of one StatefulSet.
// Whenever the controller does nothing, one pod finishes starting or stopping.
// If the controller then acts, it was waiting for that pod. No rule of the controller is repeated here.
type forecast struct {
	statefulset.Input
	turns []Turn
	last  Wait
	acted bool // in the latest sync
}

// forecastOf returns the first turn of each pod that has one, in order, and the error that stops the controller now.
// For a large StatefulSet it returns only the first few turns.
func forecastOf(now *snapshot.Snapshot, set *appsv1.StatefulSet, pods []*corev1.Pod) ([]Turn, error) {
	gates, own := apiserver.StatefulSetGates(now.Rec.Scenario.Kubernetes), *set
	f := &forecast{Input: statefulset.Input{
		Set: &own, Live: &own, Pods: slices.Clone(pods), Revisions: revisionsOf(now.View, set),
		Now: now.Date(now.At), Gates: &gates, Defaults: func(set *appsv1.StatefulSet) { store.Default(set) },
	}}
	for i := range set.Spec.VolumeClaimTemplates {
		prefix := set.Spec.VolumeClaimTemplates[i].Name + "-" + set.Name + "-"
		claims := store.Prefixed[*corev1.PersistentVolumeClaim](now.View, set.Namespace, prefix)
		f.Claims = slices.AppendSeq(f.Claims, claims)
	}
	const syncsPerPod, leastSyncs = 5, 6
	size := max(len(pods), identity.Replicas(set), 1)
	for sync := range max(syncsPerPod*mostSlots*mostSlots/size, leastSyncs) {
		f.acted = false
		outcome := statefulset.Decide(f.Input, f.apply)
		if outcome.Err != nil && sync == 0 {
			return f.turns, outcome.Err
		}
		own.Status = outcome.Status
		if outcome.Err != nil || !f.acted && !f.settleOne() {
			break
		}
	}
	return f.turns, nil
}

// apply stands in for the API server.
func (f *forecast) apply(write statefulset.Write) (metav1.Object, error) {
	switch object := write.Object.(type) {
	case *appsv1.ControllerRevision:
		if write.Verb == statefulset.Create {
			f.Revisions = append(f.Revisions, object)
		}
	case *corev1.Pod:
		switch pod := *object; write.Verb {
		case statefulset.Create:
			pod.Status.Phase = corev1.PodPending
			f.take(Create, &pod)
		case statefulset.Delete:
			pod.DeletionTimestamp = &metav1.Time{Time: f.Now}
			if identity.Wants(f.Set, ordinalOf(&pod)) {
				f.take(Replace, &pod)
			} else {
				f.take(Remove, &pod)
			}
		}
	}
	return write.Object, nil
}

// take notes a turn, and keeps the pod as the turn leaves it.
func (f *forecast) take(action Action, pod *corev1.Pod) {
	f.acted = true
	if turnOf(f.turns, pod.Name) == nil {
		f.turns = append(f.turns, Turn{Pod: pod.Name, Action: action, After: f.last})
	}
	f.Pods = append(slices.DeleteFunc(f.Pods, func(p *corev1.Pod) bool { return p.Name == pod.Name }), pod)
}

// settleOne lets the lowest pod that is starting or stopping finish. It reports whether there was one.
func (f *forecast) settleOne() bool {
	slices.SortFunc(f.Pods, func(a, b *corev1.Pod) int { return cmp.Compare(ordinalOf(a), ordinalOf(b)) })
	longEnough := f.Now.Add(-time.Duration(f.Set.Spec.MinReadySeconds) * time.Second)
	for i, pod := range f.Pods {
		switch {
		case pod.DeletionTimestamp != nil:
			f.last, f.Pods = Wait{pod.Name, Gone}, slices.Delete(f.Pods, i, i+1)
			return true
		case !condition.PodReady(pod):
			f.last = Wait{pod.Name, Ready}
		case condition.ReadySince(pod).After(longEnough):
			f.last = Wait{pod.Name, Available}
		default:
			continue
		}
		if turn := turnOf(f.turns, pod.Name); turn != nil && (turn.Action == Replace || turn.After.Pod == pod.Name) {
			f.last.Until = Replaced
		}
		ready := *pod
		ready.Status = corev1.PodStatus{Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{
			{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(longEnough)},
		}}
		f.Pods[i] = &ready
		return true
	}
	return false
}

func turnOf(turns []Turn, pod string) *Turn {
	if i := slices.IndexFunc(turns, func(t Turn) bool { return t.Pod == pod }); i >= 0 {
		return &turns[i]
	}
	return nil
}
