package world

import (
	"errors"
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/workload"
)

// transferLeadership makes the primary of a pod's set hand over to the pod. If there is none, the pod is promoted.
func (c *watched) transferLeadership(t scenarios.Target) error {
	processes, err := c.processes(t, "")
	switch {
	case err != nil:
		return err
	case len(processes) > 1:
		return fmt.Errorf("%s is %d pods, but only one can lead", t.Text, len(processes))
	}
	p := processes[0]
	heir, can := p.Program.(workload.Heir)
	primary := c.primaryOf(p.Sandbox.Set)
	switch {
	case !can && p.Sandbox.Runs.Leads():
		return fmt.Errorf("pod %s runs %s, whose primary cannot be told to hand over", p.Sandbox.Name(), p.Sandbox.Runs.Name())
	case !can:
		return fmt.Errorf("pod %s does not belong to a set with a primary", p.Sandbox.Name())
	case primary == nil:
		return heir.TakeOver(nil)
	case primary == p:
		return errors.New("pod " + p.Sandbox.Name() + " is already the primary")
	}
	return heir.TakeOver(primary.Program.(workload.Member))
}
