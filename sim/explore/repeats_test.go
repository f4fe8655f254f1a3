package explore

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim"
)

func TestRepeatsCompareOnlyCompleteRuns(t *testing.T) {
	var runs Repeats
	for _, rec := range []*sim.Recording{{Hash: "a"}, {Hash: "a"}, {Hash: "b"}, {Hash: "c", Interrupted: true}} {
		runs.Add(rec)
	}
	require.Equal(t, 3, runs.Done)
	require.Equal(t, 2, runs.Traces())
	require.True(t, runs.Interrupted)
	require.Equal(t, "the traces of run 1 and run 3 differ", runs.Difference.String())
}
