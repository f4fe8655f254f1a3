package objects

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/internal/variants"
)

// Another process judges the same manifests, and has to know as much of them: kinds that are not simulated may tell on which cluster they run, or what copies their data.
func TestPackedAsJudged(t *testing.T) {
	const text = "{apiVersion: v1, kind: Service, metadata: {name: a}}\n---\n{apiVersion: route.openshift.io/v1, kind: Route, metadata: {name: b}}\n---\n" +
		"{apiVersion: example.com/v1, kind: Other, metadata: {name: c}}\n---\n{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: d}}\n"
	data, err := (&Given{Files: []GivenFile{{Name: "m.yaml", Data: []byte(text)}}}).Pack()
	require.NoError(t, err)
	g, err := Unpack(data)
	require.NoError(t, err)
	names := []string{}
	for _, n := range g.objects(&Reader{}, &g.Files[0]) {
		names = append(names, n.Get("metadata").TextAt("name"))
	}
	require.Equal(t, []string{"a", "b", "c"}, names)
}

// Most of a dump is only counted: it is neither kept nor handed to another process.
func TestBulkOfDumpIsDropped(t *testing.T) {
	const text = `apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata: {name: db-0, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}]}
  spec: {containers: [{name: bulk}]}
- {apiVersion: v1, kind: Event, metadata: {name: e, resourceVersion: "7"}, message: bulk}
- {apiVersion: v1, kind: Node, metadata: {name: node}}
- {apiVersion: v1, kind: Pod, metadata: {name: own, managedFields: [{manager: bulk}]}, spec: {containers: [{name: c}]}}
kind: List
`
	g := &Given{Files: []GivenFile{{Name: "m.yaml", Data: []byte(text)}}}
	r := &Reader{Run: &variants.Run{}}
	objects := g.objects(r, &g.Files[0])
	for _, n := range objects {
		require.NotContains(t, string(n.AppendJSON(nil)), "bulk")
	}
	r.take(objects)
	require.Len(t, r.Objects, 1)
	require.Len(t, r.Warnings, 3)
	require.Equal(t, "m.yaml:7:26: the kind Event is not simulated: the object has no effect", r.Warnings[1].String())

	data, err := g.Pack()
	require.NoError(t, err)
	require.JSONEq(t, `[{"Name": "m.yaml", "Objects": [
		{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "own"}, "spec": {"containers": [{"name": "c"}]}}]}]`, string(data))
}
