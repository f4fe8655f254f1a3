package check

import (
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
)

// assumeNamespaces says which Namespaces come too late: kubectl apply takes the files of a directory by their names (kubernetes/cli-runtime: pkg/resource/visitor.go, ExpandPathsToFileVisitors), and the API server
// refuses an object whose Namespace is not there. A kustomization orders them differently.
func (b *baseScenario) assumeNamespaces() {
	given, is := b.fsys.(*scenarios.Given)
	if !is || slices.ContainsFunc(given.Files, func(f scenarios.GivenFile) bool {
		return slices.Contains([]string{"kustomization.yaml", "kustomization.yml", "Kustomization"}, path.Base(f.Name))
	}) {
		return
	}
	place := func(m scenarios.Manifest) int {
		return slices.IndexFunc(given.Files, func(f scenarios.GivenFile) bool { return f.Found && path.Clean(f.Name) == path.Clean(m.Pos.File) })
	}
	for _, m := range b.Objects {
		space, is := m.Object.(*corev1.Namespace)
		if !is || space.Name == corev1.NamespaceDefault {
			continue
		}
		at := place(m)
		if slices.ContainsFunc(slices.Concat(b.Objects, b.Others), func(other scenarios.Manifest) bool {
			before := place(other)
			return other.Object.GetNamespace() == space.Name && before >= 0 && before < at
		}) {
			b.assume("the Namespace %s already exists: kubectl apply reads a directory in file name order, so the first run rejects everything before %s", space.Name, path.Base(m.Pos.File))
		}
	}
}
