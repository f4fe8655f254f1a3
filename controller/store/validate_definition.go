package store

import (
	"maps"
	"slices"
	"strings"

	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/kinds"
)

// The checks of a CustomResourceDefinition that the simulator depends on: names, versions, the paths of the scale, and structural schemas.
// Source: k8s.io/apiextensions-apiserver pkg/apis/apiextensions/validation/validation.go, pkg/apis/apiextensions/v1/defaults.go.

// defaultDefinition sets the defaults in the fields of a definition. It writes only to the outermost map.
func defaultDefinition(body map[string]any) {
	spec, names := maps.Clone(at[map[string]any](body, "spec")), maps.Clone(at[map[string]any](body, "spec", "names"))
	if kind := at[string](names, "kind"); kind != "" {
		for key, value := range map[string]string{"singular": strings.ToLower(kind), "listKind": kind + "List"} {
			if names[key] == nil {
				names[key] = value
			}
		}
		if spec["conversion"] == nil {
			spec["conversion"] = map[string]any{"strategy": "None"}
		}
		spec["names"], body["spec"] = names, spec
	}
}

// validateDefinition checks a new definition, or an update if old is not nil.
func (s *Store) validateDefinition(o, old *kinds.Other) field.ErrorList {
	d := DefinitionOf(AsResource(o))
	errs := validateNames(d)
	for _, v := range d.Versions() {
		if s.Compile != nil && v.Schema != nil {
			_, wrong := s.Compile(v.Schema, v.schemaPath())
			errs = append(errs, wrong...)
		}
	}
	if old != nil && DefinitionOf(AsResource(old)).Holds("Established") {
		for _, path := range [][]string{{"scope"}, {"names", "kind"}} {
			errs = append(errs, apivalidation.ValidateImmutableField(at[string](o.Body["spec"], path...), at[string](old.Body["spec"], path...), field.NewPath("spec", path...))...)
		}
	}
	return errs
}

// validateNames checks all of a definition but the content of its schemas.
func validateNames(d Definition) (errs field.ErrorList) {
	spec := field.NewPath("spec")
	if name := d.Object.GetName(); name != d.Plural+"."+d.Group {
		errs = append(errs, field.Invalid(field.NewPath("metadata", "name"), name, `must be spec.names.plural+"."+spec.group`))
	}
	errs = append(errs, validateWord(spec.Child("group"), d.Group, validation.IsDNS1123Subdomain(d.Group))...)
	if d.Group != "" && !strings.Contains(d.Group, ".") {
		errs = append(errs, field.Invalid(spec.Child("group"), d.Group, "should be a domain with at least one dot"))
	}
	if scope, scopes := at[string](d.Object.Object, "spec", "scope"), []string{"Cluster", "Namespaced"}; scope == "" {
		errs = append(errs, field.Required(spec.Child("scope"), ""))
	} else if !slices.Contains(scopes, scope) {
		errs = append(errs, field.NotSupported(spec.Child("scope"), scope, scopes))
	}
	errs = append(errs, validateVersions(d.Versions())...)
	errs = append(errs, validateWord(spec.Child("names", "plural"), d.Plural, validation.IsDNS1035Label(d.Plural))...)
	return append(errs, validateWord(spec.Child("names", "kind"), d.Kind, validation.IsDNS1035Label(strings.ToLower(d.Kind)))...)
}

func validateWord(path *field.Path, word string, wrong []string) field.ErrorList {
	switch {
	case word == "":
		return field.ErrorList{field.Required(path, "")}
	case len(wrong) > 0:
		return field.ErrorList{field.Invalid(path, word, strings.Join(wrong, ","))}
	}
	return nil
}

func validateVersions(versions []Version) (errs field.ErrorList) {
	names, stored := []string{}, 0
	for _, v := range versions {
		errs = append(errs, validateWord(v.path().Child("name"), v.Name, validation.IsDNS1035Label(v.Name))...)
		if v.Schema == nil {
			errs = append(errs, field.Required(v.schemaPath(), ""))
		}
		for _, scale := range [][2]string{{"spec", v.Scale.Spec}, {"status", v.Scale.Status}} {
			if part, path := scale[0], scale[1]; v.Scale.Spec+v.Scale.Status != "" && !strings.HasPrefix(path, "."+part+".") {
				errs = append(errs, field.Invalid(v.path().Child("subresources", "scale", part+"ReplicasPath"), path, "should be a json path under ."+part))
			}
		}
		if names = append(names, v.Name); v.Storage {
			stored++
		}
	}
	path := field.NewPath("spec", "versions")
	if len(slices.Compact(slices.Sorted(slices.Values(names)))) < len(names) {
		errs = append(errs, field.Invalid(path, names, "must contain unique version names"))
	}
	if stored != 1 {
		errs = append(errs, field.Invalid(path, names, "must have exactly one version marked as storage version"))
	}
	return errs
}
