package why_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// What does more harm the longer it lasts comes first, and the answer never says to wait for its end, although the fault ends by itself.
func TestNobodyWaitsForTheEndOfASplitBrain(t *testing.T) {
	for _, c := range []struct {
		scenario      string
		at            time.Duration
		object, state string
	}{
		{"isolated-primary-keeps-writing", 2 * time.Minute, "StatefulSet mysql", "several primaries"},
		{"force-delete-split-brain", 560 * time.Second, "Pod mysql-0", "runs twice"},
	} {
		runs, err := scenarios.Load(c.scenario, scenarios.Choice{Variants: []string{"bug"}})
		require.NoError(t, err)
		rec := play(t, runs[0])
		found := cure.ProveOne(context.Background(), rec, c.at, why.At(rec, c.at))
		require.Equal(t, []string{c.object, c.state}, []string{found[0].Object, found[0].State})
		require.NotEmpty(t, found[0].Cure)
		for i := range found {
			for _, line := range why.Lines(found[i].Cure) {
				require.NotContains(t, line, "# wait", found[i].Object)
			}
		}
	}
}
