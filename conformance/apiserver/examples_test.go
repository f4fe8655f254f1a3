package apiserver

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/api"
)

// tree is a JSON object.
type tree = map[string]any

// example is one entry of the files in testdata.
type example struct {
	Object  tree
	Second  tree     // a merge patch that makes the object b differ from a
	Changes []tree   // merge patches
	Fields  []string // field selectors of this kind

	file          string
	*api.Resource `json:"-"`
}

// examples reads testdata. A kind comes after those that its objects need.
func examples() []*example {
	var all []*example
	for _, file := range []string{"simulated", "custom", "stored"} {
		var some []*example
		check(yaml.UnmarshalStrict(must(os.ReadFile(filepath.Join("testdata", file+".yaml"))), &some))
		for _, e := range some {
			e.file = file
		}
		all = append(all, some...)
	}
	return all
}

func (e *example) gvk() schema.GroupVersionKind {
	return schema.FromAPIVersionAndKind(e.Object["apiVersion"].(string), e.Object["kind"].(string))
}

// place is a namespace and a name.
type place struct{ namespace, name string }

// places returns where the kind has objects at the beginning. A kind whose name follows from its content has one.
func (e *example) places() []place {
	if name, is := at(e.Object, "metadata", "name").(string); is {
		return []place{{"", name}}
	}
	switch {
	case e.GVK.Kind == "Namespace":
		return []place{{"", "a"}, {"", "b"}, {"", "default"}, {"", "other"}}
	case e.GVK.Group == "events.k8s.io", e.GVK.Group == "autoscaling" && e.GVK.Version == "v1": // another resource has a and b
		return []place{{"default", "c"}, {"default", "d"}}
	case e.GVK.Kind == "Event":
		return []place{{"default", "a"}, {"default", "b"}}
	case e.Namespaced:
		return []place{{"default", "a"}, {"default", "b"}, {"other", "a"}}
	}
	return []place{{"", "a"}, {"", "b"}}
}

// manifest returns the example as an object at a place.
func (e *example) manifest(p place) tree {
	obj := merged(e.Object, tree{"metadata": tree{"name": p.name, "labels": tree{"tier": "silver"}}})
	if p.name == "b" {
		obj = merged(obj, tree{"metadata": tree{"labels": tree{"tier": "gold"}}}, e.Second)
	}
	return obj
}

// path returns the path of an object, or of a collection if the name is empty.
func (e *example) path(p place) string {
	parts := []string{"/apis", e.GVK.Group, e.GVK.Version}
	if e.GVK.Group == "" {
		parts = []string{"/api", e.GVK.Version}
	}
	if p.namespace != "" {
		parts = append(parts, "namespaces", p.namespace)
	}
	return strings.TrimSuffix(strings.Join(append(parts, e.Plural, p.name), "/"), "/")
}

func (e *example) has(subresource string) bool {
	return slices.ContainsFunc(e.Subresources, func(s api.Subresource) bool { return s.Name == subresource })
}

// merged returns a copy of an object with merge patches applied.
func merged(obj tree, patches ...tree) (result tree) {
	body := text(obj)
	for _, patch := range patches {
		if patch != nil {
			body = must(jsonpatch.MergePatch(body, text(patch)))
		}
	}
	check(json.Unmarshal(body, &result))
	return result
}

// at returns the value at a path of keys, or nil.
func at(value any, keys ...string) any {
	for _, key := range keys {
		parent, _ := value.(tree)
		value = parent[key]
	}
	return value
}

func text(value any) []byte { return must(json.Marshal(value)) }

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
