package world

import (
	"fmt"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// doToMachines carries out an action on machines: a power failure, a shutdown, a reboot, or a restart of the kubelet.
func (c *watched) doToMachines(action scenarios.Action, step string) (undo func(), err error) {
	switch a := action.(type) {
	case scenarios.Crash:
		return c.crash(a.Target, step)
	case scenarios.Reboot:
		return c.down(a.Target, cluster.Outage{Step: step, Reboot: true})
	case scenarios.PowerOff:
		return c.down(a.Target, cluster.Outage{Step: step, Off: true})
	}
	return nil, c.restartKubelets(action.(scenarios.RestartKubelet).Target)
}

// down takes the machines of a target down. undo boots those that are still down because of this.
func (c *watched) down(t scenarios.Target, why cluster.Outage) (undo func(), err error) {
	machines, err := c.machinesOf(t)
	if err != nil {
		return nil, err
	}
	return c.downAll(machines, t, why)
}

func (c *watched) downAll(machines []*cluster.Machine, t scenarios.Target, why cluster.Outage) (undo func(), err error) {
	orderly := why.Reboot || why.Off
	machines = slices.DeleteFunc(machines, func(m *cluster.Machine) bool { return m.Down != nil || orderly && m.Leaving() })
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
