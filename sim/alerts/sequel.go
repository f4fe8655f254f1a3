//go:build !slim

package alerts

import (
	"context"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts/rules"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

const (
	// aftermath is how long Kubernetes goes on reacting to a fault: it evicts after 5 minutes, and detaches by force 6 minutes later.
	aftermath = 15 * time.Minute
	// longestFor is the longest for that the time after a run makes room for. An alert that waits longer may stay pending.
	longestFor = 2 * time.Hour
	// unnoticed is how long a fault can look like health: a silent node is marked after 50 s.
	unnoticed = time.Minute
	// stillness is longer than any wait of Kubernetes' own: the longest back-off is 5 minutes, the wait for a volume 6.
	stillness = 10 * time.Minute
)

// goOn decides what follows the run, since an alert with for: 15m fires long after a short run is over. If all is well at its end, nothing would
// change, and its last state is held. Otherwise that would be wrong: a node is about to be Ready again, or its pods are about to be evicted. Then the
// same run is repeated, and goes on until the world is at rest.
func (o *Observation) goOn(ctx context.Context, options sim.Options) error {
	wait, fromObjects := aftermath, true
	for _, p := range o.Clusters {
		judged := p.Rules.Sort(p.fed(), nil).Judged
		h := judged.Map(func(r *rules.Rule) bool { return r.For <= longestFor }).Horizon()
		wait = max(wait, h.For+aftermath, h.Settle+aftermath)
		fromObjects = fromObjects && !slices.ContainsFunc(p.feed.Metrics, func(m string) bool { return !ofKubernetes(m) && judged.Wants(m) })
	}
	o.Until = o.rec.Virtual + min(wait, longestFor+2*aftermath)
	if !slices.ContainsFunc(o.Clusters, func(p *Prometheus) bool { return !endsWell(p.story, o.Until) }) && !o.clientsWait() {
		return nil
	}
	r := &rest{zero: startOf(o.rec), until: o.Until, fromObjects: fromObjects, wellSince: forever}
	sequel := &sim.Sequel{From: o.rec.Virtual, Until: o.Until, AtRest: r.reached}
	whole, err := sim.Run(ctx, o.rec.Scenario, sim.Options{Seed: o.rec.Seed, Bug: options.Bug, Sequel: sequel})
	if err != nil {
		return err
	}
	if whole.Interrupted {
		return ctx.Err()
	}
	o.watch(whole)
	return nil
}

// ofKubernetes reports whether a metric stays as it is while the objects and the machines do. Those of a database's exporter need not.
func ofKubernetes(metric string) bool {
	return metric == "up" || strings.HasPrefix(metric, "kube") || strings.HasPrefix(metric, "velero_")
}

// endsWell reports whether the last state of a cluster would last until an instant.
func endsWell(s *story.Story, until time.Duration) bool {
	rec := s.Rec
	spent := spentHangs(rec)
	for i, result := range rec.Steps {
		recent := rec.RecoveredAt == 0 && max(result.From, result.Until) > rec.Virtual-unnoticed
		if !story.Looks(rec.Scenario.Steps[i].Do) && result.Began && (recent || !result.Over && !spent[story.StepName(rec.Scenario, i)]) {
			return false
		}
	}
	scene := s.At(rec.Virtual)
	for node := range scene.Nodes() {
		if node.Down != "" {
			return false
		}
	}
	view := viewAt(rec, rec.Virtual)
	inForce := slices.ContainsFunc(scene.Faults, func(f story.Fault) bool { return !spent[f.Step] })
	return !inForce && !rec.Stopped && !leaks(rec) && allWell(view) && !due(view, startOf(rec), rec.Virtual, until)
}

// spentHangs returns the names of the steps that hang a process, if every process that hung has ended since. Such a step has no more effect.
func spentHangs(rec *sim.Recording) map[string]bool {
	for i := range rec.Events {
		e := &rec.Events[i]
		hangs := func(p sim.Process) bool { return p.Pod+"/"+p.Container == e.Name && p.From <= e.At && p.Ended == 0 }
		if e.Verb == trace.VerbHang && (e.Kind != trace.KindContainer || slices.ContainsFunc(rec.Processes, hangs)) {
			return nil
		}
	}
	spent := map[string]bool{}
	for i := range rec.Scenario.Steps {
		_, spent[story.StepName(rec.Scenario, i)] = rec.Scenario.Steps[i].Do.(scenarios.Hang)
	}
	return spent
}

// leaks reports whether a container has run out of memory, which it will do again.
func leaks(rec *sim.Recording) bool {
	for pod := range store.All[*corev1.Pod](viewAt(rec, rec.Virtual)) {
		for _, c := range pod.Status.ContainerStatuses {
			if last := c.LastTerminationState.Terminated; last != nil && last.Reason == "OOMKilled" {
				return true
			}
		}
	}
	return false
}

// clientsWait reports whether a client was asking in vain when the run ended.
func (o *Observation) clientsWait() bool {
	return slices.ContainsFunc(gapsOf(o.rec), func(g gap) bool { return g.open })
}

// rest finds the instant from which the last state of a sequel can be held.
type rest struct {
	zero        time.Time // the date at which the run began
	until       time.Duration
	fromObjects bool // the rules read nothing but the objects and whether targets answer

	wellSince, sameSince time.Duration
	state                string
}

func (r *rest) reached(now time.Duration, views []*store.View, calm bool) bool {
	var state strings.Builder
	waiting, patience := false, stillness
	for _, view := range views {
		patience = max(patience, measure.Timers{}.Longest(view)+measure.Quiet)
		calm, waiting = calm && allWell(view), waiting || timed(view) || due(view, r.zero, now, r.until)
		for _, kind := range []store.Kind{store.Pod, store.StatefulSet, store.PersistentVolumeClaim, store.VolumeAttachment} {
			for o := range view.Objects(kind) {
				state.WriteString(o.GetResourceVersion() + " ")
			}
		}
	}
	if state.String() != r.state {
		r.state, r.sameSince, r.wellSince = state.String(), now, forever
	}
	if r.wellSince = min(r.wellSince, now); !calm {
		r.wellSince = forever
	}
	return !waiting && (now-r.wellSince >= unnoticed || r.fromObjects && now-r.sameSince >= patience)
}

// timed reports whether a timer of a Job runs.
func timed(view *store.View) bool {
	for job := range store.All[*batchv1.Job](view) {
		if job.Spec.ActiveDeadlineSeconds != nil && condition.JobFinished(job) == nil || job.Spec.TTLSecondsAfterFinished != nil {
			return true
		}
	}
	return false
}

// due reports whether a schedule has something to start in a period.
func due(view *store.View, zero time.Time, from, until time.Duration) bool {
	return slices.ContainsFunc(schedulesIn(view, zero), func(s schedule) bool { return !s.paused && s.next(from) <= until })
}

// allWell reports whether no controller of a cluster has anything left to do.
func allWell(view *store.View) bool {
	for node := range store.All[*corev1.Node](view) {
		if !condition.NodeReady(node) || slices.ContainsFunc(node.Spec.Taints, passing) {
			return false
		}
	}
	for pod := range store.All[*corev1.Pod](view) {
		if pod.DeletionTimestamp != nil || !condition.PodReady(pod) && !condition.PodTerminal(pod) {
			return false
		}
	}
	for job := range store.All[*batchv1.Job](view) {
		if condition.JobFinished(job) == nil {
			return false
		}
	}
	return setsWell(view)
}

// passing reports whether Kubernetes removes a taint by itself.
func passing(t corev1.Taint) bool {
	return strings.HasPrefix(t.Key, "node.kubernetes.io/") && t.Key != corev1.TaintNodeUnschedulable
}

func setsWell(view *store.View) bool {
	for set := range store.All[*appsv1.StatefulSet](view) {
		wanted := int32(identity.Replicas(set))
		if set.Status.ObservedGeneration != set.Generation || set.Status.ReadyReplicas != wanted || set.Status.Replicas != wanted {
			return false
		}
	}
	return true
}
