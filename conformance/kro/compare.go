// Package kro compares statefulsim/controller/addon/kro/graph with the compiler and the resolver of kubernetes-sigs/kro.
package kro

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"

	krograph "github.com/kubernetes-sigs/kro/pkg/graph"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apimachinery/pkg/runtime"

	"statefulsim/controller/addon/kro/graph"
)

// outcome is what one pass finds.
type outcome struct {
	Nodes  []node
	Status any
	Fails  string // the resource at which the pass ends with an error
}

type node struct {
	ID      string
	Layer   int
	State   graph.State
	Ready   bool
	Desired []graph.Object
}

// Pair is a definition, compiled by both sides.
type Pair struct {
	model    *graph.Graph
	upstream *krograph.Graph
	schema   *structural.Structural
}

// NewPair compiles a definition on both sides, and compares the CustomResourceDefinitions, except for the schema of the status.
func NewPair(u *Upstream, definition graph.Object) (*Pair, error) {
	model, mistakes := graph.Compile(definition)
	if mistakes != nil {
		return nil, fmt.Errorf("the model refuses it: %v", mistakes)
	}
	upstream, err := u.Compile(definition)
	if err != nil {
		return nil, fmt.Errorf("kro refuses it: %w", err)
	}
	var own extv1.CustomResourceDefinition
	var internal apiextensions.JSONSchemaProps
	err = errors.Join(convert(model.CRD(), &own),
		extv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(upstream.CRD.Spec.Versions[0].Schema.OpenAPIV3Schema, &internal, nil))
	if err != nil {
		return nil, err
	}
	schema, err := structural.NewStructural(&internal)
	return &Pair{model, upstream, schema}, errors.Join(err, same("the CRD", shared(&own), shared(upstream.CRD)))
}

// shared returns a CustomResourceDefinition without the schema of its status and the descriptions of its columns.
func shared(crd *extv1.CustomResourceDefinition) any {
	spec := crd.Spec.DeepCopy()
	delete(spec.Versions[0].Schema.OpenAPIV3Schema.Properties, "status")
	for i := range spec.Versions[0].AdditionalPrinterColumns {
		spec.Versions[0].AdditionalPrinterColumns[i].Description = ""
	}
	var plain any // without the blanks of defaults
	if err := convert([]any{crd.Name, spec}, &plain); err != nil {
		return err
	}
	return plain
}

// Compare draws an instance and a state of the cluster from a seed. It counts what the model found in seen.
func (p *Pair) Compare(seed uint64, seen map[string]int) error {
	dice := rand.New(rand.NewPCG(seed, 0))
	spec := p.upstream.CRD.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"]
	written := graph.Object{"apiVersion": p.model.Group + "/" + p.model.Version, "kind": p.model.Kind, "spec": randomValue(dice, "", &spec),
		"metadata": graph.Object{"name": oneOf(dice, "shop", "a"), "namespace": oneOf(dice, "default", "prod"), "uid": "1234"}}
	instance := runtime.DeepCopyJSON(written)
	defaulting.Default(instance, p.schema)
	w := &world{seed: seed, health: oneOf(dice, 3, 7, 9, 10)}
	found := modelPass(p.model, p.model.Defaulted(written), w)
	if found.Fails != "" {
		seen["failed passes"]++
	}
	for _, n := range found.Nodes {
		seen[string(n.State)]++
		seen["objects"] += len(n.Desired)
	}
	err := errors.Join(same("the instance", p.model.Defaulted(written), instance), same("the pass", found, upstreamPass(p.upstream, instance, w)))
	if err != nil {
		return fmt.Errorf("%s, seed %d: %w", p.model.Kind, seed, err)
	}
	return nil
}

func modelPass(g *graph.Graph, instance graph.Object, w *world) (out outcome) {
	pass, err := g.Walk(instance, func(_ *graph.Resource, desired graph.Object) graph.Object { return w.find(desired) })
	if err != nil {
		return outcome{Fails: g.Resources[len(pass.Nodes)].ID}
	}
	for _, n := range pass.Nodes {
		why, _ := n.Unready()
		out.Nodes = append(out.Nodes, node{n.ID, n.Layer, n.State, why == "", append([]graph.Object(nil), n.Desired...)})
	}
	if out.Status, err = pass.Status(); err != nil {
		return outcome{Fails: "status"}
	}
	return out
}

// same compares two values as JSON, and shows where they first differ.
func same(what string, model, upstream any) error {
	a, errA := json.Marshal(model)
	b, errB := json.Marshal(upstream)
	if err := errors.Join(errA, errB); err != nil || string(a) == string(b) {
		return err
	}
	at := 0
	for at < min(len(a), len(b)) && a[at] == b[at] {
		at++
	}
	around := func(text []byte) []byte { return text[max(at-120, 0):min(at+120, len(text))] }
	return fmt.Errorf("%s differs:\n  model: …%s…\n  kro:   …%s…", what, around(a), around(b))
}
