//go:build slim

package world

import (
	"statefulsim/controller/slim"
	"statefulsim/scenarios"
)

// The slim program has neither Live nor the requests that it records: package api brings many more of Kubernetes' types.
type apiAnswer struct{}

func (*watched) request(scenarios.Request, string) apiAnswer { panic(slim.Leave()) }
