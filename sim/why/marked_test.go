package why_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A volume that somebody has deleted goes on to serve its pod, and is attached to no other node. What it stands for can be kept.
func TestVolumesThatAreMarkedForDeletion(t *testing.T) {
	deleted := `{at: 60s, name: mistake, kubectl: delete pv --all --wait=false}`
	rec := setting{replicas: "1", class: "-", process: "replicated", steps: deleted}.run(t)
	about, err := why.Named(rec, rec.Virtual, "pvc/data-web-0")
	require.NoError(t, err)
	found := cure.Prove(t.Context(), rec, rec.Virtual, why.Of(rec, rec.Virtual, about))
	require.Len(t, found, 1, said(found))
	require.Equal(t, "Terminating", found[0].State)
	require.Contains(t, found[0].Because, "the step mistake")
	require.Contains(t, found[0].Cure[0].Line(), "kubectl delete pvc data-web-0 --wait=false && kubectl wait pvc")
	require.Contains(t, found[0].Cure[0].Line(), "nothing lost")

	rec = setting{replicas: "1", length: "300s", class: "-", process: "replicated", cluster: "nodes: [{name: a, zone: z}]",
		steps: deleted + `, {at: 80s, joinNode: {name: b, zone: z}}, {at: 150s, kubectl: cordon a}, {at: 151s, kubectl: delete pod web-0}`}.run(t)
	found = cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	requireFinding(t, found, expected{"Pod web-0", "ContainerCreating", "A volume that is marked for deletion cannot be attached to another node", "", "the step mistake", "# tried: web-0 is Ready"})
}
