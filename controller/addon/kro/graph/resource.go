package graph

import (
	"fmt"
	"slices"
	"strings"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"

	"statefulsim/controller/kinds"
	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
)

// Resource is an entry of a definition: one object to make, a collection of them, or one to read.
type Resource struct {
	ID         string
	Index      int // in spec.resources
	External   bool
	Collection bool
	Needs      []string // the resources that it refers to
	Layer      int      // from 1; the highest layer is deleted first

	written     Object
	schema      *Schema
	namespaced  bool
	template    any
	common      []*expression // those of the template that use no variable of forEach
	readyWhen   []*expression
	includeWhen []*expression
	forEach     []dimension
}

// dimension is a variable that takes each value of a list.
type dimension struct {
	name string
	list *expression
}

// The limits of a collection. Source: cmd/controller/main.go.
const (
	mostItems      = 1000
	mostDimensions = 10
)

var identifier = lazy.Regexp(`^[a-z][a-zA-Z0-9]*$`)

// reserved are the words of CEL and of kro that cannot name anything. Source: graph/validation.go.
var reserved = strings.Fields(`true false null in as break const continue else for function if import let loop package namespace return var void while
	apiVersion context dependency dependencies each externalRef externalReference externalRefs externalReferences graph instance item items kind kro
	metadata object resource resourcegraphdefinition resourceGraphDefinition resources root runtime schema self serviceAccountName spec status this
	variables vars version`)

func (r *Resource) path() string { return item("spec.resources", r.Index) }

// body returns the key under which the resource has its object.
func (r *Resource) body() string {
	if r.External {
		return "externalRef"
	}
	return "template"
}

// name checks the id of a resource, or the variable of a forEach.
func (c *compiler) name(name, path string, taken []string) {
	switch {
	case !identifier.MatchString(name):
		c.wrong(path, words.Quoted(name)+" cannot be a name in expressions", "use letters and digits, beginning with a small letter")
	case slices.Contains(reserved, name):
		c.wrong(path, words.Quoted(name)+" is a reserved word", "choose another name")
	case slices.Contains(taken, name):
		c.wrong(path, "the name "+words.Quoted(name)+" is used twice", "choose another name")
	}
}

// declare reads the names and kinds of the resources, which all expressions need.
func (c *compiler) declare(v any) (all []*Resource) {
	for i, entry := range c.list(v, "spec.resources") {
		r := &Resource{Index: i}
		r.written = c.mapping(entry, r.path(), "id", "template", "externalRef", "readyWhen", "includeWhen", "forEach")
		r.ID, r.External = Text(r.written, "id"), r.written["externalRef"] != nil
		r.Collection = len(c.list(r.written["forEach"], r.path()+".forEach")) > 0
		c.name(r.ID, r.path()+".id", c.ids)
		switch {
		case r.External == (r.written["template"] != nil):
			c.wrong(r.path(), "a resource needs either template or externalRef", "template makes an object, externalRef reads one")
		case r.External && r.Collection:
			c.wrong(r.path()+".forEach", "forEach cannot be used with externalRef", "remove it")
		default:
			c.kind(r)
		}
		c.ids, all = append(c.ids, r.ID), append(all, r)
	}
	return all
}

// kind reads what kind of object a resource is.
func (c *compiler) kind(r *Resource) {
	at := r.path() + "." + r.body()
	o := c.mapping(r.written[r.body()], at)
	apiVersion, name := Text(o, "apiVersion"), Text(o, "kind")
	metadata, _ := o["metadata"].(Object)
	switch {
	case apiVersion == "" || name == "" || strings.Contains(apiVersion+name, "${"):
		c.wrong(at, "the object needs an apiVersion and a kind, without expressions", "for example: apiVersion: apps/v1, kind: StatefulSet")
	case metadata["selector"] != nil && r.External:
		c.wrong(at+".metadata.selector", "an externalRef with a selector is not simulated", "refer to one object by its name")
	case Text(metadata, "name") == "":
		c.wrong(at+".metadata", "the object has no name", "metadata: {name: \"${schema.metadata.name}\"}")
	}
	kind, known := kinds.For(apiVersion, name)
	if group, _, has := strings.Cut(apiVersion, "/"); !known && has {
		kind, known = kinds.Named(name + "." + group)
	}
	r.schema, r.namespaced = schemaOfKind(apiVersion, name), !known || kind.Namespaced()
}

// expressions compiles all expressions of a definition.
func (c *compiler) expressions(g *Graph) {
	env, err := c.environment(g)
	if err != nil {
		c.wrong("spec.resources", err.Error(), "")
		return
	}
	for _, r := range g.Resources {
		c.resource(env, r)
	}
	g.status = c.status(env, g.header["status"])
}

// resource compiles a resource. Whatever it refers to is what it needs.
// Source: graph/builder.go:buildDependencyGraph, validateAndCompileNode.
func (c *compiler) resource(env *cel.Env, r *Resource) {
	before := len(c.mistakes)
	r.includeWhen = c.conditions(env, r, "includeWhen")
	found := slices.Clone(r.includeWhen)
	inner := c.dimensions(env, r)
	for _, d := range r.forEach {
		found = append(found, d.list)
	}
	if len(c.mistakes) == before {
		r.template = c.template(inner, r.written[r.body()], r.schema, r.path()+"."+r.body(), &r.common)
		found = append(found, r.common...)
		r.common = slices.DeleteFunc(r.common, r.varies)
	}
	for _, id := range c.ids {
		if slices.ContainsFunc(found, func(e *expression) bool { return slices.Contains(e.uses, id) }) {
			r.Needs = append(r.Needs, id)
		}
	}
	if len(c.mistakes) == before {
		c.distinctNames(r, found)
	}
	c.readiness(env, r)
}

// varies reports whether an expression uses a variable of forEach.
func (r *Resource) varies(e *expression) bool {
	return slices.ContainsFunc(r.forEach, func(d dimension) bool { return slices.Contains(e.uses, d.name) })
}

// alone compiles a value that has to be one expression of a kind of type.
func (c *compiler) alone(env *cel.Env, v any, path string, kind types.Kind, what string) *expression {
	text, _ := v.(string)
	if _, alone := asCEL(text); !alone {
		c.wrong(path, "this must be one expression and nothing else", "put it between ${ and }")
		return nil
	}
	e := c.expression(env, text, path)
	if e == nil {
		return nil
	}
	t := e.typ
	if t.TypeName() == "optional_type" && kind == types.BoolKind {
		t = t.Parameters()[0]
	}
	if t.Kind() != kind && t.Kind() != types.DynKind {
		c.wrong(path, "the expression has the type "+e.typ.String()+", but must be "+what, "")
		return nil
	}
	return e
}

func (c *compiler) conditions(env *cel.Env, r *Resource, key string) (all []*expression) {
	at := r.path() + "." + key
	for i, v := range c.list(r.written[key], at) {
		if e := c.alone(env, v, item(at, i), types.BoolKind, "true or false"); e != nil {
			all = append(all, e)
		}
	}
	return all
}

// readiness compiles readyWhen, which sees only the resource's own object.
func (c *compiler) readiness(env *cel.Env, r *Resource) {
	own := r.ID
	if r.Collection {
		own, env = eachItem, c.extended(env, r, cel.Variable(eachItem, c.types.of(r.schema)))
	}
	r.readyWhen = c.conditions(env, r, "readyWhen")
	for _, e := range r.readyWhen {
		if at := slices.IndexFunc(e.uses, func(name string) bool { return name != own }); at >= 0 {
			c.wrong(e.path, "readyWhen can refer only to "+own+", not to "+e.uses[at], "compare fields of "+own+" with each other")
		}
	}
}

func (c *compiler) extended(env *cel.Env, r *Resource, variables ...cel.EnvOption) *cel.Env {
	if variables == nil {
		return env
	}
	inner, err := env.Extend(variables...)
	if err != nil {
		c.wrong(r.path(), err.Error(), "")
		return env
	}
	return inner
}

// dimensions compiles forEach, and returns the environment with its variables.
func (c *compiler) dimensions(env *cel.Env, r *Resource) *cel.Env {
	at, taken := r.path()+".forEach", slices.Clone(c.ids)
	var variables []cel.EnvOption
	for i, v := range c.list(r.written["forEach"], at) {
		entry, _ := v.(Object)
		if len(entry) != 1 || i >= mostDimensions {
			c.wrong(item(at, i), fmt.Sprintf("forEach has up to %d entries, each with one name and its list", mostDimensions), "- zone: ${schema.spec.zones}")
			continue
		}
		name, before := keys(entry)[0], len(c.mistakes)
		c.name(name, item(at, i), taken)
		list := c.alone(env, entry[name], child(item(at, i), name), types.ListKind, "a list")
		if len(c.mistakes) > before {
			continue
		}
		t := cel.DynType
		if list.typ.Kind() == types.ListKind {
			t = list.typ.Parameters()[0]
		}
		taken, r.forEach, variables = append(taken, name), append(r.forEach, dimension{name, list}), append(variables, cel.Variable(name, t))
	}
	return c.extended(env, r, variables...)
}

// distinctNames checks that each variable of forEach is in the name or the namespace of the objects.
func (c *compiler) distinctNames(r *Resource, found []*expression) {
	at := r.path() + ".template.metadata."
	for _, d := range r.forEach {
		if !slices.ContainsFunc(found, func(e *expression) bool {
			return (e.path == at+"name" || r.namespaced && e.path == at+"namespace") && slices.Contains(e.uses, d.name)
		}) {
			c.wrong(at+"name", "the name does not use "+d.name+" of forEach, so the objects would share it", "add ${"+d.name+"} to the name")
		}
	}
}
