package worker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
)

func TestKillingAProcessIsNotMarkedAsDangerous(t *testing.T) {
	require.False(t, dangerous(lang.Kill{}))
	require.True(t, dangerous(kubecmd.Nodes("a").OutOfService().Actions()[0]))
}
