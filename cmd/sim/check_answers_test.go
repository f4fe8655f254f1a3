package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check"
	"statefulsim/sim/check/runner"
)

// The file is found beside a manifest, and in a directory of them.
func TestAnswersBesideManifests(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, new(runner.Runner).LoadAnswers([]string{dir, "-"}))
	require.NoError(t, os.WriteFile(filepath.Join(dir, check.AnswersFile), []byte("copies=3\nstartTime\n"), 0o644))
	for _, given := range []string{dir, filepath.Join(dir, "db.yaml")} {
		require.ErrorContains(t, new(runner.Runner).LoadAnswers([]string{given}), check.AnswersFile+":2: write an answer as")
	}
}
