package fix

import (
	"encoding/json"
	"fmt"
	"strings"

	"go.yaml.in/yaml/v3"

	"statefulsim/scenarios/lang"
)

// Edit changes one object of the input. Exactly one field is set.
type Edit struct {
	// Patch is a strategic merge patch of a manifest, with its apiVersion, kind and name. If the manifests have no
	// such object, the patch is added as one. Its order, style and comments go into the files that it is written to.
	Patch *yaml.Node

	// Object takes the place of the object with its kind and name in the snapshot of a real cluster.
	Object lang.Object
}

// PatchOf returns the edit whose patch is a value that was decoded from JSON.
func PatchOf(value map[string]any) (Edit, error) {
	text, err := json.Marshal(value) // JSON quotes each string, and writes no integer with an exponent
	if err != nil {
		return Edit{}, err
	}
	patch := new(yaml.Node)
	return Edit{Patch: patch}, yaml.Unmarshal(text, patch)
}

// Patches returns the patches of the fix as YAML documents.
func (f Fix) Patches() string {
	var text strings.Builder
	out := yaml.NewEncoder(&text)
	out.SetIndent(2)
	for _, edit := range f.Edits {
		if edit.Patch == nil {
			continue
		}
		if err := out.Encode(edit.Patch); err != nil {
			panic(fmt.Sprintf("a parsed patch cannot be written: %v", err))
		}
	}
	return strings.TrimSuffix(text.String(), "\n")
}
