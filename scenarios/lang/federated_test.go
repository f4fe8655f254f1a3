package lang_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
)

const federatedSet = `apiVersion: types.kubefed.io/v1beta1
kind: FederatedStatefulSet
metadata: {name: db, namespace: shop}
spec:
  placement: {clusters: [{name: east}, {name: west}]}
  overrides: [{clusterName: east, clusterOverrides: [{path: /spec/replicas, value: 5}]}]
  template:
    spec:
      replicas: 3
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec: {containers: [{name: db, image: "db:1"}]}
`

// Without clusters, a scenario and sim check get the set of one cluster. Its fields keep their lines in the template.
func TestOneClusterOfAFederatedSet(t *testing.T) {
	s, err := scenarios.Parse("one.yaml", []byte("for: 1m\nmanifests: [db.yaml]\nruns: {db: replicated}\n"), fstest.MapFS{"db.yaml": {Data: []byte(federatedSet)}})
	require.NoError(t, err)
	require.Len(t, s.Objects, 1)
	set := s.Objects[0].Object.(*appsv1.StatefulSet)
	require.Equal(t, []any{"shop", int32(5)}, []any{set.Namespace, *set.Spec.Replicas})
	require.Equal(t, 13, s.Objects[0].At("spec.template.spec.containers[0].image").Line)
	require.Equal(t, "FederatedStatefulSet db is judged as the set that cluster east gets from KubeFed; its replicas are 5 in east and 3 in west, and each cluster's set is a "+
		"database of its own", s.Warnings[0].What)
}

func TestAFixChangesTheTemplateOfAFederatedSet(t *testing.T) {
	given := &objects.Given{Files: []objects.GivenFile{{Name: "db.yaml", Data: []byte(federatedSet)}}}
	fixed, err := given.Amended(objects.Amendment{Beside: "db.yaml",
		YAML: "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db, namespace: shop}\nspec: {template: {spec: {containers: [{name: db, image: \"db:2\"}]}}}\n"})
	require.NoError(t, err)
	require.Equal(t, strings.Replace(federatedSet, "db:1", "db:2", 1), string(fixed.Files[0].Data))
}

func TestAVariantPatchesTheTemplateOfAFederatedSet(t *testing.T) {
	const scenario = `for: 1m
manifests: [db.yaml]
variants: {slow: {manifests: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: shop}, spec: {minReadySeconds: 7}}]}}
`
	s, err := scenarios.Parse("one.yaml", []byte(scenario), fstest.MapFS{"db.yaml": {Data: []byte(federatedSet)}})
	require.NoError(t, err)
	require.Len(t, s.Objects, 1)
	require.EqualValues(t, 7, s.Objects[0].Object.(*appsv1.StatefulSet).Spec.MinReadySeconds)
}
