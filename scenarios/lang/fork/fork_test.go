package fork_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/fork"
)

// Each command gets a unique name, and the original scenario does not change.
func TestFork(t *testing.T) {
	base := &scenarios.Scenario{Steps: []scenarios.Step{{}, {Name: "delete-pod-web-0"}}}
	named := fork.Named(base)
	require.Equal(t, "step 1", named.Steps[0].Name)
	require.Empty(t, base.Steps[0].Name)

	at := fork.JustAfter(1500 * time.Microsecond)
	require.Equal(t, 2*time.Millisecond, at)
	command := fork.Command{At: at, Line: "kubectl delete pod web-0", Last: time.Second}
	step := command.Step(named.Steps)
	require.Equal(t, "delete-pod-web-0-2", step.Name)
	require.Equal(t, at, step.At)
	require.Equal(t, time.Second, step.For)
	require.True(t, step.Optional, "a command without effect does not fail the run")
}
