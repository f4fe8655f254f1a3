//go:build slim

package workshop

import (
	"context"

	"statefulsim/controller/slim"
	"statefulsim/scenarios"
)

// survive needs the drills of the whole program.
func (*Verdict) survive(context.Context, *scenarios.Scenario, func(Stage)) error { panic(slim.Leave()) }
