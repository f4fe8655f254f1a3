package fault

import (
	"cmp"
	"fmt"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// doToMachines carries out an action on machines: a power failure, a shutdown, a reboot, or a restart of the kubelet.
func (f *Injector) doToMachines(action scenarios.Action, step string) (undo func(), err error) {
	switch a := action.(type) {
	case scenarios.Crash:
		return f.crash(a.Target, step)
	case scenarios.Reboot:
		return f.down(a.Target, cluster.Outage{Step: step, Reboot: true})
	case scenarios.PowerOff:
		return f.down(a.Target, cluster.Outage{Step: step, Off: true})
	}
	return nil, f.restartKubelets(action.(scenarios.RestartKubelet).Target)
}

// down takes the machines of a target down. undo boots those that are still down because of this.
func (f *Injector) down(t scenarios.Target, why cluster.Outage) (undo func(), err error) {
	machines, err := f.targets.Machines(t)
	if err != nil {
		return nil, err
	}
	return f.downAll(machines, t, why)
}

func (f *Injector) downAll(
	machines []*cluster.Machine, t scenarios.Target, why cluster.Outage,
) (undo func(), err error) {
	orderly := why.Reboot || why.Off
	machines = slices.DeleteFunc(machines, func(m *cluster.Machine) bool {
		return m.Down != nil || orderly && m.Leaving()
	})
	if len(machines) == 0 {
		return nil, fmt.Errorf("%s is already down", t.Text)
	}
	for _, m := range machines {
		if orderly {
			m.ShutDown(why)
		} else {
			m.GoDown(why)
		}
	}
	return func() {
		for _, m := range machines {
			m.Restore()
		}
	}, nil
}

// crash cuts the power of machines, and of whole clusters.
func (f *Injector) crash(t scenarios.Target, step string) (undo func(), err error) {
	side, err := f.targets.Side(t)
	if err != nil {
		return nil, err
	}
	var undos []func()
	for _, name := range side.Clusters {
		if lost := cmp.Or(f.site.Sibling(name), f.clusters[0]); !lost.Powerless() {
			undos = append(undos, f.lose(lost, step))
		}
	}
	switch rest, err := f.downAll(f.targets.MachinesIn(side), t, cluster.Outage{Step: step}); {
	case err == nil:
		undos = append(undos, rest)
	case undos == nil:
		return nil, err
	}
	return undoAll(undos), nil
}

// lose cuts the power of the whole cluster.
func (f *Injector) lose(c *cluster.Cluster, step string) (undo func()) {
	tell := func(verb, reason string, then func()) {
		f.dirty.Add(variable.Clusters)
		c.Because(c.Tell(trace.Event{
			Verb: verb, Kind: trace.KindCluster, Name: c.ClusterName, Reason: reason, Level: trace.Headline,
		}), c.Actor, then)
	}
	rec, at := f.rec, len(f.rec.Blackouts)
	rec.Blackouts = append(rec.Blackouts, record.Blackout{Cluster: c.ClusterName, From: c.Now()})
	var restore func()
	tell(trace.VerbCrash, trace.ReasonPowerLost, func() { restore = c.Lose(step) })
	return func() {
		rec.Blackouts[at].Until = c.Now()
		tell(trace.VerbBoot, trace.ReasonPowerBack, restore)
	}
}
