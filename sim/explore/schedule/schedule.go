// Package schedule draws schedules of faults from seeds, and shrinks them. It runs nothing, so it brings neither the simulator nor the
// libraries that judge alerts with it.
package schedule

import (
	"fmt"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// Usual returns the default kinds of faults: all that a correct system survives.
func Usual() []string {
	return []string{"kill", "oomKill", "crashLoop", "hang", "slowStart", "failProbe", "slowProbe", "evict", "crash", "reboot", "restartKubelet",
		"partition", "hold", "degrade", "dns", "disk", "storage", "stop", "slow", "stale", "transferLeadership", kubectlSteps}
}

// kubectlSteps stands for kubectl commands: deletions, scaling, rollouts and drains.
const kubectlSteps = "kubectl"

// New returns the generator for these kinds of faults, or for the usual ones. pods are targets besides those of the StatefulSets.
func New(base *scenarios.Scenario, faults []string, pods ...string) (*Generator, error) {
	if len(faults) == 0 {
		faults = Usual()
	}
	if err := drawable(faults); err != nil {
		return nil, err
	}
	generator, err := newGenerator(applied(base), faults, pods...)
	switch {
	case err != nil:
		return nil, err
	case !generator.hasTargets() && len(generator.targets["pods"]) > 0:
		return nil, fmt.Errorf("%s needs a StatefulSet that runs raft, and there is none: name other faults too", words.Quoted(faults[0]))
	case !generator.hasTargets():
		return nil, fmt.Errorf("there are no targets: the manifests of scenario %s have no StatefulSet with pods", base.Name)
	}
	return generator, nil
}

// drawable returns an error if any of these faults cannot be drawn.
func drawable(faults []string) error {
	known := lang.Drawable()
	for _, fault := range faults {
		if !slices.Contains(known, fault) {
			return fmt.Errorf("%s is not a fault that the search can inject: %s", words.Quoted(fault), words.DidYouMean(fault, known))
		}
	}
	return nil
}
