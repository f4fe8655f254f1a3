package repo

import (
	"slices"

	"statefulsim/scenarios/objects"
)

// InNamespace returns manifests as they are applied with kubectl -n.
func InNamespace(files *objects.Given, namespace string) *objects.Given {
	if namespace == "" {
		return files
	}
	placed := &objects.Given{Files: slices.Clone(files.Files)}
	for i := range placed.Files {
		placed.Files[i].Namespace = namespace
	}
	return placed
}
