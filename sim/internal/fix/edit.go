package fix

import (
	"fmt"
	"strings"

	"sigs.k8s.io/yaml"

	"statefulsim/scenarios/lang"
)

// Edit changes one object of the input. Exactly one field is set.
type Edit struct {
	// Patch is a strategic merge patch of a manifest, with its apiVersion, kind and name. If the manifests have no
	// such object, the patch is added as one.
	Patch map[string]any

	// Object takes the place of the object with its kind and name in the snapshot of a real cluster.
	Object lang.Object
}

// Patches returns the patches of the fix as YAML documents.
func (f Fix) Patches() string {
	var documents []string
	for _, edit := range f.Edits {
		if edit.Patch == nil {
			continue
		}
		text, err := yaml.Marshal(edit.Patch)
		if err != nil {
			panic(fmt.Sprintf("a patch is not plain data: %v", err))
		}
		documents = append(documents, strings.TrimSuffix(string(text), "\n"))
	}
	return strings.Join(documents, "\n---\n")
}
