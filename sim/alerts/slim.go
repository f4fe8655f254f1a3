//go:build slim

package alerts

import (
	"context"

	"statefulsim/controller/slim"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts/verdict"
)

// The slim program has nothing of Prometheus. It answers only for scenarios that have nothing to do with alerts.
func leaveForAlerts(s *scenarios.Scenario) {
	if Wanted(s) || s.Alerts.Alertmanager != nil || len(questions(s)) > 0 {
		slim.Leave()
	}
}

// Validate finds no mistake in a scenario without alerts.
func Validate(s *scenarios.Scenario) scenarios.Problems {
	leaveForAlerts(s)
	return nil
}

// Warnings finds nothing odd in a scenario without alerts.
func Warnings(s *scenarios.Scenario) scenarios.Problems { return Validate(s) }

// Attach has nothing to do for a scenario without alerts.
func Attach(_ context.Context, rec *sim.Recording, _ sim.Options) error {
	leaveForAlerts(rec.Scenario)
	return nil
}

// Observation is what Observe returns in the whole program.
type Observation interface {
	Hurt() bool
	Judge(context.Context, any) (*verdict.Verdict, error)
}

// Observe needs the whole program.
func Observe(context.Context, *sim.Recording, sim.Options) (Observation, error) { panic(slim.Leave()) }
