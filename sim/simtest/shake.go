package simtest

import (
	"errors"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/explore/schedule"
)

// shaking has the faults of a cluster's Shake.
type shaking struct {
	steps []scenarios.Step // as package schedule draws them
	given bool             // Explore has chosen them
	begun bool
}

// longestFault is how long Shake waits for a command that does not end, such as the deletion of a pod with a finalizer.
const longestFault = 10 * time.Minute

// Shake causes one to six faults that the seed draws, against the pods of the StatefulSets and Deployments that exist now, the nodes and the
// control plane. It returns when all are healed, which the cluster may not have noticed yet. kinds are those of `sim explore --faults`, such as
// "kill", "crash" and "partition"; without any it draws from all that a correct system survives. A cluster can be shaken once.
func (c *Cluster) Shake(kinds ...string) {
	c.t.Helper()
	c.call(func() error { return c.draw(kinds) })
	c.disturbed.Store(true)
	began, steps := c.Now(), slices.Clone(c.shaking.steps)
	slices.SortStableFunc(steps, func(a, b scenarios.Step) int { return int(a.After - b.After) })
	var begun []string
	for _, step := range steps {
		if len(step.Follows) == 0 {
			c.Run(max(0, began+step.After-c.Now()))
			begun = append(begun, c.begin(step)...)
		}
	}
	c.awaitSteps(begun)
	for _, undo := range steps {
		if len(undo.Follows) > 0 {
			c.Run(undo.After)
			c.awaitSteps(c.begin(undo))
		}
	}
}

// draw draws the faults inside, unless they are given.
func (c *Cluster) draw(kinds []string) error {
	if c.shaking.begun {
		return errors.New("Shake was called before: a cluster can be shaken once")
	}
	if c.shaking.begun = true; c.shaking.given {
		return nil
	}
	present := *c.scenario
	present.Objects, present.Steps = nil, nil
	for set := range store.All[*appsv1.StatefulSet](c.world.live.Served("").Stored) {
		if identity.Replicas(set) > 0 {
			present.Objects = append(present.Objects, scenarios.Manifest{Object: set})
		}
	}
	pods := c.podsOfDeployments()
	if len(present.Objects)+len(pods) == 0 {
		return errors.New("Shake has no targets, since no StatefulSet or Deployment has pods: wait for them with Eventually, or cause faults with Do")
	}
	generator, err := schedule.New(&present, kinds, pods...)
	if err == nil {
		c.shaking.steps = generator.Draw(c.seed).Steps
	}
	return err
}

// podsOfDeployments returns the names of the pods that a ReplicaSet would replace. It is called inside.
func (c *Cluster) podsOfDeployments() (names []string) {
	for pod := range store.All[*corev1.Pod](c.world.live.Served("").Stored) {
		if owner := metav1.GetControllerOf(pod); owner != nil && owner.Kind == "ReplicaSet" && pod.DeletionTimestamp == nil {
			names = append(names, pod.Name)
		}
	}
	slices.Sort(names)
	return names
}

// begin begins a drawn step now, and returns its name unless it has no target at present.
func (c *Cluster) begin(step scenarios.Step) (names []string) {
	c.t.Helper()
	step.Name, step.When, step.Follows, step.After = "shake-"+step.Name, nil, nil, 0
	c.call(func() error {
		if name, err := c.world.live.Do(step); err == nil {
			names = append(names, name)
		}
		return nil
	})
	return names
}

// awaitSteps lets time pass until the steps are over.
func (c *Cluster) awaitSteps(names []string) {
	c.t.Helper()
	for end := c.Now() + longestFault; len(names) > 0 && c.Now() < end; {
		c.Run(checkEvery)
		c.call(func() error {
			names = slices.DeleteFunc(names, func(name string) bool {
				result, err := c.world.live.Result(name)
				return err != nil || result.Over
			})
			return nil
		})
	}
}
