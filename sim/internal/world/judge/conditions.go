// Package judge decides whether a run passes.
//
// After each step of the loop, [Invariants] checks what must always hold, [Conditions] checks the scenario's
// expectations, and [Liveness] checks whether the clusters recover. At the end, [Data] compares the clients' histories
// with what the databases have.
package judge

import (
	"statefulsim/scenarios"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/record"
)

// Conditions evaluates the conditions of a scenario: those of its expectations and notes, and those that steps wait
// for.
type Conditions struct {
	run      *core.Run
	scenario *scenarios.Scenario
	rec      *record.Recording
	dirty    *variable.Set
	factsOf  func(cluster string) scenarios.Facts

	watches map[*scenarios.Expr]*scenarios.Watch
	pending []*pending
	waiting []*waiting
	failed  bool
}

// waiting is a function to call when a condition holds.
type waiting struct {
	when  *scenarios.Expr
	reads variable.Set
	begin func()
}

// NewConditions begins to check the expectations of the recording's scenario.
func NewConditions(
	run *core.Run, rec *record.Recording, dirty *variable.Set, factsOf func(cluster string) scenarios.Facts,
) *Conditions {
	j := &Conditions{
		run: run, scenario: rec.Scenario, rec: rec, dirty: dirty, factsOf: factsOf,
		watches: map[*scenarios.Expr]*scenarios.Watch{},
	}
	j.expectAll()
	return j
}

// When calls then as soon as a condition holds.
func (j *Conditions) When(e *scenarios.Expr, then func()) {
	j.waiting = append(j.waiting, &waiting{e, variable.ReadBy(e), then})
}

// Failed reports whether an expectation has failed.
func (j *Conditions) Failed() bool { return j.failed }

// Check checks the latest step of the loop.
func (j *Conditions) Check() {
	j.judgeExpectations()
	var refused *scenarios.Expr // several steps may wait for the same condition
	for i := 0; i < len(j.waiting); i++ {
		wait := j.waiting[i]
		if !j.dirty.HasAny(wait.reads) || wait.when == refused {
			continue
		}
		if refused = wait.when; j.holds(wait.when) {
			refused = nil
			j.waiting = append(j.waiting[:i], j.waiting[i+1:]...)
			i--
			wait.begin()
		}
	}
}

// Evaluate evaluates a condition once. If it is false, saw has the decisive values.
func (j *Conditions) Evaluate(e *scenarios.Expr) (holds bool, saw string) {
	if _, watched := j.watches[e]; !watched {
		defer delete(j.watches, e)
	}
	holds, why := j.verdict(e)
	return holds, why.text.String()
}

// facts returns what an expression reads.
func (j *Conditions) facts(e *scenarios.Expr) scenarios.Facts { return j.factsOf(e.Cluster) }

// holds evaluates an expression. It returns false if that is impossible.
func (j *Conditions) holds(e *scenarios.Expr) bool {
	watch := j.watches[e]
	if watch == nil {
		watch = e.Watch()
		j.watches[e] = watch
	}
	return watch.Holds(j.facts(e))
}
