package prose

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/simtest/heavy"
)

const moduleRoot = "../../.."

var manifests = flag.String("manifests", "", "check each entry of this `directory` too, with both programs")

func TestRewordedBuild(t *testing.T) {
	heavy.Test(t)
	sim := moduleAt(t, moduleRoot)
	library, err := filepath.Glob(sim.path("scenarios/*.yaml"))
	require.NoError(t, err)
	require.NotEmpty(t, library)

	all := sim.sentences(t)
	chosen := ours(all, expectedPhrases(t, library))
	t.Logf("%d of %d sentences are reworded", len(chosen), len(all))
	require.Greater(t, len(all), 5000)
	require.Greater(t, len(chosen), len(all)*8/10)

	plain, reworded := sim.build(t, "./cmd/sim", nil), sim.build(t, "./cmd/sim", chosen)
	story, err := exec.Command(reworded, "run", "primary-crash").Output()
	require.NoError(t, err, "%s", story)
	require.Contains(t, string(story), "mysql-0 si ydaeR niaga.")

	compare := func(args ...string) {
		t.Run(args[0]+"/"+filepath.Base(args[1]), func(t *testing.T) {
			t.Parallel()
			require.Equal(t, findings(t, plain, args), findings(t, reworded, args))
		})
	}
	for _, scenario := range library {
		compare("run", scenario)
	}
	for _, name := range []string{"mysql.yaml", "postgres.yaml", "redis.yaml", "kafka", "zookeeper", "mysql-backup"} {
		compare("check", sim.path("scenarios/manifests/"+name))
	}
	if *manifests != "" {
		entries, err := os.ReadDir(*manifests)
		require.NoError(t, err)
		for _, entry := range entries {
			compare("check", filepath.Join(*manifests, entry.Name()))
		}
	}
}

// The program in testdata/readers decides in several ways whether a pod is down.
func TestReadersAreFound(t *testing.T) {
	readers := moduleAt(t, "testdata/readers")
	plain, reworded := readers.build(t, ".", nil), readers.build(t, ".", ours(readers.sentences(t), nil))
	agree := func(way string) bool {
		want := findings(t, plain, []string{way})
		require.Contains(t, want, ".down true", way)
		return assert.ObjectsAreEqual(want, findings(t, reworded, []string{way}))
	}
	assert.True(t, agree("value"), "a value does not depend on the wording")
	for _, way := range []string{"search", "constant", "pattern", "scan", "comparison", "switch", "list", "map"} {
		assert.False(t, agree(way), "the %s that reads a sentence goes unnoticed", way)
	}
}
