// Package whatif asks one question of the copy of a real cluster: it plays steps until the cluster is at rest, and reads what happened into
// values.
package whatif

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/internal/fix/try"
	"statefulsim/sim/internal/measure"
)

// Asked is when the first step of a question should begin. The controllers of the copy have seen all objects by then.
const Asked = time.Second

// Options are the options of Play.
type Options struct {
	Seed  uint64
	Limit time.Duration // it ends then even if the cluster is not at rest; 0: after two hours

	Asleep []string // see sim.Options
}

// starting is how long a pod or a new node may take to become Ready.
const starting = 10 * time.Minute

// Play is Run for a scenario with some more steps. A step that fails does not fail the run.
func Play(ctx context.Context, base *scenarios.Scenario, steps []scenarios.Step, o Options) (*sim.Recording, error) {
	return Run(ctx, try.New(base, 0).Then(steps...), o)
}

// Run runs a trial that begins from a dump until the cluster is at rest. The errors are those of try.Trial.Run.
func Run(ctx context.Context, trial *try.Trial, o Options) (*sim.Recording, error) {
	result, err := trial.Run(ctx, try.Options{
		Run:    sim.Options{Seed: o.Seed, Asleep: o.Asleep},
		Timers: measure.Timers{Start: starting, EndlessLoops: true},
		Limit:  o.Limit,
	})
	if err != nil {
		return nil, err
	}
	return result.Rec, nil
}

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
