// Package graph compiles kro's ResourceGraphDefinitions, and resolves their instances into objects. It is a pure function of documents: the
// reader of scenarios asks it what an instance will make, and the controller (controller/addon/kro) what to do next.
//
// The rules are those of kubernetes-sigs/kro v0.9.4; the sources in comments are below its pkg/. The module conformance compares both.
package graph

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
)

// The kind of definitions.
const (
	APIVersion = "kro.run/v1alpha1"
	Kind       = "ResourceGraphDefinition"
)

// Object is an API object as JSON has it, with whole numbers as int64.
type Object = map[string]any

// Graph is a compiled definition. It never changes.
type Graph struct {
	Name                 string      // of the definition
	Group, Version, Kind string      // of its instances
	Resources            []*Resource // each after those that it refers to

	header   Object  // spec.schema
	spec     *Schema // of an instance's spec
	instance *Schema // what expressions see as "schema"
	status   any     // a template
}

// Mistake is what is wrong with a field of a definition. Path is written as in Kubernetes' errors: spec.resources[1].id.
type Mistake struct{ Path, What, Fix string }

func (m Mistake) Error() string { return m.Path + ": " + m.What }

// compiler collects the mistakes of one definition.
type compiler struct {
	mistakes []Mistake
	types    *typeNames
	ids      []string
}

func (c *compiler) wrong(path, what, fix string) {
	c.mistakes = append(c.mistakes, Mistake{path, what, fix})
}

// compiled has the graphs by the text of their definitions, since a check or a search reads the same manifests for each of its runs.
var compiled sync.Map

// Compile returns the graph of a definition, or else its mistakes.
// Source: graph/builder.go:NewResourceGraphDefinition.
func Compile(definition Object) (*Graph, []Mistake) {
	name := Text(definition, "metadata", "name")
	text, err := json.Marshal([]any{name, definition["spec"]})
	if err != nil {
		return nil, []Mistake{{Path: "spec", What: err.Error()}}
	}
	if g, known := compiled.Load(string(text)); known {
		return g.(*Graph), nil
	}
	c, g := &compiler{}, &Graph{Name: name}
	spec := c.mapping(definition["spec"], "spec", "schema", "resources")
	c.header(g, spec["schema"])
	g.Resources = c.declare(spec["resources"])
	if c.mistakes == nil {
		c.expressions(g)
	}
	if c.mistakes == nil {
		g.Resources = c.ordered(g.Resources)
	}
	if c.mistakes != nil {
		return nil, c.mistakes
	}
	compiled.Store(string(text), g)
	return g, nil
}

var (
	kindName    = lazy.Regexp(`^[A-Z][a-zA-Z0-9]{0,62}$`)
	versionName = lazy.Regexp(`^v\d+((alpha|beta)\d+)?$`)
)

// header reads spec.schema, except for its status.
// Source: graph/validation.go:validateResourceGraphDefinition.
func (c *compiler) header(g *Graph, v any) {
	const at = "spec.schema"
	h := c.mapping(v, at, "apiVersion", "kind", "group", "scope", "spec", "types", "status", "additionalPrinterColumns", "shortNames", "categories", "metadata")
	g.header, g.Group, g.Version, g.Kind = h, cmp.Or(Text(h, "group"), "kro.run"), Text(h, "apiVersion"), Text(h, "kind")
	if !kindName.MatchString(g.Kind) {
		c.wrong(at+".kind", "the kind of the instances must be a name that begins with a capital letter", "kind: Database")
	}
	if !versionName.MatchString(g.Version) {
		c.wrong(at+".apiVersion", "the apiVersion of the instances must be a version without a group", "apiVersion: v1alpha1, and the group under group")
	}
	if !strings.Contains(g.Group, ".") {
		c.wrong(at+".group", "the group must be a domain with at least one dot", "group: example.com")
	}
	if scope := Text(h, "scope"); scope != "" && scope != "Namespaced" {
		c.wrong(at+".scope", "only instances in a namespace are simulated", "remove scope")
	}
	g.spec = c.simpleSchema(c.mapping(h["spec"], at+".spec"), c.mapping(h["types"], at+".types"))
	g.instance = &Schema{Type: "object", name: "schema", Properties: map[string]*Schema{
		"apiVersion": {Type: "string"}, "kind": {Type: "string"}, "metadata": metadataSchema(), "spec": g.spec}}
}

// mapping returns a value that has to be a mapping or absent. If fields are given, it may have no others.
func (c *compiler) mapping(v any, path string, fields ...string) Object {
	m, is := v.(Object)
	if !is && v != nil {
		c.wrong(path, path+" must be a mapping", "")
	}
	for _, name := range keys(m) {
		if fields != nil && !slices.Contains(fields, name) {
			c.wrong(child(path, name), path+" has no field "+words.Quoted(name), words.DidYouMean(name, fields))
		}
	}
	return m
}

// list returns a value that has to be a list or absent.
func (c *compiler) list(v any, path string) []any {
	items, is := v.([]any)
	if !is && v != nil {
		c.wrong(path, path+" must be a list", "put it in [ and ]")
	}
	return items
}

// Defines reports whether objects of a kind are instances of the definition.
func (g *Graph) Defines(apiVersion, kind string) bool {
	return kind == g.Kind && apiVersion == g.Group+"/"+g.Version
}

// Text returns the string at a path of an object, or "".
func Text(o Object, path ...string) string {
	var v any = o
	for _, name := range path {
		m, _ := v.(Object)
		v = m[name]
	}
	text, _ := v.(string)
	return text
}

func keys[T any](m map[string]T) []string { return slices.Sorted(maps.Keys(m)) }

func child(path, name string) string {
	if strings.ContainsAny(name, "./") {
		return path + "[" + name + "]"
	}
	return path + "." + name
}

func item(path string, i int) string { return fmt.Sprintf("%s[%d]", path, i) }
