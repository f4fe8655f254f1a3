package cluster

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/api/customresource"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
)

// rehearsal applies the custom resources of some manifests to an empty API server, to find out before the run which it refuses.
type rehearsal struct {
	*store.Store
	written  map[store.Kind]scenarios.Manifest // the manifest of each kind's definition, or of the object from which that is derived
	warnings scenarios.Problems
}

// WarnOfResources returns what kubectl apply refuses of the custom resources and definitions among some manifests. It says nothing about a
// kind that neither these nor an add-on define.
func WarnOfResources(manifests []scenarios.Manifest) scenarios.Problems {
	r := &rehearsal{Store: store.New(), written: map[store.Kind]scenarios.Manifest{}}
	r.Compile = customresource.Compile
	var resources []scenarios.Manifest
	for _, m := range manifests {
		switch other, is := m.Object.(*kinds.Other); {
		case !is:
		case store.KindOf(other) == kinds.Definitions && other.APIVersion == kinds.DefinitionVersion:
			r.define(m, store.AsResource(other))
		case store.KindOf(other).Custom():
			resources = append(resources, m)
		}
	}
	for _, m := range resources {
		if a, _, builtIn := addonOf(store.KindOf(m.Object)); builtIn && a.derives != nil {
			if derived := a.derives(store.AsResource(m.Object.(*kinds.Other))); derived != nil {
				r.define(m, derived)
			}
		}
	}
	for _, m := range resources {
		r.apply(m)
	}
	return r.warnings
}

func (r *rehearsal) define(m scenarios.Manifest, definition *unstructured.Unstructured) {
	r.written[store.DefinitionOf(definition).Of()] = m
	r.warn(m, r.Define(time.Time{}, definition))
}

// apply creates an object, and removes it again: a second one with its name is no mistake.
func (r *rehearsal) apply(m scenarios.Manifest) {
	kind, obj, api := store.KindOf(m.Object), store.AsResource(m.Object.(*kinds.Other)), r.At(time.Time{}, nil)
	if a, names, builtIn := addonOf(kind); builtIn && !api.Serves(kind) {
		r.warn(m, r.Define(time.Time{}, a.define(names)))
	}
	d, defined := r.View().Definition(kind)
	if !defined {
		return
	}
	for _, path := range api.UnknownFields(obj) {
		r.add(m, path, fmt.Sprintf("unknown field %q", path), meant(d, obj, path))
	}
	_, err := api.Create(obj)
	var status *apierrors.StatusError
	switch {
	case meta.IsNoMatchError(err):
		preferred, _ := d.Preferred()
		r.add(m, "apiVersion", err.Error(), "use a version that the definition serves, such as "+d.Group+"/"+preferred.Name)
	case apierrors.IsInvalid(err) && errors.As(err, &status) && status.ErrStatus.Details.Kind == kinds.Definitions.String() && r.written[kind].Object != nil:
		r.warn(r.written[kind], err)
	case !apierrors.IsAlreadyExists(err):
		r.warn(m, err)
	}
}

// warn adds a warning for each cause of an error, which may be nil.
func (r *rehearsal) warn(m scenarios.Manifest, err error) {
	var status *apierrors.StatusError
	switch {
	case err == nil:
	case !apierrors.IsInvalid(err) || !errors.As(err, &status):
		r.add(m, "kind", err.Error(), "")
	default:
		for i, cause := range status.ErrStatus.Details.Causes {
			// The API server's causes, which differ only in their messages.
			if i > 0 && (strings.Contains(cause.Message, "rules were not checked") || strings.Contains(cause.Message, "accessor error")) {
				continue // it only follows from an earlier one
			}
			cure := ""
			if cause.Type == metav1.CauseTypeFieldValueRequired {
				cure = "add " + cause.Field
			}
			r.add(m, cause.Field, strings.TrimPrefix(cause.Field+": ", "<nil>: ")+cause.Message, cure)
		}
	}
}

func (r *rehearsal) add(m scenarios.Manifest, path, why, cure string) {
	what := "kubectl apply refuses the " + store.KindOf(m.Object).String() + " " + m.Object.GetName() + ": " + why
	if p := m.Problem(path, words.Printable(what), words.Printable(cure)); !slices.Contains(r.warnings, p) {
		r.warnings = append(r.warnings, p)
	}
}

// meant returns the fix for an unknown field: the most similar one that the schema has there.
func meant(d store.Definition, obj store.Object, path string) string {
	version, _ := d.Version(obj.GetObjectKind().GroupVersionKind().Version)
	schema, steps := version.Schema, strings.FieldsFunc(path, func(r rune) bool { return r == '.' || r == '[' })
	if len(steps) == 0 {
		return "remove it"
	}
	for _, step := range steps[:len(steps)-1] {
		properties, _ := schema["properties"].(map[string]any)
		schema = firstMap(properties[step], schema["items"], schema["additionalProperties"])
	}
	var known []string
	for name := range firstMap(schema["properties"]) {
		known = append(known, name)
	}
	slices.Sort(known)
	if best := words.Nearest(steps[len(steps)-1], known); best != "" {
		return "did you mean " + words.Quoted(best) + "?"
	}
	return "remove it, or add it to the schema of " + d.Object.GetName()
}

func firstMap(values ...any) map[string]any {
	for _, v := range values {
		if fields, is := v.(map[string]any); is {
			return fields
		}
	}
	return nil
}

// WarnOfOthers returns the warnings about the custom resources of a cluster's manifests.
func WarnOfOthers(s *scenarios.Scenario) scenarios.Problems {
	warnings := WarnOfResources(s.Others)
	var here kinds.Catalog
	for _, m := range s.Others {
		if definition := definitionIn(s, m); definition != nil {
			here = append(here, store.DefinitionOf(definition).Names)
		}
	}
	for _, m := range s.Others {
		if kind := store.KindOf(m.Object); s.Defined.Has(kind) && !here.Has(kind) && !kinds.BuiltIn().Has(kind) {
			warnings = append(warnings, m.Problem("kind", words.Printable("the "+kind.String()+" "+m.Object.GetName()+" is created only when a step has applied its definition"),
				"add the CustomResourceDefinition to the manifests of its cluster"))
		}
	}
	return warnings
}
