package chaosmesh

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

func TestTargetWithNamespace(t *testing.T) {
	s, err := scenarios.Parse("s.yaml", []byte(`for: 1m
manifests:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db, namespace: shop}
  spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}
steps: [{at: 10s, kill: shop/db-0}, {at: 20s, kill: the pods of shop/db}]
`), nil)
	require.NoError(t, err)
	text, _ := exported(t, s)
	require.Regexp(t, `shop:\s+\W*db-0`, text)
	require.Regexp(t, `labelSelectors:\s+\W*a: b`, text)
	require.NotContains(t, text, "default")
}
