package world

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/world/facts"
)

// The cached facts always match the content of the API server.
func TestKeptFactsAreTrue(t *testing.T) {
	for _, name := range []string{"multi-attach-six-minutes", "scale-down-up-stale-pvc", "claim-retention", "zone-outage", "volume-expansion"} {
		runs, err := scenarios.Load(name, scenarios.Choice{})
		require.NoError(t, err)
		for _, s := range runs {
			seen := 0
			_, err := runWith(context.Background(), s, Options{Seed: 1}, func(w *watched) {
				changed := w.Store.OnChange
				w.Store.OnChange = func(c store.Change) {
					changed(c)
					if seen++; seen%3 == 0 { // some changes are processed together
						requireTrueFacts(t, w)
					}
				}
			})
			require.NoError(t, err)
			require.Greater(t, seen, 50)
		}
	}
}

func requireTrueFacts(t *testing.T, w *watched) {
	t.Helper()
	f, view := w.facts, w.Store.View()
	uncached := facts.Of(w.world.sites, nil, w.world.clients, w.world.rec)[0]
	var stored, listed []string
	users := map[string]string{}
	for pod := range store.All[*corev1.Pod](view) {
		stored = append(stored, pod.Name)
		for _, v := range pod.Spec.Volumes {
			if v.PersistentVolumeClaim != nil {
				users[pod.Namespace+"/"+v.PersistentVolumeClaim.ClaimName] = pod.Name
			}
		}
	}
	for _, pod := range f.Pods() {
		listed = append(listed, pod.Name)
	}
	require.Equal(t, stored, listed)
	require.Equal(t, uncached.Pods(), f.Pods())
	attached := map[string][]string{}
	for a := range store.All[*storagev1.VolumeAttachment](view) {
		if a.Status.Attached {
			attached[*a.Spec.Source.PersistentVolumeName] = append(attached[*a.Spec.Source.PersistentVolumeName], a.Spec.NodeName)
		}
	}
	claims := f.Claims()
	require.Len(t, claims, view.Len(store.PersistentVolumeClaim))
	for _, claim := range claims {
		obj, there := store.Get[*corev1.PersistentVolumeClaim](view, claim.Namespace, claim.Name)
		require.True(t, there)
		nodes := attached[obj.Spec.VolumeName]
		slices.Sort(nodes)
		require.Equal(t, []any{obj.Spec.VolumeName, string(obj.Status.Phase), users[claim.Namespace+"/"+claim.Name], nodes},
			[]any{claim.Volume, claim.Phase, claim.Pod, claim.AttachedTo})
	}
}
