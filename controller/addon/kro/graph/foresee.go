package graph

import (
	"cmp"
	"maps"
	"strings"

	"github.com/google/cel-go/common/types"
	"k8s.io/apimachinery/pkg/runtime"
)

// Defaulted returns a copy of an instance with the defaults of its schema.
func (g *Graph) Defaulted(instance Object) Object {
	instance = runtime.DeepCopyJSON(instance)
	g.instance.setDefaults(instance)
	return instance
}

// Refuses returns the first required field that an instance lacks, or the first value of a wrong type; nil if there is none. Such an instance
// cannot be resolved. The API server checks more.
func (g *Graph) Refuses(instance Object) *Mistake {
	if Text(instance, "metadata", "name") == "" {
		return &Mistake{"metadata", "it has no name", "metadata: {name: …}"}
	}
	if spec := g.Defaulted(instance)["spec"]; spec != nil {
		return g.spec.refuses(spec, "spec")
	}
	return nil
}

func (s *Schema) refuses(v any, path string) (first *Mistake) {
	if s == nil {
		return nil
	}
	if !s.holds(v) {
		return &Mistake{Path: path, What: path + " must be " + typeWords[s.Type]}
	}
	fields, _ := v.(Object)
	items, _ := v.([]any)
	required, _ := s.rules["required"].([]any)
	for _, name := range required {
		if at := child(path, name.(string)); fields[name.(string)] == nil {
			return &Mistake{at, at + " is required", "add it"}
		}
	}
	for _, name := range keys(fields) {
		first = cmp.Or(first, s.at(name).refuses(fields[name], child(path, name)))
	}
	for i := range items {
		first = cmp.Or(first, s.Values.refuses(items[i], item(path, i)))
	}
	return first
}

// Foresee returns the resources of an instance as they will be once everything is ready, as far as that can be told without a cluster.
// given returns the objects that exist anyway. Any other external one is taken to come, and a condition about another resource to hold.
func (g *Graph) Foresee(instance Object, given Lookup) ([]*Node, error) {
	p, err := g.walk(stored(g.Defaulted(instance)), func(r *Resource, desired Object) Object {
		if r.External {
			if o := given(r, desired); o != nil {
				return stored(o)
			}
		}
		return stored(desired)
	}, true)
	return p.Nodes, err
}

// stored returns an object with the metadata that the API server gives to each.
func stored(o Object) Object {
	metadata := Object{"uid": "00000000-0000-0000-0000-000000000000", "generation": int64(1), "resourceVersion": "1", "creationTimestamp": "2000-01-01T00:00:00Z"}
	own, _ := o["metadata"].(Object)
	maps.Copy(metadata, own)
	o = maps.Clone(o)
	o["metadata"] = metadata
	return o
}

// unknown stands for a text that only the cluster will know, such as the address of a Service.
const unknown = "unknown"

// value evaluates an expression of a template. Foresee goes on without what another resource does not have yet, unless that is the name.
func (p *Pass) value(e *expression, variables Object) (any, error) {
	v, err := e.eval(variables)
	switch {
	case !p.hopeful || !isAbsent(err) || len(p.among(e.uses)) == 0 || strings.HasSuffix(e.path, "].template.metadata.name"):
		return v, err
	case e.typ.Kind() == types.StringKind:
		return unknown, nil
	}
	return nil, nil
}
