// Package kinds has the table of the simulated API kinds: what the API server stores, what manifests may contain, and what kubectl can name.
// A runtime.Scheme would also work, but would include all types of each API group.
package kinds

import (
	"fmt"
	"reflect"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Object is any API object.
type Object interface {
	metav1.Object
	runtime.Object
}

// Kind is an API kind. Kinds below Count are simulated; objects of the others are custom resources if a
// definition describes them (see Names), and otherwise only stored (see Other).
type Kind uint16

// entry is a registration with derived values.
type entry struct {
	registration
	name     string // as in manifests: that of the Go type
	resource schema.GroupResource
}

var (
	entries [Count]entry
	byType  = map[reflect.Type]Kind{}
	byName  = map[string]Kind{}
)

func init() {
	for _, r := range registrations {
		t := reflect.TypeOf(r.make())
		name := t.Elem().Name()
		resource, _ := meta.UnsafeGuessKindToResource(r.group.WithKind(name))
		entries[r.kind] = entry{r, name, resource.GroupResource()}
		byType[t], byName[name] = r.kind, r.kind
	}
	learnServed()
	Definitions = InGroup("apiextensions.k8s.io", "CustomResourceDefinition")
}

func empty[T any, P interface {
	*T
	Object
}]() Object {
	return P(new(T))
}

// Of returns the kind of an object. It panics for a type that is not registered, since that is a bug in the caller.
func Of(obj Object) Kind {
	switch o := obj.(type) {
	case *Other:
		return learned.kind(o.GroupVersionKind().GroupKind())
	case *unstructured.Unstructured:
		return InGroup(o.GroupVersionKind().Group, o.GetKind())
	}
	if k, ok := byType[reflect.TypeOf(obj)]; ok {
		return k
	}
	panic(fmt.Sprintf("kinds: %T is not registered", obj))
}

// Named returns the kind with this name: for a registered kind its name in manifests, for any other its FullName.
func Named(name string) (Kind, bool) {
	if k, ok := byName[name]; ok {
		return k, true
	}
	learned.RLock()
	defer learned.RUnlock()
	k, ok := learned.byKind[schema.ParseGroupKind(name)]
	return k, ok
}

// For returns the kind that a manifest or an owner reference names, or false if it is not registered in that version.
func For(apiVersion, name string) (Kind, bool) {
	k, ok := byName[name]
	return k, ok && k.GroupVersion().String() == apiVersion
}

// All lists the registered kinds in the order of a listing of the cluster.
func All() []Kind {
	all := make([]Kind, Count)
	for i := range all {
		all[i] = Kind(i)
	}
	return all
}

// Nameable lists the registered kinds in the order in which messages suggest them.
func Nameable() []Kind {
	all := make([]Kind, len(registrations))
	for i, r := range registrations {
		all[i] = r.kind
	}
	return all
}

func (k Kind) entry() *entry {
	if k < Count {
		return &entries[k]
	}
	return learned.entry(k)
}

// String returns the kind's name as in manifests.
func (k Kind) String() string { return k.entry().name }

// FullName returns the name by which Named finds the kind. For a kind that is not registered it includes the group, since several kinds can
// share a name.
func (k Kind) FullName() string {
	if k.Registered() {
		return k.String()
	}
	return k.GroupVersionKind().GroupKind().String()
}

// New returns an empty object of the kind.
func (k Kind) New() Object { return k.entry().make() }

// GroupVersion returns the API group and version of the kind: the apiVersion in manifests. For a kind that is not registered it returns only
// the group, since each object has its own version.
func (k Kind) GroupVersion() schema.GroupVersion { return k.entry().group }

// GroupVersionKind returns the kind's full name, as in an owner reference.
func (k Kind) GroupVersionKind() schema.GroupVersionKind {
	return k.GroupVersion().WithKind(k.String())
}

// GroupResource returns the name that the API server's errors use: "pods", "statefulsets.apps".
func (k Kind) GroupResource() schema.GroupResource { return k.entry().resource }

// Short returns kubectl's abbreviation of the kind, or "".
func (k Kind) Short() string { return k.entry().short }

// InAll reports whether `kubectl get all` includes the kind.
func (k Kind) InAll() bool { return k.entry().all }

// Namespaced reports whether objects of the kind belong to a namespace.
func (k Kind) Namespaced() bool { return !k.entry().cluster }

// HasGeneration reports whether the API server sets metadata.generation for the kind.
func (k Kind) HasGeneration() bool { return k.entry().generation }

// Custom reports whether a CustomResourceDefinition defines the kind.
func (k Kind) Custom() bool { return k.entry().custom }

// InManifests reports whether a scenario's manifests may contain the kind.
func (k Kind) InManifests() bool { return k.entry().manifest }
