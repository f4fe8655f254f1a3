package world

import (
	"fmt"
	"slices"
	"time"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/record"
)

// doToFleet adds or removes machines.
func (c *watched) doToFleet(action scenarios.Action, step string) error {
	switch a := action.(type) {
	case scenarios.JoinNode:
		return c.joinNode(a, step)
	case scenarios.ReplaceNodes:
		return c.replaceNodes(a, step)
	case scenarios.Reclaim:
		return c.reclaim(a, step)
	}
	a := action.(scenarios.DeleteMachine)
	machines, err := c.present(a.Target)
	for _, m := range machines {
		m.Delete(step, a.KeepsNode)
	}
	return err
}

// present returns the machines of a target that were not deleted.
func (c *watched) present(t scenarios.Target) ([]*cluster.Machine, error) {
	machines, err := c.machinesOf(t)
	if err == nil && len(machines) == 0 {
		err = fmt.Errorf("%s was already deleted", t.Text)
	}
	return machines, err
}

// joinNode requests a new machine.
func (c *watched) joinNode(a scenarios.JoinNode, step string) error {
	if c.HasNode(a.Name) {
		return fmt.Errorf("node %s already exists", a.Name)
	}
	if a.Like != "" && c.MachineOf[a.Like] == nil {
		return fmt.Errorf("there is no node %s", a.Like)
	}
	e := c.world.errand(step)
	joined := func(*cluster.Machine) { c.world.done(e) }
	if a.Like != "" {
		c.JoinLike(c.MachineOf[a.Like], a.Name, a.Ready, joined)
		return nil
	}
	n := c.Scenario.Cluster.Nodes[0]
	n.Name, n.Zone, n.Labels, n.Taints = a.Name, a.Zone, a.NodeLabels(), a.NodeTaints()
	c.Join(n, a.Ready, joined)
	return nil
}

// reclaim removes spot machines. First it sends the notice, with its consequences.
func (c *watched) reclaim(a scenarios.Reclaim, step string) error {
	machines, err := c.present(a.Target)
	if err != nil {
		return err
	}
	e := c.world.errand(step)
	for _, m := range machines {
		switch a.Answer {
		case "drain":
			c.drain(m.Place.Node, a.Notice, step, func(error) {})
		case "shutDown":
			m.Delete(step, false)
		}
	}
	c.After(a.Notice, func() {
		for _, m := range machines {
			m.Vanish(step)
		}
		c.world.done(e)
	})
	return nil
}

// drain runs kubectl drain on a node, and records it. ended gets the result.
func (c *watched) drain(node string, timeout time.Duration, step string, ended func(error)) {
	rec, at := c.world.rec, len(c.world.rec.Drains)
	rec.Drains = append(rec.Drains, record.Drain{Step: slices.Index(c.world.steps, c.world.stepNamed(step)), Node: node, From: c.Now()})
	c.typed(drainLine(node, timeout), step, func(err error) {
		d := &rec.Drains[at]
		d.Over, d.Until, d.Failed = true, c.Now(), err != nil
		ended(err)
	})
}

func drainLine(node string, timeout time.Duration) string {
	return fmt.Sprintf("drain %s --ignore-daemonsets --delete-emptydir-data --force --timeout=%v", node, timeout)
}

// typed runs a line of kubectl for a step.
func (c *watched) typed(line, step string, ended func(error)) {
	do, err := cmdline.Parse(line)
	if err != nil {
		c.Fail(line, err)
	}
	c.kubectl(scenarios.Kubectl{Line: line, Do: do}, step, ended)
}
