package world

import (
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// kill kills the processes of a container. reason is what their kubelets report.
func (c *watched) kill(t scenarios.Target, name, reason string) error {
	processes, err := c.processes(t, name)
	for _, p := range processes {
		p.Crash(reason)
	}
	return err
}

// crashLoop ends the processes of a container, and their successors as soon as they start.
func (c *watched) crashLoop(a scenarios.CrashLoop) (undo func(), err error) {
	containers, err := c.named(a.Target, a.Container)
	if err != nil {
		return nil, err
	}
	for _, p := range c.Running(&containers) {
		p.Fail()
	}
	return c.Faults.CrashLoops.Begin(containers), nil
}

func (c *watched) slowStart(a scenarios.SlowStart) (undo func(), err error) {
	containers, err := c.named(a.Target, a.Container)
	if err != nil {
		return nil, err
	}
	return c.Faults.SlowStarts.Begin(cluster.SlowStart{Containers: containers, By: a.By}), nil
}

func (c *watched) failProbe(a scenarios.FailProbe) (undo func(), err error) {
	containers, err := c.named(a.Target, a.Container)
	return c.SpoilProbes(cluster.ProbeFault{Containers: containers, Probe: a.Probe, Fails: true}, err)
}

func (c *watched) slowProbe(a scenarios.SlowProbe) (undo func(), err error) {
	containers, err := c.named(a.Target, a.Container)
	return c.SpoilProbes(cluster.ProbeFault{Containers: containers, Probe: a.Probe, Late: a.By}, err)
}
