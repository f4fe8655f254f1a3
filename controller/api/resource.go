package api

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/version"

	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// Resource is one kind in one served version. It is shared and never changes.
type Resource struct {
	GVK               schema.GroupVersionKind // as clients see it
	Kind              store.Kind              // where the store has its objects. Events of both groups are stored as those of the core group
	Plural, Singular  string
	Short, Categories []string
	Namespaced        bool
	Verbs             []string
	Subresources      []Subresource

	// Type is the Go struct of its objects. It is nil for a kind that a definition in the store describes, and for a few rare built-in kinds.
	Type reflect.Type
	// Custom is true if a real cluster has a definition for the kind. Such a kind has neither protobuf nor strategic merge patches.
	Custom bool
	// Definition and Version are set for a kind that a definition in the store describes.
	Definition store.Definition
	Version    store.Version
}

// Subresource is a path below an object, such as status.
type Subresource struct {
	Name  string
	Verbs []string
	GVK   schema.GroupVersionKind // of what it takes and returns
	Type  reflect.Type            // the Go struct of that; may be nil like Resource.Type
}

// GroupResource returns the name that errors use.
func (r *Resource) GroupResource() schema.GroupResource {
	return schema.GroupResource{Group: r.GVK.Group, Resource: r.Plural}
}

// Sub returns the subresource with a name.
func (r *Resource) Sub(name string) (Subresource, bool) {
	for _, sub := range r.Subresources {
		if sub.Name == name {
			return sub, true
		}
	}
	return Subresource{}, false
}

// New returns an empty object of the resource's Go type, or nil if it has none.
func (r *Resource) New() runtime.Object { return newOf(r.Type) }

// New returns an empty object of the subresource's Go type, or nil if it has none.
func (s Subresource) New() runtime.Object { return newOf(s.Type) }

func newOf(t reflect.Type) runtime.Object {
	if t == nil {
		return nil
	}
	return reflect.New(t).Interface().(runtime.Object)
}

// Find returns the resource with a plural name in a group and version, or nil if it is not served.
func Find(view *store.View, group, version, plural string) *Resource {
	if r, is := builtIn().byPath[schema.GroupVersionResource{Group: group, Version: version, Resource: plural}]; is {
		return r
	}
	u, found := view.Resource(store.Key{Kind: kinds.Definitions, Name: plural + "." + group})
	if !found {
		return nil
	}
	d := store.DefinitionOf(u)
	if v, served := d.Version(version); served && d.Group == group && d.Holds("Established") && !d.Of().Registered() {
		return defined(d, v)
	}
	return nil
}

// Resources lists all served resources: the built-in ones, then those of the view's definitions in every served version.
func Resources(view *store.View) []*Resource {
	all := slices.Clone(builtIn().all)
	for d := range view.Definitions() {
		for _, v := range d.Versions() {
			if v.Served {
				all = append(all, defined(d, v))
			}
		}
	}
	return all
}

// The verbs of most resources, and of most subresources.
var (
	allVerbs  = []string{"create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"}
	partVerbs = []string{"get", "patch", "update"}
)

var scale = Subresource{"scale", partVerbs, autoscalingv1.SchemeGroupVersion.WithKind("Scale"), reflect.TypeFor[autoscalingv1.Scale]()}

// defined returns the resource for a version of a definition.
func defined(d store.Definition, v store.Version) *Resource {
	r := &Resource{GVK: schema.GroupVersionKind{Group: d.Group, Version: v.Name, Kind: d.Kind}, Kind: d.Of(), Plural: d.Plural,
		Singular: cmp.Or(d.Singular, strings.ToLower(d.Kind)), Short: d.Short, Categories: d.Categories, Namespaced: !d.Cluster, Verbs: allVerbs,
		Custom: true, Definition: d, Version: v}
	if v.Status {
		r.Subresources = append(r.Subresources, Subresource{Name: "status", Verbs: partVerbs, GVK: r.GVK})
	}
	if v.Scale.Spec != "" {
		r.Subresources = append(r.Subresources, scale)
	}
	return r
}

// sortResources sorts by group and name, and the subresources by name.
func sortResources(all []*Resource) {
	slices.SortStableFunc(all, func(a, b *Resource) int {
		return cmp.Or(cmp.Compare(a.GVK.Group, b.GVK.Group), cmp.Compare(a.Plural, b.Plural))
	})
	for _, r := range all {
		slices.SortFunc(r.Subresources, func(a, b Subresource) int { return cmp.Compare(a.Name, b.Name) })
	}
}

// declared returns the resource's item of spec.versions in its definition, or nil.
func (r *Resource) declared() map[string]any {
	if r.Definition.Object == nil {
		return nil
	}
	found, _, _ := unstructured.NestedFieldNoCopy(r.Definition.Object.Object, "spec", "versions")
	versions, _ := found.([]any)
	for _, v := range versions {
		if version, _ := v.(map[string]any); version["name"] == r.GVK.Version {
			return version
		}
	}
	return nil
}

// ListKind returns the kind of a list of the resource's objects.
func (r *Resource) ListKind() string {
	if r.Definition.Object != nil {
		if kind, _, _ := unstructured.NestedString(r.Definition.Object.Object, "spec", "names", "listKind"); kind != "" {
			return kind
		}
	}
	return r.GVK.Kind + "List"
}

// Warnings returns the warnings that every request for the resource gets: that it is deprecated.
// Source: k8s.io/apiextensions-apiserver pkg/apiserver/customresource_handler.go:defaultDeprecationWarning.
func (r *Resource) Warnings() []string {
	switch version := r.declared(); {
	case r.GVK.Group == "" && r.GVK.Kind == "Endpoints":
		return []string{"v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"}
	case r.GVK.Group == "" && r.GVK.Kind == "ComponentStatus":
		return []string{"v1 ComponentStatus is deprecated in v1.19+"}
	case version["deprecated"] != true:
		return nil
	case version["deprecationWarning"] != nil:
		return []string{fmt.Sprint(version["deprecationWarning"])}
	}
	text, best := fmt.Sprintf("%s %s is deprecated", r.GVK.GroupVersion(), r.GVK.Kind), r.GVK.Version
	for _, v := range r.Definition.Versions() {
		if v.Served && defined(r.Definition, v).declared()["deprecated"] != true && version.CompareKubeAwareVersionStrings(v.Name, best) > 0 {
			best = v.Name
		}
	}
	if best != r.GVK.Version {
		text += fmt.Sprintf("; use %s/%s %s", r.GVK.Group, best, r.GVK.Kind)
	}
	return []string{text}
}
