package sandbox_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	policyv1 "k8s.io/api/policy/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/ui/sandbox"
)

func forEachDatabase(t *testing.T, test func(*testing.T, *scenarios.Scenario)) {
	for _, name := range sandbox.Names() {
		t.Run(name, func(t *testing.T) {
			s, err := sandbox.Of(name, scenarios.Choice{})
			require.NoError(t, err)
			test(t, s)
		})
	}
}

func TestASandboxOpensHealthy(t *testing.T) {
	forEachDatabase(t, func(t *testing.T, s *scenarios.Scenario) {
		assert.Empty(t, s.Steps)
		assert.Empty(t, s.Expect)
		assert.Empty(t, s.Warnings)
		assert.True(t, s.OpenEnded())
		for seed := range uint64(4) {
			rec, err := sim.Run(t.Context(), s, sim.Options{Seed: seed})
			require.NoError(t, err)
			assert.Empty(t, rec.Violations)
			assert.GreaterOrEqual(t, rec.Clients[0].Acknowledged, 9, "seed %d", seed)
			assert.Zero(t, rec.Clients[0].Failed, "seed %d", seed)
			budgets := slices.Collect(store.All[*policyv1.PodDisruptionBudget](rec.Frames[len(rec.Frames)-1].Store))
			require.NotEmpty(t, budgets)
			assert.EqualValues(t, 1, budgets[0].Status.DisruptionsAllowed)
			zones := map[string]bool{}
			for _, pod := range rec.Pods {
				assert.True(t, pod.Ready, "%s with seed %d", pod.Name, seed)
				zones[pod.Zone] = true
			}
			assert.Len(t, zones, 3)
		}
	})
}

func TestASandboxCanScaleDrainAndRollOut(t *testing.T) {
	forEachDatabase(t, func(t *testing.T, s *scenarios.Scenario) {
		start, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
		require.NoError(t, err)
		set := slices.Collect(lang.Initial[*appsv1.StatefulSet](s))[0]
		container, node := set.Spec.Template.Spec.Containers[0], start.Pods[len(start.Pods)-1].Node
		steps, err := scenarios.ParseStep(s, fmt.Sprintf(`{at: %v, sequence: [
 {kubectl: "scale sts/%[2]s --replicas=5"}, {after: 5s, kubectl: "rollout status sts/%[2]s"},
 {kubectl: "drain %[3]s"}, {after: 5s, kubectl: "rollout status sts/%[2]s"},
 {kubectl: "set image sts/%[2]s %[4]s=%[5]s-1"}]}`, s.For, set.Name, node, container.Name, container.Image))
		require.NoError(t, err)
		s.Steps, s.For = steps, 30*time.Minute

		rolledOut := false
		rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1, Enough: func(_ time.Duration, f *sim.Frame) bool {
			for now := range store.All[*appsv1.StatefulSet](f.Store) {
				if status := now.Status; status.ObservedGeneration == 3 {
					rolledOut = status.UpdatedReplicas == 5 && status.ReadyReplicas == 5
				}
			}
			return rolledOut
		}})
		require.NoError(t, err)
		assert.True(t, rolledOut)
		assert.Empty(t, rec.Violations)
		for _, pod := range rec.Pods {
			assert.NotEqual(t, node, pod.Node, pod.Name)
		}
	})
}

func TestChoices(t *testing.T) {
	s, err := sandbox.Of("PostgreSQL", scenarios.Choice{Set: []string{"StatefulSet/pg.spec.replicas=2"}})
	require.NoError(t, err)
	assert.Equal(t, "PostgreSQL with Patroni, 2 members", s.Lineup().String())

	_, err = sandbox.Of("oracle", scenarios.Choice{})
	assert.ErrorContains(t, err, `"oracle": choose one of raft, postgres`)
	_, err = sandbox.Of("raft", scenarios.Choice{Variants: []string{"bug"}})
	assert.ErrorContains(t, err, "remove --variant")
}
