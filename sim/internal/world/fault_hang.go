package world

import (
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// hang suspends the processes of a container until the fault is healed or they are killed.
func (c *watched) hang(a scenarios.Hang, step string, seq int) (undo func(), err error) {
	processes, err := c.processes(a.Target, a.Container)
	if err != nil {
		return nil, err
	}
	hangs := make([]*cluster.Hang, len(processes))
	for i, p := range processes {
		hangs[i] = p.Hang(step, seq)
	}
	return func() {
		for i, p := range processes {
			p.Continue(hangs[i])
		}
	}, nil
}
