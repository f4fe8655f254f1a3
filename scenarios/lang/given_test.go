package lang_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
)

// TestPacked passes manifests to another process, which must read the same objects.
func TestPacked(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}
	write("set.yaml", aSet)
	write("deeper/odd.json", `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}, "data": {"a": "\u0085\u00a0\ufeff\"\\ 😀 \u0007", "b": "yes"}}`)
	write("older.yaml", "{apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: h}, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}}}")
	write("role.yaml", "{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r}}")
	write("notes.txt", "{")
	given, err := scenarios.GiveManifests([]string{dir, objects.Stdin}, true, strings.NewReader("\ufeff{apiVersion: v1, kind: Secret, metadata: {name: s}}"))
	require.NoError(t, err)
	require.Equal(t, []string{filepath.ToSlash(dir) + "/deeper/odd.json", filepath.ToSlash(dir) + "/older.yaml", filepath.ToSlash(dir) + "/role.yaml", filepath.ToSlash(dir) + "/set.yaml", "-"}, given.Names())
	read := func(g *scenarios.Given) (objects []scenarios.Object) {
		s, err := scenarios.Parse("check", []byte("for: 1m\nmanifests: ["+strings.Join(g.Names(), ", ")+"]\n"), g)
		require.NoError(t, err)
		for _, m := range s.Objects {
			objects = append(objects, m.Object)
		}
		return objects
	}
	data, err := given.Pack()
	require.NoError(t, err)
	other, err := objects.Unpack(data)
	require.NoError(t, err)
	require.Len(t, read(given), 4)
	require.Equal(t, read(given), read(other))
}
