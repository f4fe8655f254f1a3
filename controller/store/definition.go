package store

import (
	"iter"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/apimachinery/pkg/version"

	"statefulsim/controller/kinds"
)

// CleanupFinalizer keeps a definition until the objects of its kind are gone.
const CleanupFinalizer = "customresourcecleanup.apiextensions.k8s.io"

// Definition is a CustomResourceDefinition.
type Definition struct {
	kinds.Names
	Object *unstructured.Unstructured
}

// Version is one version of a custom kind.
type Version struct {
	Name    string
	Served  bool
	Storage bool
	Status  bool                          // it has that subresource
	Scale   struct{ Spec, Status string } // the paths of the replicas; "" without that subresource
	Columns []any                         // additionalPrinterColumns
	Schema  map[string]any                // openAPIV3Schema
	index   int
}

// DefinitionOf reads a CustomResourceDefinition.
func DefinitionOf(u *unstructured.Unstructured) Definition {
	return Definition{kinds.NamesIn(at[map[string]any](u.Object, "spec")), u}
}

// at returns the value at a path without copying it, or the zero value if there is none of that type.
func at[T any](in any, path ...string) T {
	for _, key := range path {
		fields, _ := in.(map[string]any)
		in = fields[key]
	}
	value, _ := in.(T)
	return value
}

// Versions returns all versions, in the order of the definition.
func (d Definition) Versions() (all []Version) {
	if d.Object == nil {
		return nil
	}
	for i, v := range at[[]any](d.Object.Object, "spec", "versions") {
		one := Version{Name: at[string](v, "name"), Served: at[bool](v, "served"), Storage: at[bool](v, "storage"), index: i,
			Status: at[map[string]any](v, "subresources", "status") != nil, Columns: at[[]any](v, "additionalPrinterColumns"),
			Schema: at[map[string]any](v, "schema", "openAPIV3Schema")}
		one.Scale.Spec, one.Scale.Status = at[string](v, "subresources", "scale", "specReplicasPath"), at[string](v, "subresources", "scale", "statusReplicasPath")
		all = append(all, one)
	}
	return all
}

// Version returns a version if it is served.
func (d Definition) Version(name string) (Version, bool) {
	for _, v := range d.Versions() {
		if v.Name == name && v.Served {
			return v, true
		}
	}
	return Version{}, false
}

// Preferred returns the version that kubectl asks for: the most stable and newest that is served.
func (d Definition) Preferred() (best Version, served bool) {
	for _, v := range d.Versions() {
		if v.Served && (!served || version.CompareKubeAwareVersionStrings(v.Name, best.Name) > 0) {
			best, served = v, true
		}
	}
	return best, served
}

func (v Version) path() *field.Path       { return field.NewPath("spec", "versions").Index(v.index) }
func (v Version) schemaPath() *field.Path { return v.path().Child("schema", "openAPIV3Schema") }

// Holds reports whether a condition of the definition is True.
func (d Definition) Holds(condition string) bool {
	return slices.ContainsFunc(at[[]any](d.Object.Object, "status", "conditions"), func(c any) bool {
		return at[string](c, "type") == condition && at[string](c, "status") == "True"
	})
}

// With returns the definition with a condition. That keeps its time unless its status changes.
func (d Definition) With(now time.Time, condition string, status metav1.ConditionStatus, reason, message string) Definition {
	all := slices.Clone(at[[]any](d.Object.Object, "status", "conditions"))
	next := map[string]any{"type": condition, "status": string(status), "reason": reason, "message": message, "lastTransitionTime": now.UTC().Format(time.RFC3339)}
	i := slices.IndexFunc(all, func(c any) bool { return at[string](c, "type") == condition })
	if i < 0 {
		return d.withStatus("conditions", append(all, next))
	}
	if at[string](all[i], "status") == string(status) {
		next["lastTransitionTime"] = at[string](all[i], "lastTransitionTime")
	}
	all[i] = next
	return d.withStatus("conditions", all)
}

func (d Definition) withStatus(key string, value any) Definition {
	content, status := maps.Clone(d.Object.Object), map[string]any{}
	maps.Copy(status, at[map[string]any](content, "status"))
	status[key], content["status"] = value, status
	d.Object = &unstructured.Unstructured{Object: content}
	return d
}

// Established returns the definition with the status in which its kind is served.
// Source: k8s.io/apiextensions-apiserver pkg/controller/status/naming_controller.go, pkg/controller/establish/establishing_controller.go.
func (d Definition) Established(now time.Time) Definition {
	stored := slices.Clone(at[[]any](d.Object.Object, "status", "storedVersions"))
	for _, v := range d.Versions() {
		if v.Storage && !slices.Contains(stored, any(v.Name)) {
			stored = append(stored, v.Name)
		}
	}
	return d.withStatus("acceptedNames", at[any](d.Object.Object, "spec", "names")).withStatus("storedVersions", stored).
		With(now, "NamesAccepted", metav1.ConditionTrue, "NoConflicts", "no conflicts found").
		With(now, "Established", metav1.ConditionTrue, "InitialNamesAccepted", "the initial names have been accepted")
}

// Define adds a definition as if it had always been Established, without a change that is reported. Its schemas are checked when they are first
// used. The store shares the object's content.
func (s *Store) Define(now time.Time, definition *unstructured.Unstructured) error {
	o := opened(definition)
	defaultDefinition(o.Body)
	if errs := validateNames(DefinitionOf(AsResource(o))); len(errs) > 0 {
		return invalid(o, errs)
	}
	o.Namespace, o.Generation = "", 1
	s.Keep(now, DefinitionOf(AsResource(o)).Established(now).Object)
	return nil
}

// NewDefinition returns a definition with one version, which is given as an item of spec.versions without served and storage.
func NewDefinition(n kinds.Names, version map[string]any) *unstructured.Unstructured {
	names := map[string]any{"kind": n.Kind, "plural": n.Plural}
	for key, list := range map[string][]string{"shortNames": n.Short, "categories": n.Categories} {
		if len(list) > 0 {
			_ = unstructured.SetNestedStringSlice(names, list, key) // it fails only below a value that is not a map
		}
	}
	scope := "Namespaced"
	if n.Cluster {
		scope = "Cluster"
	}
	version = maps.Clone(version)
	version["served"], version["storage"] = true, true
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": kinds.DefinitionVersion, "kind": kinds.Definitions.String(), "metadata": map[string]any{"name": n.GroupResource().String()},
		"spec": map[string]any{"group": n.Group, "names": names, "scope": scope, "versions": []any{version}},
	}}
}

// definedKind returns the value under which the index has a definition, or "" if it is not Established.
func definedKind(u *unstructured.Unstructured) string {
	if KindOf(u) != kinds.Definitions || !(Definition{Object: u}).Holds("Established") {
		return ""
	}
	return at[string](u.Object, "spec", "names", "kind") + "." + at[string](u.Object, "spec", "group")
}

// Definition returns the Established definition of a custom kind. Registered kinds have none.
func (v *View) Definition(kind Kind) (Definition, bool) {
	if !kind.Registered() {
		for u := range indexed[*unstructured.Unstructured](v.table(kinds.Definitions), indexPrefix(byKind, kind.FullName())) {
			return DefinitionOf(u), true
		}
	}
	return Definition{}, false
}

// Definitions iterates over the Established definitions of kinds that are not registered, in the order of their names.
func (v *View) Definitions() iter.Seq[Definition] {
	return func(yield func(Definition) bool) {
		for u := range v.Resources(kinds.Definitions) {
			if d := DefinitionOf(u); d.Holds("Established") && !d.Of().Registered() && !yield(d) {
				return
			}
		}
	}
}

// Watchable lists the kinds whose objects a controller gets when it starts: the registered ones, the definitions, what those define,
// and the other built-in kinds that the view has had objects of.
func (v *View) Watchable() []Kind {
	all := append(kinds.All(), kinds.Definitions)
	for d := range v.Definitions() {
		all = append(all, d.Of())
	}
	for _, t := range v.others {
		if v.unplayed(t.kind) {
			all = append(all, t.kind)
		}
	}
	return all
}

// Namespaced is Kind.Namespaced, but asks the definition of a custom kind.
func (v *View) Namespaced(kind Kind) bool {
	if d, ok := v.Definition(kind); ok {
		return !d.Cluster
	}
	return kind.Namespaced()
}

// GroupResource is Kind.GroupResource, but asks the definition of a custom kind.
func (v *View) GroupResource(kind Kind) schema.GroupResource {
	if d, ok := v.Definition(kind); ok {
		return d.GroupResource()
	}
	return kind.GroupResource()
}

// KindFor is like the function KindFor, but also knows the kinds that the view's definitions serve, and the built-in ones that it has had
// objects of.
func (v *View) KindFor(apiVersion, name string) (Kind, bool) {
	if kind, ok := KindFor(apiVersion, name); ok || len(v.others) == 0 {
		return kind, ok
	}
	named := schema.FromAPIVersionAndKind(apiVersion, name)
	kind := kinds.InGroup(named.Group, name)
	d, _ := v.Definition(kind)
	_, served := d.Version(named.Version)
	return kind, served || kind == kinds.Definitions && v.Len(kind) > 0 || v.unplayed(kind)
}

// unplayed reports whether a kind is built in but not simulated, like Role, and the view has had objects of it.
func (v *View) unplayed(kind Kind) bool {
	return !kind.Registered() && !kind.Custom() && kind != kinds.Definitions && v.table(kind) != &empty
}
