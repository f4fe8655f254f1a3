// Package whatif asks one question of the copy of a real cluster: it plays steps until the cluster is at rest, and reads what happened into
// values.
package whatif

import (
	"cmp"
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/internal/measure"
)

// Asked is when the first step of a question should begin. The controllers of the copy have seen all objects by then.
const Asked = time.Second

// Options are the options of Play.
type Options struct {
	Seed  uint64
	Least time.Duration // the run lasts at least this long, for something that nothing in the cluster announces
	Limit time.Duration // it ends then even if the cluster is not at rest; 0: after two hours

	Asleep []string // see sim.Options
}

// starting is how long a pod or a new node may take to become Ready.
const starting = 10 * time.Minute

// Play adds steps to a scenario that begins from a dump, and runs it until the cluster is at rest. A step that fails does not fail the run.
// The errors are those of sim.Run, and that of ctx.
func Play(ctx context.Context, base *scenarios.Scenario, steps []scenarios.Step, o Options) (*sim.Recording, error) {
	s, rest := *base, measure.Rest{Timers: measure.Timers{Start: starting, EndlessLoops: true}}
	s.Steps = slices.Concat(base.Steps, steps)
	last := Asked
	for i := range s.Steps {
		s.Steps[i].Optional = true
		last = max(last, s.Steps[i].At)
		if _, is := s.Steps[i].Do.(lang.Autoscale); is {
			rest.NewNode = starting
		}
	}
	s.For = max(s.For, last+time.Minute)
	rest.Disturb(last)
	var looked time.Duration
	until := max(cmp.Or(o.Limit, last+2*time.Hour), o.Least)
	rec, err := sim.Run(ctx, &s, sim.Options{Seed: o.Seed, Asleep: o.Asleep, Sequel: &sim.Sequel{Until: until,
		AtRest: func(now time.Duration, views []*store.View, _ bool) bool {
			if now-looked > pause {
				rest.Disturb(now)
			}
			looked = now
			rest.Observe(now, views[0])
			return rest.Reached(now) && now >= o.Least
		}}})
	if err == nil && rec.Interrupted {
		return nil, context.Cause(ctx)
	}
	return rec, err
}

// pause is the longest time between two calls of AtRest, unless a step was still to come.
const pause = 40 * time.Second

// CalmNodes returns the nodes on which nothing happens by itself: they are Ready, and so are all their pods, none of which is going to end.
func CalmNodes(view *store.View) (calm []string) {
	for node := range store.All[*corev1.Node](view) {
		is := condition.NodeReady(node)
		for pod := range store.PodsOn(view, node.Name) {
			lasts := pod.DeletionTimestamp == nil && pod.Spec.RestartPolicy == corev1.RestartPolicyAlways && !measure.CrashLoops(pod)
			is = is && (condition.PodTerminal(pod) || condition.PodReady(pod) && lasts)
		}
		if is {
			calm = append(calm, node.Name)
		}
	}
	return calm
}
