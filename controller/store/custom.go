package store

// Custom resources.
//
// A CustomResourceDefinition (kinds.Definitions) and the objects of the kind that it defines are stored as *unstructured.Unstructured. All calls
// of a Client work on them as on any object, and watches, finalizers and owner references do, too.
//
//	kind := kinds.InGroup("example.com", "Shop")  // only a name: what it means is up to each store
//	view.Definition(kind)                         // plural, scope, versions; false until the definition is Established
//	view.Resource(key), view.Resources(kind)      // the objects; shared, so DeepCopy one before changing it
//	api.Create(definition)                        // served once package definitions has made it Established
//	store.Define(now, definition)                 // served at once, as if it had always existed
//
// A write takes an Unstructured of any kind, with any values that marshal to JSON. One of a registered kind, such as a StatefulSet, is stored
// in its Go type. One of a custom kind that nothing defines fails with meta.IsNoMatchError. A *kinds.Other of such a kind is stored unchanged.
//
// For a controller of the simulator that brings kinds of its own, see addon in sim/internal/cluster/addons.go.

import (
	"cmp"
	"iter"
	"maps"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/kinds"
)

// Schema is the compiled openAPIV3Schema of one version of a custom kind. Package customresource implements it.
type Schema interface {
	// Coerce removes unknown fields, returns their paths, and sets the defaults.
	Coerce(content map[string]any) (unknown []string, err error)
	// Validate checks a new object, or an update if old is not nil. With status, the update is one of that subresource.
	Validate(content, old map[string]any, status bool) field.ErrorList
}

// Resource returns a custom resource or a definition.
func (v *View) Resource(key Key) (*unstructured.Unstructured, bool) {
	obj, _ := v.Object(key)
	u, ok := obj.(*unstructured.Unstructured)
	return u, ok
}

// Resources iterates over the custom resources of a kind, in the order of namespace and name.
func (v *View) Resources(kind Kind) iter.Seq[*unstructured.Unstructured] {
	return func(yield func(*unstructured.Unstructured) bool) {
		for obj := range v.Objects(kind) {
			if u, is := obj.(*unstructured.Unstructured); is && !yield(u) {
				return
			}
		}
	}
}

// AsResource returns an object of a manifest as a custom resource. The two share everything but the metadata.
func AsResource(o *kinds.Other) *unstructured.Unstructured {
	content := make(map[string]any, len(o.Body)+3)
	maps.Copy(content, o.Body)
	content["apiVersion"], content["kind"] = o.APIVersion, o.Kind
	content["metadata"], _ = runtime.DefaultUnstructuredConverter.ToUnstructured(&o.ObjectMeta) // metadata always converts
	return &unstructured.Unstructured{Object: content}
}

// opened returns a stored object with its metadata as a Go type. The two share the values of the other fields.
func opened(obj Object) *kinds.Other {
	u, is := obj.(*unstructured.Unstructured)
	if !is { // stored before its kind had a definition
		return shallow(obj).(*kinds.Other)
	}
	o, _ := split(maps.Clone(u.Object)) // it was written from that type
	return o
}

// split takes the metadata out of a document.
func split(content map[string]any) (*kinds.Other, error) {
	o, u := &kinds.Other{Body: content}, unstructured.Unstructured{Object: content}
	o.APIVersion, o.Kind = u.GetAPIVersion(), u.GetKind()
	metadata, _ := content["metadata"].(map[string]any)
	for _, key := range []string{"apiVersion", "kind", "metadata"} {
		delete(content, key)
	}
	return o, runtime.DefaultUnstructuredConverter.FromUnstructured(metadata, &o.ObjectMeta)
}

// endpoint is where the API server serves one version of a custom kind, or the definitions.
type endpoint struct {
	Version
	kind        Kind
	resource    schema.GroupResource
	namespaced  bool
	terminating bool
	schema      Schema // nil: anything goes
}

// route returns the endpoint for a custom resource or a definition. For any other object it returns nil, and the object in its stored type.
func (s *Store) route(obj Object) (*endpoint, Object, error) {
	_, isResource := obj.(*unstructured.Unstructured)
	if _, isOther := obj.(*kinds.Other); !isResource && !isOther {
		return nil, obj, nil
	}
	kind, named := KindOf(obj), obj.GetObjectKind().GroupVersionKind()
	if kind == kinds.Definitions && named.GroupVersion().String() == kinds.DefinitionVersion {
		return &endpoint{Version: Version{Name: named.Version, Status: true}, kind: kind, resource: kind.GroupResource()}, obj, nil
	}
	d, defined := s.view.Definition(kind)
	switch version, served := d.Version(named.Version); {
	case served:
		e := &endpoint{Version: version, kind: kind, resource: d.GroupResource(), namespaced: !d.Cluster, terminating: d.Object.GetDeletionTimestamp() != nil}
		return e, obj, s.compile(e, d)
	case !defined && !isResource:
		return nil, obj, nil
	case kind.Registered() && kind.GroupVersion() == named.GroupVersion(), !kind.Registered() && !kind.Custom():
		native, err := converted(obj)
		return nil, native, err
	}
	return nil, nil, &meta.NoKindMatchError{GroupKind: named.GroupKind(), SearchedVersions: []string{named.Version}}
}

// converted returns an Unstructured of a kind of Kubernetes in the type that the store has for it.
func converted(obj Object) (Object, error) {
	native := KindOf(obj).New()
	text, err := json.Marshal(obj)
	if err == nil {
		err = json.Unmarshal(text, native)
	}
	if err != nil {
		return nil, Undecodable(obj, err)
	}
	return native, nil
}

// compiled is a schema, and the generation of the definition that it is from.
type compiled struct {
	Schema
	errs field.ErrorList
	from [2]any // UID and generation
}

// compile gives an endpoint its schema. Only versions that are written to are compiled: some definitions are megabytes long.
func (s *Store) compile(e *endpoint, d Definition) error {
	if s.Compile == nil {
		return nil
	}
	key, from := e.resource.WithVersion(e.Name), [2]any{d.Object.GetUID(), d.Object.GetGeneration()}
	c := s.schemas[key]
	if c.from != from {
		c = compiled{from: from}
		c.Schema, c.errs = s.Compile(e.Version.Schema, e.schemaPath())
		s.schemas[key] = c
	}
	if len(c.errs) > 0 { // Define does not look at schemas
		return invalid(d.Object, c.errs)
	}
	e.schema = c.Schema
	return nil
}

// decode returns the server's own copy of an object, pruned and with defaults, and the fields that it has pruned.
// Source: k8s.io/apiextensions-apiserver pkg/apiserver/customresource_handler.go:unstructuredSchemaCoercer.apply.
func (e *endpoint) decode(obj Object) (o *kinds.Other, unknown []string, err error) {
	content, err := Document(obj)
	if err == nil && e.schema != nil {
		unknown, err = e.schema.Coerce(content)
	}
	if err == nil {
		o, err = split(content)
	}
	if err != nil {
		return nil, nil, Undecodable(obj, err)
	}
	if !e.namespaced {
		o.Namespace = ""
	}
	if e.kind == kinds.Definitions {
		defaultDefinition(o.Body)
	}
	return o, unknown, nil
}

// Serves reports whether a custom kind has an Established definition. It gives Install the chance to add one.
func (c *Client) Serves(kind Kind) bool {
	if c.store.Install != nil {
		c.store.Install(kind)
	}
	_, defined := c.View().Definition(kind)
	return defined
}

// UnknownFields returns the paths of the fields of a custom resource that a write would prune. kubectl asks the server to refuse those.
func (c *Client) UnknownFields(obj Object) []string {
	if _, is := obj.(*unstructured.Unstructured); !is || !c.Serves(KindOf(obj)) {
		return nil
	}
	e, _, err := c.store.route(obj)
	if e == nil || e.schema == nil || err != nil {
		return nil
	}
	_, unknown, _ := e.decode(obj) // the write reports the error
	return unknown
}

// Coerced returns a copy of a custom resource, pruned and with defaults, and the paths of the fields that it has pruned.
func (c *Client) Coerced(obj *unstructured.Unstructured) (*unstructured.Unstructured, []string, error) {
	e, _, err := c.store.route(obj)
	if e == nil {
		return obj, nil, err
	}
	if err != nil {
		return nil, nil, err
	}
	o, unknown, err := e.decode(obj)
	if err != nil {
		return nil, nil, err
	}
	return AsResource(o), unknown, nil
}

// Undecodable returns the API server's error for a body that is not an object of its kind.
// Source: k8s.io/apiserver pkg/endpoints/handlers/rest.go:transformDecodeError.
func Undecodable(obj Object, why error) error {
	named := obj.GetObjectKind().GroupVersionKind()
	kind := cmp.Or(named.Kind, "object")
	return apierrors.NewBadRequest(kind + ` in version "` + named.Version + `" cannot be handled as a ` + kind + ": " + why.Error())
}
