//go:build slim

package workloads

import (
	"statefulsim/controller/slim"
	"statefulsim/scenarios/software/profile"
)

// The slim program lacks the rules of sim check, by which software is recognised.
type unkept struct{}

func (*Known) recognise([]*Workload, *profile.Catalogue, map[*Workload]string) ([]*Database, error) {
	panic(slim.Leave())
}

func roleOf(_, _ string) (is, primary bool) { panic(slim.Leave()) }
