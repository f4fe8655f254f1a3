package sim

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/lazy"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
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
	n := c.Scenario.Cluster.Nodes[0]
	n.Name, n.Zone, n.Labels, n.Taints = a.Name, a.Zone, a.NodeLabels(), a.NodeTaints()
	e := c.world.errand(step)
	c.Join(n, a.Ready, func(*cluster.Machine) { c.world.done(e) })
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

// drain runs kubectl drain on a node. ended gets the result.
func (c *watched) drain(node string, timeout time.Duration, step string, ended func(error)) {
	line := fmt.Sprintf("drain %s --ignore-daemonsets --delete-emptydir-data --force --timeout=%v", node, timeout)
	do, err := cmdline.Parse(line)
	if err != nil {
		c.Fail(line, err)
	}
	c.kubectl(scenarios.Kubectl{Line: line, Do: do}, step, ended)
}

// replacement is an upgrade of nodes in progress.
type replacement struct {
	*errand
	in   *watched
	how  scenarios.ReplaceNodes
	left []*cluster.Machine
}

// replaceNodes starts to replace nodes, beginning with the first. As in any cloud, there can be only one upgrade at a time.
func (c *watched) replaceNodes(a scenarios.ReplaceNodes, step string) error {
	machines, err := c.present(a.Target)
	switch {
	case err != nil:
		return err
	case c.upgrade != nil && !c.upgrade.off:
		return fmt.Errorf("nodes are already being replaced by %s", c.upgrade.step)
	}
	c.upgrade = &replacement{errand: c.world.errand(step), in: c, how: a, left: machines}
	c.upgrade.next()
	return nil
}

// next adds a new machine for the next node to be replaced.
func (r *replacement) next() {
	r.in.Because(r.in.Cause, "step", r.order)
}

func (r *replacement) order() {
	switch {
	case r.off:
		return
	case len(r.left) == 0:
		r.in.world.done(r.errand)
		return
	}
	old := r.left[0]
	if r.left = r.left[1:]; old.Gone {
		r.next()
		return
	}
	n := old.Spec()
	n.Name = r.in.successor(n.Name)
	r.in.Join(n, 0, func(m *cluster.Machine) { r.whenReady(m.Place.Node, func() { r.retire(old) }) })
}

// readyLook is how often an upgrade checks whether a new node is Ready.
const readyLook = time.Second

// whenReady waits until a node is Ready according to the API server.
func (r *replacement) whenReady(name string, then func()) {
	node, ok := store.Get[*corev1.Node](r.in.Store.View(), "", name)
	switch {
	case r.off:
	case ok && condition.NodeReady(node) && !slices.ContainsFunc(node.Spec.Taints, notReady):
		then()
	default:
		r.in.After(readyLook, func() { r.whenReady(name, then) })
	}
}

func notReady(t corev1.Taint) bool { return t.Key == corev1.TaintNodeNotReady }

// retire drains an old node and deletes its machine. If the drain fails, the upgrade stops, or the remaining pods end with the machine.
func (r *replacement) retire(old *cluster.Machine) {
	r.in.drain(old.Place.Node, r.how.Timeout, r.step, func(err error) {
		r.in.Because(r.in.Cause, "step", func() { r.drained(old, err) })
	})
}

func (r *replacement) drained(old *cluster.Machine, err error) {
	switch {
	case r.off:
	case err != nil && r.how.Then == "stop":
		r.in.world.failed(r.errand, fmt.Errorf("node %s could not be drained: %w", old.Place.Node, err))
	default:
		old.Delete(r.step, false)
		r.next()
	}
}

// successor returns the name of the node that replaces another: node-a-v2 for node-a, and node-a-v3 for that.
func (c *watched) successor(name string) string {
	if m := versioned.FindStringSubmatch(name); m != nil {
		name = m[1]
	}
	return c.FreeName(name+"-v", 2)
}

var versioned = lazy.Regexp(`^(.+)-v[0-9]+$`)
