package sim

import (
	"fmt"

	"statefulsim/scenarios"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// fault is a lasting effect of a step, until it is healed.
type fault struct {
	step string
	undo func()
}

// inject carries out the action of a step, and records how to undo it if it lasts.
func (w *world) inject(action scenarios.Action, step string, seq int) error {
	undo, err := w.do(action, step, seq)
	if err == nil && undo != nil {
		w.faults = append(w.faults, fault{step, undo})
	}
	return err
}

// do carries out an action now. undo ends a lasting effect, and is nil if there is none. seq is the event of the step.
func (w *world) do(action scenarios.Action, step string, seq int) (undo func(), err error) {
	switch a := action.(type) {
	case scenarios.Crash, scenarios.Reboot, scenarios.PowerOff, scenarios.RestartKubelet:
		return w.doToMachines(a, step)
	case scenarios.Autoscale:
		return w.Autoscale(a, step)
	case scenarios.DeleteMachine, scenarios.Reclaim, scenarios.JoinNode, scenarios.ReplaceNodes:
		return nil, w.doToFleet(a, step)
	case scenarios.FailPull:
		return w.failPull(a)
	case scenarios.Partition, scenarios.Hold, scenarios.Degrade, scenarios.FailDNS:
		return w.doToLinks(a, step, seq)
	case scenarios.Disk:
		return w.spoilDisks(a, step)
	case scenarios.Storage:
		return w.spoilStorage(a)
	case scenarios.LoseStorage:
		return nil, w.loseStorage(a.Driver, step)
	case scenarios.ObjectStore:
		w.Disks.Objects().Spoil(volume.StoreFault{Name: step, Is: a.Fault, Bucket: a.Bucket, By: a.By})
		return func() { w.Disks.Objects().Mend(step) }, nil
	case scenarios.Stop:
		return w.StopComponent(a.Component)
	case scenarios.Slow:
		return w.SlowComponent(a.Component, a.By)
	case scenarios.Stale:
		return w.StaleComponent(a.Component)
	case scenarios.People:
		e := w.errand(step)
		w.After(a.Need, func() { w.done(e) })
		return nil, nil
	case scenarios.Heal:
		w.healSteps(a.Step)
		return nil, nil
	}
	return w.doToPods(action, step, seq)
}

// doToPods carries out an action on pods and their containers.
func (w *world) doToPods(action scenarios.Action, step string, seq int) (undo func(), err error) {
	switch a := action.(type) {
	case scenarios.Kill:
		return nil, w.kill(a.Target, a.Container, "Error")
	case scenarios.OOMKill:
		return nil, w.kill(a.Target, a.Container, "OOMKilled")
	case scenarios.CrashLoop:
		return w.crashLoop(a)
	case scenarios.Hang:
		return w.hang(a, step, seq)
	case scenarios.SlowStart:
		return w.slowStart(a)
	case scenarios.FailProbe:
		return w.failProbe(a)
	case scenarios.SlowProbe:
		return w.slowProbe(a)
	case scenarios.Evict:
		return nil, w.evict(a.Target)
	case scenarios.NodePressureEvict:
		return nil, w.nodePressureEvict(a)
	case scenarios.DropTable:
		return nil, w.dropTable(a)
	case scenarios.Admin:
		return nil, w.administer(a, step)
	case scenarios.TransferLeadership:
		return nil, w.transferLeadership(a.Target)
	case scenarios.Timers:
		return w.Raft.SetTimers(w.setNamed(a.Set), a.How)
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
	for _, t := range w.terminals {
		if t.step == step {
			t.close()
			w.ended(step)
			return
		}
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
	seq := w.Tell(Event{Verb: trace.VerbHeal, Kind: trace.KindStep, Name: step, Reason: trace.ReasonHealed, Level: Headline})
	w.Healed = seq
	w.liveness.disturbed()
	w.Because(seq, "step", func() {
		for _, f := range over {
			f.undo()
		}
		w.ended(step)
	})
}
