package describe

import (
	"strings"

	"statefulsim/controller/store"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
)

// Ref names an API object of any kind. The zero value names none.
type Ref store.Key

// RefOf returns the object that a thing stands for, or the zero value.
func RefOf(t inspect.Thing) Ref {
	kind, known := kindsOf[t.Kind]
	if !known {
		return Ref{}
	}
	namespace, name := trace.SplitName(t.Name)
	if !kind.Namespaced() {
		namespace = ""
	}
	return Ref{Kind: kind, Namespace: namespace, Name: name}
}

// Thing returns the object as the views know it, or the zero value if they do not draw its kind.
func (r Ref) Thing() inspect.Thing {
	for word, kind := range kindsOf {
		if kind == r.Kind && r.Name != "" {
			return inspect.Thing{Kind: word, Name: trace.Name(r.Namespace, r.Name)}
		}
	}
	return inspect.Thing{}
}

// String returns the object as the arguments of a kubectl command: "pod mysql-0 -n shop".
func (r Ref) String() string {
	named := strings.ToLower(r.Kind.FullName()) + " " + r.Name
	if r.Namespace == "" {
		return named
	}
	return named + " -n " + r.Namespace
}
