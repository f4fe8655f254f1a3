package world

import (
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// fault is a lasting effect of a step, until it is healed.
type fault struct {
	step string
	does scenarios.Action
	undo func()
}

// inject carries out the action of a step, and records how to undo it if it lasts.
func (c *watched) inject(action scenarios.Action, step string, seq int) error {
	undo, err := c.do(action, step, seq)
	if err == nil && undo != nil {
		c.world.faults = append(c.world.faults, fault{step, action, undo})
	}
	return err
}

// do carries out an action now. undo ends a lasting effect, and is nil if there is none. seq is the event of the step.
func (c *watched) do(action scenarios.Action, step string, seq int) (undo func(), err error) {
	switch a := action.(type) {
	case scenarios.Crash, scenarios.Reboot, scenarios.PowerOff, scenarios.RestartKubelet:
		return c.doToMachines(a, step)
	case scenarios.Autoscale:
		return c.Autoscale(a, step)
	case scenarios.DeleteMachine, scenarios.Reclaim, scenarios.JoinNode, scenarios.ReplaceNodes:
		return nil, c.doToFleet(a, step)
	case scenarios.FailPull:
		return c.failPull(a)
	case scenarios.Partition, scenarios.Hold, scenarios.Degrade, scenarios.FailDNS:
		return c.doToLinks(a, step, seq)
	case scenarios.Disk:
		return c.spoilDisks(a, step)
	case scenarios.Storage:
		return c.spoilStorage(a)
	case scenarios.LoseStorage:
		return nil, c.loseStorage(a.Driver, step)
	case scenarios.ObjectStore:
		c.Disks.Objects().Spoil(volume.StoreFault{Name: step, Is: a.Fault, Bucket: a.Bucket, By: a.By})
		return func() { c.Disks.Objects().Mend(step) }, nil
	case scenarios.Stop:
		return c.StopComponent(a.Component)
	case scenarios.Slow:
		return c.SlowComponent(a.Component, a.By)
	case scenarios.Stale:
		return c.StaleComponent(a.Component)
	case scenarios.Demote, scenarios.Promote, scenarios.Follow, scenarios.CutOver:
		return nil, c.doToSides(a, step)
	case scenarios.People:
		e := c.world.errand(step)
		c.After(a.Need, func() { c.world.done(e) })
		return nil, nil
	case scenarios.CopyClaim:
		return nil, c.CopyClaim(a.Claim, c.Sibling(a.To), a.Retain)
	case scenarios.MoveClient:
		return nil, c.world.moveClient(a)
	case scenarios.Heal:
		c.world.healSteps(a.Step)
		return nil, nil
	}
	return c.doToPods(action, step, seq)
}

// doToPods carries out an action on pods and their containers.
func (c *watched) doToPods(action scenarios.Action, step string, seq int) (undo func(), err error) {
	switch a := action.(type) {
	case scenarios.Kill:
		return nil, c.kill(a.Target, a.Container, "Error")
	case scenarios.OOMKill:
		return nil, c.kill(a.Target, a.Container, "OOMKilled")
	case scenarios.CrashLoop:
		return c.crashLoop(a)
	case scenarios.Hang:
		return c.hang(a, step, seq)
	case scenarios.SlowStart:
		return c.slowStart(a)
	case scenarios.FailProbe:
		return c.failProbe(a)
	case scenarios.SlowProbe:
		return c.slowProbe(a)
	case scenarios.Evict:
		return nil, c.evict(a.Target)
	case scenarios.NodePressureEvict:
		return nil, c.nodePressureEvict(a)
	case scenarios.EndConnections:
		return nil, c.endConnections(a.Target)
	case scenarios.DropTable:
		return nil, c.dropTable(a)
	case scenarios.Admin:
		return nil, c.administer(a, step)
	case scenarios.TransferLeadership:
		return nil, c.transferLeadership(a.Target)
	case scenarios.Timers:
		return c.Raft.SetTimers(c.setNamed(a.Set), a.How)
	}
	panic(fmt.Sprintf("sim: unknown action %T", action))
}

// healSteps ends the faults of the named step, or with "" of all steps, oldest first. It also stops their repetition.
func (w *world) healSteps(name string) {
	w.endRepetition(name)
	if name != "" {
		w.heal(name)
		return
	}
	for len(w.faults) > 0 {
		w.heal(w.faults[0].step)
	}
}

// heal ends a step's faults: it restores cut links, delivers held messages, powers machines on, and cancels running commands.
func (w *world) heal(step string) {
	w.breakOff(step)
	if running := w.terminalsOf(step); len(running) > 0 {
		running[0].close()
		w.ended(step)
		return
	}
	var over, rest []fault
	for _, f := range w.faults {
		if f.step == step {
			over = append(over, f)
		} else {
			rest = append(rest, f)
		}
	}
	if len(over) == 0 {
		return
	}
	w.faults = rest
	teller := w.Run
	if s := w.stepNamed(step); s != nil {
		teller = s.teller()
	}
	seq := teller.Tell(Event{Verb: trace.VerbHeal, Kind: trace.KindStep, Name: step, Reason: trace.ReasonHealed, Data: Healed{Fault: over[0].does}, Level: Headline})
	w.healed = seq
	for _, c := range w.clusters {
		c.Healed = seq
	}
	w.liveness.disturbed()
	w.Because(seq, "step", func() {
		for _, f := range over {
			f.undo()
		}
		w.ended(step)
	})
}
