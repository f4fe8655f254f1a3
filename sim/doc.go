// Package sim runs a scenario in virtual time, and returns a [Recording] of all that happened.
//
//	s, err := scenarios.Single(scenarios.Find("primary-crash"))
//	…
//	rec, err := sim.Run(ctx, s, sim.Options{Seed: 1})
//
// The same scenario and seed give the same trace, byte for byte. A process runs one scenario at a time.
//
// [Validate] checks a scenario without running it. [Start] and [Hold] give a world that real programs can use while it
// runs; to test an operator, use package simtest instead.
//
// The directory docs/example has a complete program, and docs/architecture.md explains the other packages.
package sim
