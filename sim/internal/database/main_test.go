package database_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/engine/enginetest"
	"statefulsim/sim/trace"
)

// library is the folder of the scenarios, with their manifests.
const library = "../../../scenarios"

func TestMain(m *testing.M) { enginetest.Main(m) }

// passes plays a scenario, which must meet its expectations and keep the invariants.
func passes(t *testing.T, s *scenarios.Scenario) *sim.Recording {
	t.Helper()
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	require.True(t, rec.Passed(), "%+v\n%+v\n%+v", rec.Expectations, rec.Violations, rec.Clients)
	return rec
}

// meets is passes for a scenario that must have expectations.
func meets(t *testing.T, s *scenarios.Scenario) {
	t.Helper()
	require.NotEmpty(t, passes(t, s).Expectations)
}

// remedies returns those of the last trouble that has any, each as a step of a scenario.
func remedies(rec *sim.Recording) (steps []string) {
	for _, e := range rec.Events {
		if trouble, is := e.Data.(*trace.Trouble); is && trouble.Remedies != nil {
			steps = nil
			for _, r := range trouble.Remedies {
				if o := r.Steps[0]; o.Pod == "" {
					steps = append(steps, "kubectl: "+strings.TrimPrefix(o.Command, "kubectl "))
				} else {
					steps = append(steps, "admin: {target: "+o.Pod+", command: '"+o.Command+"'}")
				}
			}
		}
	}
	return steps
}
