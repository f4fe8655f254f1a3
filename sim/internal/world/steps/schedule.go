// Package steps decides when each step of a scenario begins, is repeated, is healed and is over. What an action does is
// in package fault.
package steps

import (
	"fmt"
	"slices"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/internal/world/request"
	"statefulsim/sim/internal/world/terminal"
	"statefulsim/sim/record"
)

// World is what a schedule needs from the rest of a run.
type World interface {
	// Cluster returns the cluster of this name, or the first one.
	Cluster(name string) *cluster.Cluster
	// Inject carries out an action because of event seq. undo ends a lasting effect, and is nil if there is none.
	Inject(in *cluster.Cluster, action scenarios.Action, step string, seq int) (undo func(), err error)
	// When calls then as soon as a condition holds.
	When(condition *scenarios.Expr, then func())
	// Began is called each time that a step begins.
	Began(step string)
	// Healed is called with the event that heals the faults of a step, before they are undone.
	Healed(seq int)
	// ErrandDone is called when an errand is over.
	ErrandDone()
}

// Schedule has the steps of a run, with their effects that last.
type Schedule struct {
	run       *core.Run
	scenario  *scenarios.Scenario
	rec       *record.Recording
	terminals *terminal.Terminals
	world     World

	steps     []*State
	named     map[string]*State // the first step of each name
	faults    []fault           // the active ones, oldest first
	errands   []*Errand         // the running ones
	disrupted bool
}

// NewSchedule returns a schedule without steps.
func NewSchedule(run *core.Run, rec *record.Recording, terminals *terminal.Terminals, w World) *Schedule {
	return &Schedule{
		run: run, scenario: rec.Scenario, rec: rec, terminals: terminals, world: w, named: map[string]*State{},
	}
}

// Add queues further steps of the scenario: those at a fixed time, those that wait for a condition, and those that
// follow others.
func (sc *Schedule) Add(steps []scenarios.Step) {
	known := len(sc.steps)
	for i := range steps {
		step := &steps[i]
		name := step.Name
		if name == "" {
			name = fmt.Sprintf("step %d", known+i+1)
		}
		sc.addStep(step, name)
	}
	for _, s := range sc.steps[known:] {
		begin := func() { sc.run.Because(0, "step", func() { sc.begin(s) }) }
		switch {
		case s.When != nil:
			sc.world.When(s.When, func() {
				s.due = true
				sc.run.Loop.Push(sc.run.Now()+s.After+1, begin)
			})
		case len(s.Follows) > 0:
			s.waits = len(s.Follows)
			for _, name := range s.Follows {
				if first := sc.Named(name); first != nil {
					first.followers = append(first.followers, s)
				}
			}
		default:
			sc.run.Loop.Push(s.At, begin)
		}
	}
}

// AddLive queues a step of a live world, which has a name and a fixed time. It returns the instant at which the step
// will begin. If the step is a request, reply gets the answer.
func (sc *Schedule) AddLive(step *scenarios.Step, reply func(request.Answer)) (*State, time.Duration) {
	s := sc.addStep(step, step.Name)
	s.reply = reply
	return s, sc.run.Loop.Push(step.At, func() { sc.run.Because(0, "step", func() { sc.begin(s) }) }).At
}

func (sc *Schedule) addStep(step *scenarios.Step, name string) *State {
	s := &State{Step: step, name: name, in: sc.world.Cluster(step.Cluster())}
	if sc.steps = append(sc.steps, s); sc.named[name] == nil {
		sc.named[name] = s
	}
	return s
}

// Forget removes a step that is over, so that a long session does not fill the memory.
func (sc *Schedule) Forget(s *State) {
	delete(sc.named, s.name)
	for i, other := range slices.Backward(sc.steps) {
		if other == s {
			sc.steps = slices.Delete(sc.steps, i, i+1)
			return
		}
	}
}

// All returns the steps in the order in which they were added.
func (sc *Schedule) All() []*State { return sc.steps }

// AnyBegun reports whether a step has begun.
func (sc *Schedule) AnyBegun() bool { return sc.disrupted }

// Busy reports whether a step is about to begin, will be repeated, or has an effect that will end by itself.
func (sc *Schedule) Busy() bool { return slices.ContainsFunc(sc.steps, sc.goesOn) }

// Named returns the first step of this name, or nil.
func (sc *Schedule) Named(name string) *State { return sc.named[name] }

// MoreToCome reports whether it is certain that a step begins later, or that a fault ends at a set time.
func (sc *Schedule) MoreToCome() bool {
	return slices.ContainsFunc(sc.steps, func(s *State) bool {
		// The start of a future step is known, unless it depends on a condition or on the end of another step.
		return sc.goesOn(s) || !s.begun && s.When == nil && s.waits == 0
	})
}

// goesOn reports whether the step will certainly do something later: it is about to begin, it is repeated, or its fault
// ends at a set time.
func (sc *Schedule) goesOn(s *State) bool {
	if s.begun {
		return s.next != nil || s.For > 0 && sc.underWay(s.name) || sc.works(s.name)
	}
	return s.due || len(s.Follows) > 0 && s.waits == 0
}
