package fault

import (
	"errors"
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/workload"
)

// dropTable sends a statement to the primary that deletes a table, or all. It returns an error if the primary refuses
// it at once.
func (f *Injector) dropTable(a scenarios.DropTable) error {
	processes, err := f.targets.Processes(a.Target, "")
	for _, p := range processes {
		database, can := p.Program.(workload.Dropper)
		if !can {
			return fmt.Errorf("pod %s runs no database with tables: set runs.%s.process to replicated",
				p.Sandbox.Name(), p.Sandbox.Set.Name)
		}
		f.site.Altered[f.site.DatabaseOf(p.Sandbox.Set)] = true
		database.Drop(a.Table, func(_ any, refused error) {
			if refused != nil {
				err = fmt.Errorf("pod %s: %w", p.Sandbox.Name(), refused)
			}
		})
	}
	return err
}

// administer runs a command of the database on members. The step is over when all have ended.
func (f *Injector) administer(a scenarios.Admin, step string) error {
	pods, err := f.targets.Pods(a.Target)
	for _, s := range pods {
		e := f.schedule.BeginErrand(step)
		s.Administer(a.Command, func(err error) {
			f.site.After(1, func() { e.Answer(err) }) // the step has not quite begun if the answer comes at once
		})
	}
	return err
}

// transferLeadership makes the primary of a pod's set hand over to the pod. If there is none, the pod is promoted.
func (f *Injector) transferLeadership(t scenarios.Target) error {
	processes, err := f.targets.Processes(t, "")
	switch {
	case err != nil:
		return err
	case len(processes) > 1:
		return fmt.Errorf("%s is %d pods, but only one can lead", t.Text, len(processes))
	}
	p := processes[0]
	heir, can := p.Program.(workload.Heir)
	primary := f.site.Failovers.PrimaryOf(p.Sandbox.Set)
	switch {
	case !can && p.Sandbox.Runs.Leads():
		return fmt.Errorf("pod %s runs %s, whose primary cannot be told to hand over", p.Sandbox.Name(),
			p.Sandbox.Runs.Name())
	case !can:
		return fmt.Errorf("pod %s does not belong to a set with a primary", p.Sandbox.Name())
	case primary == nil:
		return heir.TakeOver(nil)
	case primary == p:
		return errors.New("pod " + p.Sandbox.Name() + " is already the primary")
	}
	return heir.TakeOver(primary.Program.(workload.Member))
}

// endConnections closes the connections of clients to pods.
func (f *Injector) endConnections(t scenarios.Target) error {
	processes, err := f.targets.Processes(t, "")
	for _, p := range processes {
		f.clients.Disconnect(f.site.Cluster, p)
	}
	return err
}
