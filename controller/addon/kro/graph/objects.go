package graph

import (
	"fmt"
	"maps"
	"strconv"
)

// objects fills the template of a resource, once for each combination of forEach.
// Source: runtime/node_resolve.go:hardResolveCollection, normalizeNamespaces.
func (p *Pass) objects(r *Resource) ([]Object, error) {
	all, err := p.combinations(r)
	if err != nil {
		return nil, err
	}
	objects, seen := []Object{}, map[string]bool{}
	for i, variables := range all {
		v, err := p.filled(r.template, variables)
		if err != nil {
			return nil, err
		}
		o := v.(Object)
		metadata := o["metadata"].(Object) // the compiler has seen a name in it
		if r.namespaced && Text(metadata, "namespace") == "" {
			metadata["namespace"] = p.namespace
		}
		if r.Collection {
			Put(metadata, "labels", "kro.run/collection-index", strconv.Itoa(i))
		}
		name := Text(metadata, "namespace") + "/" + Text(metadata, "name")
		if seen[name] {
			return nil, fmt.Errorf("forEach makes %s twice", Describe(o))
		}
		objects, seen[name] = append(objects, o), true
	}
	if len(all) == 0 {
		return objects, p.common(r)
	}
	return objects, nil
}

// common evaluates the expressions of a template that are the same for all items. kro does so even if there is no item.
func (p *Pass) common(r *Resource) error {
	for _, e := range r.common {
		if _, err := p.value(e, p.variables); err != nil {
			return err
		}
	}
	return nil
}

// combinations returns the variables for each object of a resource. The last dimension changes fastest.
// Source: runtime/collection.go:cartesianProduct.
func (p *Pass) combinations(r *Resource) ([]Object, error) {
	lists, total := make([][]any, len(r.forEach)), 1
	for i, d := range r.forEach {
		v, err := d.list.eval(p.variables)
		if err != nil {
			return nil, err
		}
		list, is := v.([]any)
		if !is {
			return nil, fmt.Errorf("forEach %s is not a list", d.list.text)
		}
		if len(list) == 0 {
			return nil, nil
		}
		lists[i], total = list, min(total*len(list), mostItems+1)
	}
	if total > mostItems {
		return nil, fmt.Errorf("forEach makes more than %d objects", mostItems)
	}
	all := make([]Object, total)
	for i := range all {
		all[i] = maps.Clone(p.variables)
		for d, rest := len(lists)-1, i; d >= 0; d, rest = d-1, rest/len(lists[d]) {
			all[i][r.forEach[d].name] = lists[d][rest%len(lists[d])]
		}
	}
	return all, nil
}

// Put sets a label or an annotation in the metadata of an object.
func Put(metadata Object, field, key, value string) {
	m, is := metadata[field].(Object)
	if !is {
		m = Object{}
		metadata[field] = m
	}
	m[key] = value
}

// WithoutNulls removes the fields of a value that are null, which to an apply means that they are not set.
func WithoutNulls(v any) {
	switch v := v.(type) {
	case Object:
		for name, field := range v {
			if WithoutNulls(field); field == nil {
				delete(v, name)
			}
		}
	case []any:
		for _, item := range v {
			WithoutNulls(item)
		}
	}
}
