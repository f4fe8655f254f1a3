//go:build slim

package workshop

import (
	"context"

	"statefulsim/scenarios"
	"statefulsim/scenarios/slim"
)

// survive needs the drills of the whole program.
func (*Verdict) survive(context.Context, *scenarios.Scenario, func(Stage)) error { panic(slim.Leave()) }
