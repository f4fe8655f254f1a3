package steps

import (
	"statefulsim/scenarios"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// fault is a lasting effect of a step, until it is healed.
type fault struct {
	step string
	does scenarios.Action
	undo func()
}

// inject carries out the action of a step, and notes how to undo it if it lasts.
func (sc *Schedule) inject(s *State, seq int) error {
	undo, err := sc.world.Inject(s.in, s.Do, s.name, seq)
	if err == nil && undo != nil {
		sc.AddFault(s.name, s.Do, undo)
	}
	return err
}

// AddFault notes a fault that lasts until the step of this name is healed.
func (sc *Schedule) AddFault(step string, does scenarios.Action, undo func()) {
	sc.faults = append(sc.faults, fault{step, does, undo})
}

// HasFaults reports whether a fault is active.
func (sc *Schedule) HasFaults() bool { return len(sc.faults) > 0 }

// Heal ends the faults of the named step, or with "" of all steps, oldest first. It also stops their repetition.
func (sc *Schedule) Heal(name string) {
	sc.endRepetition(name)
	if name != "" {
		sc.heal(name)
		return
	}
	for len(sc.faults) > 0 {
		sc.heal(sc.faults[0].step)
	}
}

// heal ends a step's faults: it restores cut links, delivers held messages, powers machines on, and cancels running
// commands.
func (sc *Schedule) heal(step string) {
	sc.breakOff(step)
	if sc.terminals.Interrupt(step) {
		sc.ended(step)
		return
	}
	var over, rest []fault
	for _, f := range sc.faults {
		if f.step == step {
			over = append(over, f)
		} else {
			rest = append(rest, f)
		}
	}
	if len(over) == 0 {
		return
	}
	sc.faults = rest
	teller := sc.run
	if s := sc.Named(step); s != nil {
		teller = sc.teller(s)
	}
	seq := teller.Tell(trace.Event{
		Verb: trace.VerbHeal, Kind: trace.KindStep, Name: step, Reason: trace.ReasonHealed,
		Data: record.Healed{Fault: over[0].does}, Level: trace.Headline,
	})
	sc.world.Healed(seq)
	sc.run.Because(seq, "step", func() {
		for _, f := range over {
			f.undo()
		}
		sc.ended(step)
	})
}
