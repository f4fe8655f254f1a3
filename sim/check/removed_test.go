package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// Whoever follows the advice for an apiVersion that is gone has the same set as before, and no other advice says the opposite.
func TestAPIRemoved(t *testing.T) {
	const old = `apiVersion: apps/v1beta1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  template:
    metadata:
      labels: {app: db, "on": "true"}
    spec:
      containers:
        - {name: db, image: "example.com/db:1"}
`
	var found *Advice
	for _, a := range advised(t, old, "plain") {
		require.NotEqual(t, "on-delete", a.Rule)
		if a.Rule == "api-removed" {
			found = &a
		}
	}
	require.NotNil(t, found)
	require.Equal(t, "Kubernetes 1.16 and newer have no apps/v1beta1 for a StatefulSet", found.What)
	require.Equal(t, "apiVersion: apps/v1\n# and in spec:\n#   selector: {matchLabels: {app: db, on: \"true\"}}\n#   updateStrategy: {type: OnDelete}", found.YAML)
	require.Empty(t, found.Anew)

	given := &scenarios.Given{Files: []scenarios.GivenFile{{Name: "m.yaml", Data: []byte(old)}}}
	base, err := newBaseScenario(given, "check", given.Names(), usual(Options{}))
	require.NoError(t, err)
	for _, tip := range base.judged() {
		if tip.Rule.ID == "api-removed" {
			now, err := given.Amended(scenarios.Amendment{YAML: tip.Patch(), Beside: "m.yaml"})
			require.NoError(t, err)
			require.Contains(t, string(now.Files[0].Data), "apiVersion: apps/v1\n")
			require.Contains(t, string(now.Files[0].Data), "type: OnDelete\n")
		}
	}
}

// Kustomize finds the object of a patch only if both have the same apiVersion.
func TestComponentForARemovedVersion(t *testing.T) {
	const set = "apiVersion: apps/v1beta1\nkind: StatefulSet\nmetadata: {name: db, namespace: shop}\nspec: {template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: 'db:1'}]}}}\n"
	const patch = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db, namespace: shop}\nspec: {replicas: 2}"
	given := &scenarios.Given{Files: []scenarios.GivenFile{{Name: "m.yaml", Data: []byte(set)}}}
	f := Fix{before: &Card{}, Changes: []Change{{Rule: "one-replica", Patch: patch, beside: "m.yaml"}, {Rule: "no-requests", Patch: patch, beside: "m.yaml"}}}
	parts, err := f.Component(given)
	require.NoError(t, err)
	require.Contains(t, parts[0].Text, `patches:
  # the patches below are for this version
  - target: {kind: StatefulSet, name: db, namespace: shop}
    patch: "- {op: replace, path: /apiVersion, value: apps/v1}"
`)
	require.Equal(t, 3, strings.Count(parts[0].Text, "\n  - "))
}
