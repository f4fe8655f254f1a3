package check

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
)

// --runs takes every kind, family and preset, and each database gets a client that writes.
func TestRunsTakesEveryKind(t *testing.T) {
	fsys := os.DirFS("testdata")
	base, err := newBaseScenario(fsys, "check", []string{"good.yaml"}, Options{})
	require.NoError(t, err)
	set := base.Sets[0].Name
	for _, name := range lang.ProcessNames() {
		base, err := newBaseScenario(fsys, "check", []string{"good.yaml"}, Options{Runs: []string{set + "=" + name}})
		require.NoError(t, err, name)
		s, err := base.scenario(&run{drill: &starting, patience: base.patience()})
		require.NoError(t, err, name)
		want := lang.DefaultProcess(name)
		require.Equal(t, want.Stores(), s.Runs[set].Stores(), name)
		if want.Stores() {
			require.Equal(t, want.Name(), s.Runs[set].Name())
			require.True(t, base.Sets[0].Written, name)
		}
	}
	_, err = newBaseScenario(fsys, "check", []string{"good.yaml"}, Options{Runs: []string{set + "=quorom"}})
	require.ErrorContains(t, err, "quorum")
}
