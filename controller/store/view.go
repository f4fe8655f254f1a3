package store

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/kinds"
)

// View is the API server's content at one resource version. It is immutable, costs nothing to keep, and shares with every other
// view what both contain. Its objects are shared, too, and must be copied before they are changed.
//
// An informer's cache is a view whose tables may come from different versions: see Follow.
type View struct {
	tables [kinds.Count]*table // nil for a kind that never had an object
	others []otherTable        // for kinds that are not registered, by their full names
}

// otherTable holds the objects of one kind that is not registered.
type otherTable struct {
	kind Kind
	*table
}

// table returns the objects of a kind.
func (v *View) table(kind Kind) *table {
	if kind.Registered() {
		return cmp.Or(v.tables[kind], &empty)
	}
	for i := range v.others {
		if v.others[i].kind == kind {
			return v.others[i].table
		}
	}
	return &empty
}

// replace replaces the table of a kind. The view must not be shared.
func (v *View) replace(kind Kind, with *table) {
	if kind.Registered() {
		v.tables[kind] = with
		return
	}
	at, found := slices.BinarySearchFunc(v.others, kind.FullName(), func(t otherTable, name string) int {
		return strings.Compare(t.kind.FullName(), name)
	})
	v.others = slices.Clone(v.others)
	if !found {
		v.others = slices.Insert(v.others, at, otherTable{kind: kind})
	}
	v.others[at].table = with
}

// Object returns the object with that key.
func (v *View) Object(key Key) (Object, bool) {
	return v.table(key.Kind).get(nameKey(key.Namespace, key.Name))
}

// Objects iterates over all objects of a kind, in the order of namespace and name.
func (v *View) Objects(kind Kind) iter.Seq[Object] { return walk[Object](v.table(kind), nil) }

// Len returns the number of objects of a kind.
func (v *View) Len(kind Kind) int { return v.table(kind).len() }

// Follow updates one kind of v to its state right after the change, as an informer does when a watch delivers it.
func (v *View) Follow(c Change) { v.replace(c.Kind, c.After.table(c.Kind)) }

// With returns a view in which the object replaces the one with its kind and name, or is added.
func (v *View) With(obj Object) *View {
	key, next := KeyOf(obj), *v
	old, _ := v.Object(key)
	next.replace(key.Kind, v.table(key.Kind).put(old, obj))
	return &next
}

// Get returns the object of type T with that name; namespace is "" for a kind without one.
func Get[T Object](v *View, namespace, name string) (T, bool) {
	var zero T
	obj, ok := v.Object(Key{Kind: KindOf(zero), Namespace: namespace, Name: name})
	if !ok {
		return zero, false
	}
	return obj.(T), true
}

// All iterates over the objects of type T, in the order of namespace and name.
func All[T Object](v *View) iter.Seq[T] {
	var zero T
	return walk[T](v.table(KindOf(zero)), nil)
}

// In iterates over the objects of type T in one namespace, in the order of their names.
func In[T Object](v *View, namespace string) iter.Seq[T] {
	var zero T
	return walk[T](v.table(KindOf(zero)), nameKey(namespace, ""))
}

// ControlledBy iterates over the objects of type T whose controlling owner has that UID, in the order of namespace and name.
func ControlledBy[T Object](v *View, owner types.UID) iter.Seq[T] {
	var zero T
	owned := indexed[T](v.table(KindOf(zero)), indexPrefix(byOwner, string(owner)))
	return func(yield func(T) bool) {
		for obj := range owned {
			if ref := metav1.GetControllerOfNoCopy(obj); ref == nil || ref.UID != owner {
				continue
			}
			if !yield(obj) {
				return
			}
		}
	}
}

// Orphans iterates over the pods or ReplicaSets in a namespace that nothing controls, in the order of their names.
func Orphans[T Object](v *View, namespace string) iter.Seq[T] {
	var zero T
	return indexed[T](v.table(KindOf(zero)), indexPrefix(byNobody, namespace))
}

// Dependents iterates over the objects of every kind that have an owner with that UID, controlling or not, in the order of
// kind, namespace and name.
func Dependents(v *View, owner types.UID) iter.Seq[Object] {
	prefix := indexPrefix(byOwner, string(owner))
	return func(yield func(Object) bool) {
		for kind := range v.tables {
			for obj := range indexed[Object](v.table(Kind(kind)), prefix) {
				if !yield(obj) {
					return
				}
			}
		}
		for i := range v.others {
			for obj := range indexed[Object](v.others[i].table, prefix) {
				if !yield(obj) {
					return
				}
			}
		}
	}
}

// PodsOn iterates over the pods that are bound to a node, in the order of namespace and name.
func PodsOn(v *View, node string) iter.Seq[*corev1.Pod] {
	return indexed[*corev1.Pod](v.table(Pod), indexPrefix(byNode, node))
}

// indexed iterates over the objects whose keys in an index begin with the prefix: an index and a value.
func indexed[T Object](t *table, prefix []byte) iter.Seq[T] {
	return func(yield func(T) bool) { t.indexed(prefix, func(obj Object) bool { return yield(obj.(T)) }) }
}

// walk iterates over the objects whose names begin with the prefix.
func walk[T Object](t *table, prefix []byte) iter.Seq[T] {
	return func(yield func(T) bool) { t.named(prefix, func(obj Object) bool { return yield(obj.(T)) }) }
}

// Size returns the number of objects of all kinds.
func (v *View) Size() (n int) {
	for _, t := range v.tables {
		if t != nil {
			n += t.len()
		}
	}
	for _, t := range v.others {
		n += t.len()
	}
	return n
}
