package steps

import (
	"slices"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/internal/world/request"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// State is a step of the scenario with its progress.
type State struct {
	*scenarios.Step
	name      string
	in        *cluster.Cluster // the cluster that it is done to
	due       bool             // its condition has held, and it begins after a delay
	begun     bool             // it has begun at least once
	over      bool             // its fault is healed or its command has ended, and it is not repeated
	next      *engine.Event    // its next repetition, or nil
	waits     int              // how many of the steps that it follows are not over
	result    record.StepResult
	followers []*State
	reply     func(request.Answer) // gets the answer to its request; may be nil
}

// Result returns what has become of the step so far.
func (s *State) Result() record.StepResult { return s.result }

// teller returns whose events those about the step are: its cluster's, or those of the whole run.
func (sc *Schedule) teller(s *State) *core.Run {
	if lang.Global(s.Do) {
		return sc.run
	}
	return s.in.Run
}

// begin carries out a step, and queues its end and its repetition.
func (sc *Schedule) begin(s *State) {
	again := s.begun
	s.begun, sc.disrupted = true, true
	if !again {
		s.result.Began, s.result.From = true, sc.run.Now()
	}
	sc.repeat(s)
	sc.world.Began(s.name)
	seq := sc.teller(s).Tell(trace.Event{
		Verb: trace.VerbBegin, Kind: trace.KindStep, Name: s.name, Reason: trace.ReasonStep, Detail: lang.Brief(s.Do),
		Data: began(s.Do), Level: request.LevelOf(s.Do),
	})
	sc.run.Because(seq, "step", func() {
		if command, ok := s.Do.(scenarios.Kubectl); ok {
			sc.terminals.Run(s.in, command, s.name, func(err error) {
				sc.run.Because(seq, "step", func() { sc.answered(s, err) })
			})
		} else if call, ok := s.Do.(scenarios.Request); ok {
			if answer := request.Do(s.in, call, s.name); s.reply != nil {
				s.reply(answer)
			}
		} else if err := sc.inject(s, seq); err != nil {
			sc.refused(s, err, again)
			return
		}
		if s.For > 0 {
			sc.run.After(s.For, func() { sc.heal(s.name) })
		}
		sc.stepOver(s)
	})
}

// repeat queues the next repetition of a step.
func (sc *Schedule) repeat(s *State) {
	s.next = nil
	at := sc.run.Now() + s.Every
	if s.Every > 0 && (at < sc.scenario.For || sc.scenario.OpenEnded()) && (s.Until == 0 || at < s.Until) {
		s.next = sc.run.Loop.Push(at, func() { sc.run.Because(0, "step", func() { sc.begin(s) }) })
	}
}

// endRepetition stops the repetition of the named step, or with "" of all steps that have begun.
func (sc *Schedule) endRepetition(name string) {
	for _, s := range sc.steps {
		if s.next != nil && (name == "" || s.name == name) {
			s.next.Cancel()
			s.next = nil
			sc.stepOver(s)
		}
	}
}

// stepOver starts the steps that follow this one if it is over: if it is not repeated, and none of its effects last.
func (sc *Schedule) stepOver(s *State) {
	if !s.begun || s.over || s.next != nil || sc.underWay(s.name) || s.stopsRunbook() {
		return
	}
	s.over = true
	s.result.Over, s.result.Until = true, sc.run.Now()
	cause := sc.run.Cause
	for _, f := range s.followers {
		typedTogether := sc.scenario.Planned > 0 && s.Optional && f.Optional
		if typedTogether && s.result.Failed != "" { // as with && in a shell
			continue
		}
		if f.waits--; f.waits == 0 {
			sc.run.Loop.Push(sc.run.Now()+f.After+1, func() { sc.run.Because(cause, "step", func() { sc.begin(f) }) })
		}
	}
}

// stopsRunbook reports whether people cannot go on with a runbook because this step of it has failed.
func (s *State) stopsRunbook() bool { return s.Phase != "" && !s.Optional && s.result.Failed != "" }

// underWay reports whether a fault of the step is still active, or its command is still running.
func (sc *Schedule) underWay(step string) bool {
	return slices.ContainsFunc(sc.faults, func(f fault) bool { return f.step == step }) ||
		sc.terminals.Busy(step) || sc.works(step)
}

// ended is called when an effect of a step has ended.
func (sc *Schedule) ended(step string) {
	if s := sc.Named(step); s != nil {
		sc.stepOver(s)
	}
}

// began returns the data of the event with which a step begins.
func began(do scenarios.Action) any {
	if _, is := do.(scenarios.Request); is {
		return record.Requested{}
	}
	return nil
}
