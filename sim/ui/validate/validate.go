// Package validate finds what is wrong with scenarios that the parser has accepted, without running them.
package validate

import (
	"slices"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
)

// Findings are mistakes and warnings, without duplicates.
type Findings struct{ Problems, Warnings scenarios.Problems }

// Err returns the problems as an error, or nil if there are none.
func (f Findings) Err() error {
	if len(f.Problems) == 0 {
		return nil
	}
	return f.Problems
}

// Runs checks the objects, the alerting rules and the patterns in the faults of runs.
func Runs(runs []*scenarios.Scenario) (f Findings) {
	for _, s := range runs {
		f.Warnings = with(f.Warnings, slices.Concat(sim.Warnings(s), alerts.Warnings(s), idlePatterns(s)))
		f.Problems = with(f.Problems, slices.Concat(sim.Validate(s), alerts.Validate(s)))
	}
	return f
}

// Lesson returns what would make a lesson better, and what the API server would reject of the solutions of its task.
func Lesson(l *lang.Lesson) Findings {
	f := Findings{Warnings: l.Advice, Problems: with(nil, sim.Validate(l.Task.Solution))}
	for _, attempt := range l.Task.Wrong {
		f.Problems = with(f.Problems, sim.Validate(attempt.Run))
	}
	return f
}

func with(all, more []scenarios.Problem) []scenarios.Problem {
	for _, p := range more {
		if !slices.Contains(all, p) {
			all = append(all, p)
		}
	}
	return all
}
