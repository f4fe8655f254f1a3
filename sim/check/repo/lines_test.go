package repo

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check/confined"
	"statefulsim/sim/check/origin"
)

// A rendered line stands where its value is written: in the base, in a patch, or else in the kustomization.
func TestRenderedLinesLeadToTheirFiles(t *testing.T) {
	const head = "apiVersion: apps/v1\nkind: StatefulSet\n"
	const rendered = head + "metadata: {name: dev-db}\nspec:\n  replicas: 3\n  serviceName: dev-db\n  volumes:\n  - name: b\n  - name: a\n"
	r := &Repository{Options: Options{Root: confined.Of()}, files: map[string]*file{
		"patch.yaml": parse("patch.yaml", []byte(head+"metadata: {name: db}\nspec: {replicas: 3}\n")),
		"base.yaml":  parse("base.yaml", []byte(head+"metadata: {name: db}\nspec:\n  volumes:\n  - name: a\n  replicas: 1\n  serviceName: db\n")),
	}}
	overlay := &target{output: output{read: []string{"patch.yaml", "base.yaml"}, overlays: []string{"kustomization.yaml"}}}
	text := origin.Mapped([]byte(rendered), r.written(overlay, parse("out", []byte(rendered)).documents))
	files := &objects.Given{Files: []objects.GivenFile{{Name: "out", Data: text, Piped: true, Rendered: true}}}
	require.Len(t, files.Objects(), 1)
	for line, want := range map[int]string{5: "patch.yaml:4:8", 6: "kustomization.yaml:1", 9: "base.yaml:6:5"} {
		require.Contains(t, origin.Of(files, source.Pos{File: "out", Line: line}).String(), want)
	}
}
