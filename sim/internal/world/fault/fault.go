// Package fault carries out the actions of steps: it kills containers, cuts links, fills disks and so on. An action
// that lasts returns the function that ends it, so faults can overlap and heal separately.
//
// To add one, see "A fault" in docs/development.md.
package fault

import (
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/world/client"
	"statefulsim/sim/internal/world/cloud"
	"statefulsim/sim/internal/world/site"
	"statefulsim/sim/internal/world/steps"
	"statefulsim/sim/internal/world/target"
	"statefulsim/sim/internal/world/terminal"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/record"
	"statefulsim/volume"
)

// Injector carries out actions in one cluster.
type Injector struct {
	site     *site.Site
	targets  target.Resolver
	fleet    *cloud.Fleet
	schedule *steps.Schedule
	clients  *client.Pool
	rec      *record.Recording
	dirty    *variable.Set
	clusters []*cluster.Cluster // all of the run
}

// Config has the parts of a run that the injectors of all clusters use.
type Config struct {
	Clusters  []*cluster.Cluster
	Schedule  *steps.Schedule
	Terminals *terminal.Terminals
	Clients   *client.Pool
	Recording *record.Recording
	Dirty     *variable.Set
}

// NewInjector returns the injector of a cluster.
func NewInjector(s *site.Site, c Config) *Injector {
	return &Injector{
		site: s, targets: target.In(s), fleet: cloud.New(s, c.Schedule, c.Terminals, c.Recording),
		schedule: c.Schedule, clients: c.Clients, rec: c.Recording, dirty: c.Dirty, clusters: c.Clusters,
	}
}

// Inject carries out an action now. undo ends a lasting effect, and is nil if there is none. seq is the event of the
// step.
func (f *Injector) Inject(action scenarios.Action, step string, seq int) (undo func(), err error) {
	switch a := action.(type) {
	case scenarios.Crash, scenarios.Reboot, scenarios.PowerOff, scenarios.RestartKubelet:
		return f.doToMachines(a, step)
	case scenarios.Autoscale:
		return f.site.Autoscale(a, step)
	case scenarios.DeleteMachine, scenarios.Reclaim, scenarios.JoinNode, scenarios.ReplaceNodes:
		return nil, f.fleet.Do(a, step)
	case scenarios.FailPull:
		return f.failPull(a)
	case scenarios.Partition, scenarios.Hold, scenarios.Degrade, scenarios.FailDNS:
		return f.doToLinks(a, step, seq)
	case scenarios.Disk:
		return f.spoilDisks(a, step)
	case scenarios.Storage:
		return f.spoilStorage(a)
	case scenarios.LoseStorage:
		return nil, f.loseStorage(a.Driver, step)
	case scenarios.ObjectStore:
		f.site.Disks.Objects().Spoil(volume.StoreFault{Name: step, Is: a.Fault, Bucket: a.Bucket, By: a.By})
		return func() { f.site.Disks.Objects().Mend(step) }, nil
	case scenarios.Stop:
		return f.site.StopComponent(a.Component)
	case scenarios.Slow:
		return f.site.SlowComponent(a.Component, a.By)
	case scenarios.Stale:
		return f.site.StaleComponent(a.Component)
	case scenarios.Demote, scenarios.Promote, scenarios.Follow, scenarios.CutOver:
		return nil, f.site.Standbys.Begin(a, step)
	case scenarios.People:
		f.site.After(a.Need, f.schedule.BeginErrand(step).Done)
		return nil, nil
	case scenarios.CopyClaim:
		return nil, f.site.CopyClaim(a.Claim, f.site.Sibling(a.To), a.Retain)
	case scenarios.MoveClient:
		return nil, f.clients.Move(a)
	case scenarios.Heal:
		f.schedule.Heal(a.Step)
		return nil, nil
	}
	return f.doToPods(action, step, seq)
}

// doToPods carries out an action on pods and their containers.
func (f *Injector) doToPods(action scenarios.Action, step string, seq int) (undo func(), err error) {
	switch a := action.(type) {
	case scenarios.Kill:
		return nil, f.kill(a.Target, a.Container, "Error")
	case scenarios.OOMKill:
		return nil, f.kill(a.Target, a.Container, "OOMKilled")
	case scenarios.CrashLoop:
		return f.crashLoop(a)
	case scenarios.Hang:
		return f.hang(a, step, seq)
	case scenarios.SlowStart:
		return f.slowStart(a)
	case scenarios.FailProbe:
		return f.failProbe(a)
	case scenarios.SlowProbe:
		return f.slowProbe(a)
	case scenarios.Evict:
		return nil, f.evict(a.Target)
	case scenarios.NodePressureEvict:
		return nil, f.nodePressureEvict(a)
	case scenarios.EndConnections:
		return nil, f.endConnections(a.Target)
	case scenarios.DropTable:
		return nil, f.dropTable(a)
	case scenarios.Admin:
		return nil, f.administer(a, step)
	case scenarios.TransferLeadership:
		return nil, f.transferLeadership(a.Target)
	case scenarios.Timers:
		return f.site.Raft.SetTimers(f.targets.SetNamed(a.Set), a.How)
	}
	panic(fmt.Sprintf("sim: unknown action %T", action))
}

func undoAll(undos []func()) func() {
	return func() {
		for _, undo := range undos {
			undo()
		}
	}
}
