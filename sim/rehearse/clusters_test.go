package rehearse

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// The clients are served again in another cluster, but nobody has copied the data there.
func TestAnEmptyStandbyLosesEverything(t *testing.T) {
	r := rehearse(t, scenarios.Replicated, `
clusters: {east: {}, west: {}}
drill:
  disaster: {at: 2m, crash: cluster east}
  runbook:
    notice: 1m
    decide: 1m
    start: [{moveClient: {client: writer, to: west}}, {moveClient: {client: reader, to: west}}]
    verify: 1m
`)
	require.True(t, r.Recovered, "%+v", r)
	require.True(t, r.Loss.Everything, "%+v", r.Loss)
}
