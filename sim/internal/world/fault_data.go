package world

import (
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/workload"
)

// dropTable sends a statement to the primary that deletes a table, or all. It returns an error if the primary refuses it at once.
func (c *watched) dropTable(a scenarios.DropTable) error {
	processes, err := c.processes(a.Target, "")
	for _, p := range processes {
		database, can := p.Program.(workload.Dropper)
		if !can {
			return fmt.Errorf("pod %s runs no database with tables: set runs.%s.process to replicated", p.Sandbox.Name(), p.Sandbox.Set.Name)
		}
		c.Altered[c.databaseOf(p.Sandbox.Set)] = true
		database.Drop(a.Table, func(_ any, refused error) {
			if refused != nil {
				err = fmt.Errorf("pod %s: %w", p.Sandbox.Name(), refused)
			}
		})
	}
	return err
}

// administer runs a command of the database on members. The step is over when all have ended.
func (c *watched) administer(a scenarios.Admin, step string) error {
	pods, err := c.pods(a.Target)
	for _, s := range pods {
		e := c.world.errand(step)
		s.Administer(a.Command, func(err error) {
			c.After(1, func() { // the step has not quite begun if the answer comes at once
				if s := c.world.stepNamed(step); s != nil && !e.off {
					c.world.answered(s, err)
				} else if err != nil {
					c.world.failed(e, err)
				}
				c.world.done(e)
			})
		})
	}
	return err
}
