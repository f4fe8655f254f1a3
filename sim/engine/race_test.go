//go:build race

package engine

import (
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"
)

// The race happens in another process, because it fails the test that has it.
func TestADataRaceIsNotReportedAsStuck(t *testing.T) {
	if os.Getenv("RACING") != "" {
		t.Log(Bubble(t.Context(), 1, func() {
			shared := 0
			for range 2 {
				go func() { shared++ }()
			}
			NewLoop().Settle()
		}))
		return
	}
	racing := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	racing.Env = append(os.Environ(), "RACING=1")
	said, err := racing.CombinedOutput()
	require.Error(t, err)
	require.Contains(t, string(said), errRace.Error())
}
