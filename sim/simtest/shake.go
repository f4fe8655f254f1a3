package simtest

import (
	"errors"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/explore"
)

// shaking has the faults of a cluster's Shake.
type shaking struct {
	steps []scenarios.Step // as package explore draws them
	given bool             // Explore has chosen them
	begun bool
}

// longestFault is how long Shake waits for a command that does not end, such as the deletion of a pod with a finalizer.
const longestFault = 10 * time.Minute

// Shake causes one to six faults that the seed draws, against the StatefulSets that exist now, their nodes and the control plane. It returns
// when all are healed, which the cluster may not have noticed yet. kinds are those of `sim explore --faults`, such as "kill", "crash" and
// "partition"; without any it draws from all that a correct system survives. A cluster can be shaken once.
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
		present.Objects = append(present.Objects, scenarios.Manifest{Object: set})
	}
	if len(present.Objects) == 0 {
		return errors.New("Shake has no targets, since there is no StatefulSet yet: wait for one with Eventually")
	}
	search, err := explore.New(&present, explore.Options{Faults: kinds})
	if err == nil {
		c.shaking.steps = search.Draw(c.seed).Steps
	}
	return err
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
