package why_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A drain that is refused goes by the pod's name. The cures are judged by its end, and leave a pod alone that has moved to another node.
func TestDrainAsksForAName(t *testing.T) {
	rec := setting{more: budget("maxUnavailable: 0"), cluster: "zones: [zone-a], nodesPerZone: 4", steps: `{at: 60s, name: drain, kubectl: drain node-a-1}, {at: 121s, name: hand, kubectl: delete pod -l app=web --wait=false}`}.run(t)
	found := func(at float64, name string) why.Finding {
		about, err := why.Named(rec, seconds(at), name)
		require.NoError(t, err)
		findings := cure.Prove(t.Context(), rec, seconds(at), why.Of(rec, seconds(at), about))
		require.Len(t, findings, 1)
		return findings[0]
	}
	waits := found(110, "node/node-a-1")
	require.Equal(t, "PodDisruptionBudget web", waits.Object)
	requireInOrder(t, why.Lines(waits.Cure), []string{"kubectl patch pdb web", "kubectl delete pod web-0 && kubectl drain node-a-1   # tried: web-0 is evicted"})
	for _, name := range []string{"node/node-a-1", "pdb/web"} {
		vain := found(200, name)
		require.Equal(t, "kubectl drain node-a-1", vain.Object)
		require.Contains(t, vain.Rule, "web-0 left node-a-1 at 12")
		require.Contains(t, vain.Because, "the step hand at 121 s")
		require.Len(t, vain.Cure, 1)
		require.Contains(t, vain.Cure[0].Line(), "kubectl drain node-a-1   # tried: the drain ends at once, nothing lost; first stop the waiting drain")
	}
}
