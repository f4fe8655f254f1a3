package explore

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCampaignKeepsTheSimplestScenarioOfEachFinding(t *testing.T) {
	t.Chdir(t.TempDir())
	const unwritable = 5
	c := Campaign{Journal: Printed(nil), Save: func(r *Result) string {
		if r.Seed == unwritable {
			return ""
		}
		file := fmt.Sprint("seed-", r.Seed)
		require.NoError(t, os.WriteFile(file, []byte(r.Scenario), 0o644))
		return file
	}}
	for _, r := range []Result{
		{Seed: 1, Invariant: "a", Steps: 3}, {Seed: 2, Invariant: "a", Steps: 2}, {Seed: 3, Invariant: "a", Steps: 2},
		{Seed: 4, Invariant: "b", Steps: 9}, {Seed: unwritable, Invariant: "a", Steps: 1},
	} {
		r.Scenario = "for: 1m"
		require.NoError(t, c.add(&r))
	}
	files, err := filepath.Glob("*")
	require.NoError(t, err)
	require.Equal(t, []string{"seed-2", "seed-4"}, files)

	file, seed := c.Replay(&Result{Seed: unwritable, Invariant: "a", Steps: 1})
	require.Equal(t, "seed-2", file)
	require.EqualValues(t, 2, seed)
}
