// Package cloud does what a cloud provider does to a cluster's machines: it adds, deletes, reclaims and upgrades them.
package cloud

import (
	"fmt"
	"slices"
	"time"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/world/site"
	"statefulsim/sim/internal/world/steps"
	"statefulsim/sim/internal/world/target"
	"statefulsim/sim/internal/world/terminal"
	"statefulsim/sim/record"
)

// Fleet changes the machines of one cluster.
type Fleet struct {
	cluster   *cluster.Cluster
	targets   target.Resolver
	schedule  *steps.Schedule
	terminals *terminal.Terminals
	rec       *record.Recording

	upgrade *replacement // the latest upgrade of nodes, or nil
}

// New returns the fleet of a cluster.
func New(s *site.Site, schedule *steps.Schedule, terminals *terminal.Terminals, rec *record.Recording) *Fleet {
	return &Fleet{cluster: s.Cluster, targets: target.In(s), schedule: schedule, terminals: terminals, rec: rec}
}

// Do adds or removes machines.
func (f *Fleet) Do(action scenarios.Action, step string) error {
	switch a := action.(type) {
	case scenarios.JoinNode:
		return f.joinNode(a, step)
	case scenarios.ReplaceNodes:
		return f.replaceNodes(a, step)
	case scenarios.Reclaim:
		return f.reclaim(a, step)
	}
	a := action.(scenarios.DeleteMachine)
	machines, err := f.present(a.Target)
	for _, m := range machines {
		m.Delete(step, a.KeepsNode)
	}
	return err
}

// present returns the machines of a target that were not deleted.
func (f *Fleet) present(t scenarios.Target) ([]*cluster.Machine, error) {
	machines, err := f.targets.Machines(t)
	if err == nil && len(machines) == 0 {
		err = fmt.Errorf("%s was already deleted", t.Text)
	}
	return machines, err
}

// joinNode requests a new machine.
func (f *Fleet) joinNode(a scenarios.JoinNode, step string) error {
	if f.cluster.HasNode(a.Name) {
		return fmt.Errorf("node %s already exists", a.Name)
	}
	if a.Like != "" && f.cluster.MachineOf[a.Like] == nil {
		return fmt.Errorf("there is no node %s", a.Like)
	}
	e := f.schedule.BeginErrand(step)
	joined := func(*cluster.Machine) { e.Done() }
	if a.Like != "" {
		f.cluster.JoinLike(f.cluster.MachineOf[a.Like], a.Name, a.Ready, joined)
		return nil
	}
	n := f.cluster.Scenario.Cluster.Nodes[0]
	n.Name, n.Zone, n.Labels, n.Taints = a.Name, a.Zone, a.NodeLabels(), a.NodeTaints()
	f.cluster.Join(n, a.Ready, joined)
	return nil
}

// reclaim removes spot machines. First it sends the notice, with its consequences.
func (f *Fleet) reclaim(a scenarios.Reclaim, step string) error {
	machines, err := f.present(a.Target)
	if err != nil {
		return err
	}
	e := f.schedule.BeginErrand(step)
	for _, m := range machines {
		switch a.Answer {
		case "drain":
			f.drain(m.Place.Node, a.Notice, step, func(error) {})
		case "shutDown":
			m.Delete(step, false)
		}
	}
	f.cluster.After(a.Notice, func() {
		for _, m := range machines {
			m.Vanish(step)
		}
		e.Done()
	})
	return nil
}

// drain runs kubectl drain on a node, and records it. ended gets the result.
func (f *Fleet) drain(node string, timeout time.Duration, step string, ended func(error)) {
	rec, at := f.rec, len(f.rec.Drains)
	rec.Drains = append(rec.Drains, record.Drain{
		Step: slices.Index(f.schedule.All(), f.schedule.Named(step)), Node: node, From: f.cluster.Now(),
	})
	f.typed(drainLine(node, timeout), step, func(err error) {
		d := &rec.Drains[at]
		d.Over, d.Until, d.Failed = true, f.cluster.Now(), err != nil
		ended(err)
	})
}

func drainLine(node string, timeout time.Duration) string {
	return fmt.Sprintf("drain %s --ignore-daemonsets --delete-emptydir-data --force --timeout=%v", node, timeout)
}

// typed runs a line of kubectl for a step.
func (f *Fleet) typed(line, step string, ended func(error)) {
	do, err := cmdline.Parse(line)
	if err != nil {
		f.cluster.Fail(line, err)
	}
	f.terminals.Run(f.cluster, scenarios.Kubectl{Line: line, Do: do}, step, ended)
}
