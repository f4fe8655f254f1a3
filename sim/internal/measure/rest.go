package measure

import (
	"hash/maphash"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/sim/record"
)

// Quiet is how long a fault can go unnoticed: longer than the node controller needs to mark a silent node.
const Quiet = 75 * time.Second

// LongestWait is how much longer a run is made at most, to see what a timer does.
const LongestWait = 30 * time.Minute

// Rest decides when a cluster has come to rest, so that its run may be judged: no pod has changed for longer than any
// of its Timers takes, and then for Quiet. The zero value is ready for use.
type Rest struct {
	Timers

	since time.Duration // the last change
	state uint64
	timer time.Duration

	objects, spare []store.Object // at the last look, and at the one before
}

// Disturb notes that something happens at an instant which no pod shows yet, such as a step.
func (r *Rest) Disturb(at time.Duration) { r.since = max(r.since, at) }

// Observe takes in the present state of the cluster.
func (r *Rest) Observe(now time.Duration, view *store.View) {
	objects := r.spare[:0]
	for _, kind := range timedKinds {
		objects = slices.AppendSeq(objects, view.Objects(kind))
	}
	r.objects, r.spare = objects, r.objects
	if slices.Equal(r.objects, r.spare) { // a changed object is a new one
		return
	}
	r.timer = r.Longest(view)
	if state := stateOf(view); state != r.state {
		r.state = state
		r.Disturb(now)
	}
}

// Reached reports whether the cluster is at rest.
func (r *Rest) Reached(now time.Duration) bool { return now >= r.since+r.timer+Quiet }

// Pending returns how much longer a finished run would need to come to rest, or 0 if all its timers have expired.
func Pending(rec *record.Recording) (longest time.Duration) {
	seen := map[string]bool{}
	for i, last := range slices.Backward(rec.Frames) {
		if seen[last.Cluster] {
			continue
		}
		seen[last.Cluster] = true
		timer := Timers{}.Longest(last.Store)
		if timer == 0 {
			continue
		}
		if left := lastChange(rec.Frames[:i+1]) + timer - rec.Virtual; left > 0 {
			longest = max(longest, left+Quiet)
		}
	}
	return longest
}

// lastChange returns since when the pods of the last frame have been as they are.
func lastChange(frames []record.Frame) time.Duration {
	oldest := frames[len(frames)-1]
	state := stateOf(oldest.Store)
	for _, f := range slices.Backward(frames) {
		if f.Cluster != oldest.Cluster {
			continue
		}
		if f.Store != oldest.Store && stateOf(f.Store) != state {
			break
		}
		oldest = f
	}
	return oldest.At
}

var stateSeed = maphash.MakeSeed()

// stateOf hashes which pods there are, where, and whether they serve. The turns of a crash loop are no change, or the
// cluster would never rest.
func stateOf(view *store.View) (state uint64) {
	type standing struct {
		uid                types.UID
		node               string
		ready, terminating bool
	}
	for pod := range store.All[*corev1.Pod](view) {
		if LongRunning(pod) {
			ready := condition.PodReady(pod) && !CrashLoops(pod)
			state += maphash.Comparable(stateSeed, standing{pod.UID, pod.Spec.NodeName, ready, pod.DeletionTimestamp != nil})
		}
	}
	return state
}
