package world

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/garbagecollector"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/printer"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/world/validation"
	"statefulsim/sim/trace"
)

// Each scenario in testdata/custom passes, with the warnings and the output of kubectl in the file beside it. So does its printed form.
func TestCustomResources(t *testing.T) {
	for _, name := range []string{"commands", "deletion", "refused", "velero"} {
		t.Run(name, func(t *testing.T) {
			s, err := scenarios.Single(scenarios.Load("testdata/custom/"+name+".yaml", scenarios.Choice{}))
			require.NoError(t, err)
			var got strings.Builder
			for _, w := range validation.Warnings(s) {
				fmt.Fprintf(&got, "%d:%d: %s | %s\n", w.Pos.Line, w.Pos.Column, w.What, w.Cure)
			}
			rec := run(t, s, 1)
			for _, e := range rec.Events {
				if e.Kind == trace.KindTerminal {
					fmt.Fprintln(&got, strings.TrimRight(fmt.Sprintf("%4.1f %-5s %s", e.At.Seconds(), e.Verb, e.Detail), " "))
				}
			}
			if file := "testdata/custom/" + name + ".txt"; *update {
				require.NoError(t, os.WriteFile(file, []byte(got.String()), 0o644))
			} else {
				want, err := os.ReadFile(file)
				require.NoError(t, err)
				require.Equal(t, string(want), got.String())
			}
			require.True(t, rec.Passed(), "%+v %+v", rec.Expectations, rec.Violations)
			requireSameTrace(t, rec, run(t, s, 1))

			var text bytes.Buffer
			require.NoError(t, printer.Write(&text, s))
			printed, err := scenarios.Parse("printed.yaml", text.Bytes(), fstest.MapFS{})
			require.NoError(t, err)
			require.True(t, run(t, printed, 1).Passed())
		})
	}
}

// A long definition costs nothing unless something has its kind.
func TestLongDefinition(t *testing.T) {
	definition, err := os.ReadFile("testdata/custom/shops.yaml")
	require.NoError(t, err)
	files := fstest.MapFS{"shops.yaml": {Data: append(definition, strings.Repeat("# a long description\n", 2000)...)}}
	unused, err := scenarios.Parse("s.yaml", []byte("for: 1s\nmanifests: [shops.yaml]"), files)
	require.NoError(t, err)
	require.Empty(t, unused.Defined)
	require.Contains(t, unused.Warnings[0].What, "1 CustomResourceDefinition left out")

	used, err := scenarios.Parse("s.yaml", []byte(`{for: 2s, manifests: [shops.yaml], steps: [{at: 1s, kubectl: apply -f a.yaml}],
files: {a.yaml: [{apiVersion: example.com/v1, kind: Shop, metadata: {name: a}, spec: {engine: mysql}}]},
expect: [{name: defaulted, finally: 'resource["Shop/a"].spec.replicas == 1'}]}`), files)
	require.NoError(t, err)
	require.Empty(t, validation.Warnings(used))
	require.True(t, run(t, used, 1).Passed())
}

// For sim check a definition defines nothing, but still judges the objects of its kind.
func TestDefinitionsOfACheck(t *testing.T) {
	definition, err := os.ReadFile("testdata/custom/shops.yaml")
	require.NoError(t, err)
	given, err := objects.Read([]string{objects.Stdin}, false, strings.NewReader(
		"{apiVersion: example.com/v1, kind: Shop, metadata: {name: a}, spec: {}}\n---\n"+string(definition)), nil)
	require.NoError(t, err)
	s, err := scenarios.Parse("s.yaml", []byte(`{for: 1s, manifests: ["-"]}`), given)
	require.NoError(t, err)
	require.Empty(t, s.Defined)
	warnings := cluster.WarnOfResources(given.WithDefinitions(s.Others))
	require.Len(t, warnings, 1)
	require.Equal(t, "kubectl apply refuses the Shop a: spec.engine: Required value", warnings[0].What)
}

// Runs share a process, but no definitions. The garbage collector follows an owner of a custom kind in either scope.
func TestCustomOwners(t *testing.T) {
	for _, namespace := range []string{"", "default"} {
		s := store.New()
		api := s.At(time.Time{}, nil)
		names := kinds.Names{Group: "example.com", Kind: "Owner", Plural: "owners", Cluster: namespace == ""}
		require.NoError(t, s.Define(api.Now, store.NewDefinition(names, map[string]any{"name": "v1", "schema": map[string]any{"openAPIV3Schema": map[string]any{}}})))
		owner, err := api.Create(&unstructured.Unstructured{Object: map[string]any{"apiVersion": "example.com/v1", "kind": "Owner",
			"metadata": map[string]any{"name": "o", "namespace": "default"}}})
		require.NoError(t, err)
		require.Equal(t, namespace, owner.GetNamespace())
		child, err := api.Create(&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "c",
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(owner, owner.GetObjectKind().GroupVersionKind())}}})
		require.NoError(t, err)
		survives := func() bool {
			_, err := garbagecollector.New().Reconcile(store.KeyOf(child), s.View(), api)
			require.NoError(t, err)
			return s.View().Len(store.ConfigMap) == 1
		}
		require.True(t, survives())
		require.NoError(t, api.Delete(store.KeyOf(owner), store.DeleteOptions{}))
		require.False(t, survives())
	}
}
