package why_test

import (
	"context"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/why"
)

// A cure for a pod must leave its namesakes alone, also when it is written down as a step.
func TestCureNamesTheNamespace(t *testing.T) {
	text, err := os.ReadFile("../internal/world/testdata/namesakes.yaml")
	require.NoError(t, err)
	s, err := scenarios.Parse("namesakes.yaml", append(text, `- {at: 60s, hang: blog/mysql-1}
- {at: 61s, kubectl: delete pod mysql-1 -n blog --grace-period=3600 --wait=false}
`...), nil)
	require.NoError(t, err)
	rec, err := sim.Run(context.Background(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	about, err := why.Named(rec, rec.Virtual, "blog/mysql-1")
	require.NoError(t, err)
	var steps []string
	for _, f := range why.Of(rec, rec.Virtual, about) {
		for _, c := range f.Cure {
			for _, do := range c.Actions() {
				steps = append(steps, do.String())
			}
		}
	}
	require.Contains(t, steps, "kill: {target: blog/mysql-1, container: mysql}")

	about, err = why.Named(rec, rec.Virtual, "default/mysql-1")
	require.NoError(t, err)
	require.Empty(t, why.Of(rec, rec.Virtual, about))
}
