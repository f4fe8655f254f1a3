package kro

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/addon/kro/graph"
	"statefulsim/controller/store"
)

// The labels and the annotation of an instance's objects. Source: pkg/metadata, instance/applyset/const.go.
const (
	InstanceLabel = "kro.run/instance-name"
	kindLabel     = "kro.run/instance-kind"
	nodeLabel     = "kro.run/node-id"
	partOfLabel   = "applyset.kubernetes.io/part-of"
	layerNote     = "internal.kro.run/apply-order"
)

// applied is what kro last applied to an object, and the version that this made.
type applied struct {
	config  graph.Object
	version string
}

// Merge returns an object after a server-side apply with force by the manager that last applied last. For a new object, live is empty.
type Merge func(view *store.View, live, last, config graph.Object) (graph.Object, error)

// applySet returns the id under which an instance owns objects. An instance that is made again under its old name has the same.
// Source: KEP-3659.
func applySet(instance store.Key) string {
	sum := sha256.Sum256([]byte(strings.Join([]string{instance.Name, instance.Namespace, instance.Kind.String(), instance.Kind.GroupVersion().Group}, ".")))
	return "applyset-" + base64.RawURLEncoding.EncodeToString(sum[:]) + "-v1"
}

// Owns reports whether an object belongs to an instance.
func Owns(instance store.Key, obj store.Object) bool {
	return obj.GetLabels()[partOfLabel] == applySet(instance)
}

// mark adds kro's labels to a desired object. It gets no owner reference. Source: instance/resources.go:applyDecoratorMetadata.
func (p *pass) mark(n *graph.Node, desired graph.Object) {
	graph.WithoutNulls(desired)
	metadata := desired["metadata"].(graph.Object)
	for key, value := range map[string]string{
		"kro.run/owned": "true", "app.kubernetes.io/managed-by": "kro", partOfLabel: applySet(p.key), nodeLabel: n.ID,
		InstanceLabel: p.key.Name, "kro.run/instance-namespace": p.key.Namespace, kindLabel: p.key.Kind.String(), "kro.run/instance-id": string(p.instance.GetUID()),
	} {
		graph.Put(metadata, "labels", key, value)
	}
	if n.Collection {
		graph.Put(metadata, "labels", "kro.run/collection-size", strconv.Itoa(len(n.Desired)))
	}
	graph.Put(metadata, "annotations", layerNote, strconv.Itoa(n.Layer))
}

// apply creates an object, or sets every field of its template. It takes over one that belongs to no instance.
// Source: instance/applyset/applyset.go:applyResource.
func (p *pass) apply(n *graph.Node, desired graph.Object) error {
	key := KeyOf(p.api.View(), desired)
	p.mark(n, desired)
	config, err := store.Document(&unstructured.Unstructured{Object: desired}) // a copy, with numbers as the API server reads them
	if err != nil {
		return err
	}
	if live, exists := p.api.View().Object(key); exists {
		err = p.change(live, config)
	} else if _, err = p.merge(p.api.View(), nil, nil, config); err == nil {
		err = write(desired, p.api.Create)
	}
	if err != nil {
		return err
	}
	if live, exists := p.api.View().Object(key); exists {
		p.applied[live.GetUID()] = applied{config, live.GetResourceVersion()}
	}
	if p.wanted = append(p.wanted, key); !slices.Contains(p.children[p.key], key) {
		p.children[p.key] = append(p.children[p.key], key)
	}
	return nil
}

// change applies to an object that exists.
func (p *pass) change(live store.Object, config graph.Object) error {
	last, owner := p.applied[live.GetUID()], live.GetLabels()
	same := reflect.DeepEqual(last.config, config)
	switch {
	case owner[partOfLabel] != "" && !Owns(p.key, live):
		return fmt.Errorf("it belongs to %s %s", owner[kindLabel], owner[InstanceLabel])
	case same && last.version == live.GetResourceVersion():
		return nil
	}
	current := Document(live)
	if pruned, _, err := p.api.Coerced(&unstructured.Unstructured{Object: current}); err == nil { // a custom kind may have lost fields
		current = pruned.Object
	}
	merged, err := p.merge(p.api.View(), current, last.config, config)
	if err != nil {
		return err
	}
	next, err := p.api.Update(&unstructured.Unstructured{Object: merged})
	switch {
	case err != nil || next.GetResourceVersion() == live.GetResourceVersion():
	case same:
		p.log(p.instance, ReasonReverted, "sets "+named(live)+" back to what "+named(p.instance)+" asks for")
	case last.config == nil:
		p.log(p.instance, ReasonAdopted, "takes over the existing "+named(live)+" for "+named(p.instance))
	}
	return err
}

func named(obj store.Object) string { return store.KindOf(obj).String() + " " + obj.GetName() }
