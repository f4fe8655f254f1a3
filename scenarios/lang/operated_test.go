package lang_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

func TestResourceOfOperator(t *testing.T) {
	const text = `for: 1m
manifests:
- {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {instances: 3, storage: {size: 1Gi}, failoverDelay: 7}}
`
	parse := func(more string) *scenarios.Scenario {
		s, err := scenarios.Parse("s.yaml", []byte(text+more), nil)
		require.NoError(t, err)
		return s
	}
	s := parse("steps: [{at: 1s, kill: the primary of db}]")
	assert.Equal(t, "7s", s.Runs["db"].Replication.FailoverDelay.String())
	assert.Equal(t, "cloudnative-pg", s.Runs["db"].Operator.Preset)
	require.Len(t, s.Warnings, 1)
	assert.Contains(t, s.Warnings[0].What, "Cluster db runs as the StatefulSet db")

	assert.Equal(t, scenarios.Raft, parse("runs: {db: raft}").Runs["db"].Kind)

	dumped := parse("- {apiVersion: v1, kind: Pod, metadata: {name: db-1, labels: {cnpg.io/cluster: db}, ownerReferences: [{kind: Cluster, name: db}]}}")
	assert.Len(t, dumped.Objects, len(s.Objects), "the set creates that pod")

	written := parse("- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}}}}")
	assert.Len(t, written.Objects, 1)
	assert.Empty(t, written.Runs)
}
