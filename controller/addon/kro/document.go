package kro

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"statefulsim/controller/addon/kro/graph"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// Definitions is the kind of definitions.
var Definitions = kindOf(graph.Object{"apiVersion": graph.APIVersion, "kind": graph.Kind})

// Document returns a copy of a stored object as package graph reads it.
func Document(obj store.Object) graph.Object {
	document, err := store.Document(obj)
	if err != nil {
		panic(fmt.Sprintf("kro: %s has no JSON: %v", store.KeyOf(obj), err)) // it was read from JSON
	}
	return document
}

// field returns the spec or the status of a definition or an instance. It is shared.
func field(obj store.Object, name string) (fields graph.Object) {
	if u, is := obj.(*unstructured.Unstructured); is {
		fields, _ = u.Object[name].(graph.Object)
	}
	return fields
}

// definedKind returns the kind of a definition's instances.
func definedKind(definition store.Object) store.Kind {
	return kinds.NamesInGraph(field(definition, "spec")).Of()
}

func kindOf(o graph.Object) store.Kind {
	named := schema.FromAPIVersionAndKind(graph.Text(o, "apiVersion"), graph.Text(o, "kind"))
	return kinds.InGroup(named.Group, named.Kind)
}

// KeyOf returns the key that a desired object will have.
func KeyOf(view *store.View, o graph.Object) store.Key {
	key := store.Key{Kind: kindOf(o), Name: graph.Text(o, "metadata", "name")}
	if view.Namespaced(key.Kind) {
		key.Namespace = graph.Text(o, "metadata", "namespace")
	}
	return key
}

// write passes a document to one of the calls of the API server.
func write(o graph.Object, call func(store.Object) (store.Object, error)) error {
	_, err := call(&unstructured.Unstructured{Object: o})
	return err
}
