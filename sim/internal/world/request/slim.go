//go:build slim

package request

import (
	"statefulsim/controller/slim"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// Answer is empty in the slim program, which has no requests: package api brings many more of Kubernetes' types.
type Answer struct{}

// Do leaves the run to the whole program.
func Do(*cluster.Cluster, scenarios.Request, string) Answer { panic(slim.Leave()) }
