package explore

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

const threeClusters = `for: 1m
clusters: {hub: {inherits: false}, east: {region: us}, west: {region: us}}
manifests:
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: web}, spec: {replicas: 1, serviceName: web, selector: {matchLabels: {app: web}},
   template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}}}
`

func TestDrawsFaultsOfAllClusters(t *testing.T) {
	base, err := scenarios.Parse("three.yaml", []byte(threeClusters), nil)
	require.NoError(t, err)
	search, err := New(base, Options{Configuration: true})
	require.NoError(t, err)
	seen := map[string]bool{}
	for seed := range uint64(60) {
		drawn := search.Draw(seed)
		for _, step := range drawn.Steps {
			if seen["in "+step.In] = true; lang.Global(step.Do) {
				seen[lang.KindOf(step.Do).Key+" "+string(lang.Targets(step.Do)[0].Kind)] = true
			}
		}
		_, err := scenarios.Parse("drawn.yaml", []byte(written(drawn, Result{Invariant: "x"}, "")), nil)
		require.NoError(t, err)
	}
	for _, want := range []string{"in east", "in west", "crash " + string(lang.TargetCluster), "crash " + string(lang.TargetRegion), "partition " + string(lang.TargetCluster)} {
		require.True(t, seen[want], want)
	}
	require.False(t, seen["in hub"])
}

func TestShrinksToTheCutLink(t *testing.T) {
	base, err := scenarios.Parse("three.yaml", []byte(threeClusters+`expect: [{name: linked, never: 'link["east-west"].cut'}]`), nil)
	require.NoError(t, err)
	search, err := New(base, Options{Faults: []string{"kill", "partition"}})
	require.NoError(t, err)
	for seed := range uint64(40) {
		r, err := search.Seed(t.Context(), seed)
		require.NoError(t, err)
		if r.Verdict == Failed && r.Drawn > 1 {
			require.Equal(t, 1, r.Steps)
			require.True(t, strings.Contains(r.Scenario, "partition: {from: cluster "), r.Scenario)
			return
		}
	}
	t.Fatal("no seed cut the link")
}

func TestListsThatLeaveNothingToDraw(t *testing.T) {
	for _, text := range []string{threeClusters, strings.Replace(threeClusters, "clusters:", "# clusters:", 1)} {
		base, err := scenarios.Parse("three.yaml", []byte(text), nil)
		require.NoError(t, err)
		usual, err := New(base, Options{})
		require.NoError(t, err)
		empty, err := New(base, Options{Faults: []string{}})
		require.NoError(t, err)
		require.Equal(t, written(usual.Draw(1), Result{}, ""), written(empty.Draw(1), Result{}, ""))

		for _, fault := range lang.Drawable() {
			search, err := New(base, Options{Faults: []string{fault}})
			if fault == "timers" {
				require.Error(t, err)
				continue
			}
			require.NoError(t, err)
			for seed := range uint64(10) {
				require.NotEmpty(t, search.Draw(seed).Steps, fault)
			}
		}
	}
}
