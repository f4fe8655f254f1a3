// Package request carries out the steps that are HTTP requests to an API server, such as the writes of a real kubectl
// in a served cluster.
package request

import (
	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// LevelOf returns the level of the events about a step.
func LevelOf(do scenarios.Action) trace.Level {
	if a, is := do.(scenarios.Request); is && a.Routine() {
		return trace.Detail
	}
	return trace.Headline
}
