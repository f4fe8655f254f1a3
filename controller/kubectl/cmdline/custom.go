package cmdline

import (
	"slices"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/controller/words"
)

// input is the words after a verb, and the custom kinds that they may name.
type input struct {
	words   []string
	defined kinds.Catalog
}

// rest returns the input without its first word.
func (in input) rest() input { return input{in.words[1:], in.defined} }

// definedAs returns the custom kind that a word in lower case stands for: "shops", "shop.example.com", "shops.v1.example.com".
func definedAs(word string, defined kinds.Catalog) (kinds.Names, bool) {
	name, qualifier, qualified := strings.Cut(word, ".")
	_, afterVersion, _ := strings.Cut(qualifier, ".")
	for _, n := range defined {
		if slices.Contains(n.Words(), name) && (!qualified || qualifier == n.Group || afterVersion == n.Group) {
			return n, true
		}
	}
	return kinds.Names{}, false
}

// inCategory returns the custom kinds of a category, as a command names them.
func inCategory(category string, defined kinds.Catalog) (all []string) {
	for _, n := range defined {
		if slices.Contains(n.Categories, category) {
			all = append(all, n.GroupResource().String())
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Named returns the kinds of the objects, with duplicates.
func (o Objects) Named() []string {
	named := slices.Clone(o.Kinds)
	for _, n := range o.Names {
		named = append(named, n.Kind)
	}
	return named
}

// allCustom reports whether all objects are custom resources or definitions.
func (o Objects) allCustom() bool {
	return !slices.ContainsFunc(o.Named(), func(name string) bool {
		kind, _ := kinds.Named(name)
		return !kind.Custom() && kind != kinds.Definitions
	})
}

var describeFlags = flags{"namespace": value, "selector": value, "all-namespaces": toggle}

// parseDescribe parses `describe`, which finds its objects as get does.
func parseDescribe(args input) (Command, error) {
	c, err := cutFlags(args, describeFlags)
	if err != nil {
		return nil, err
	}
	g := Get{AllNamespaces: c.on("all-namespaces", false), Describe: true}
	if g.Objects, err = c.listed(); err != nil {
		return nil, err
	}
	return g, g.together()
}

// APIResources is `api-resources`.
type APIResources struct {
	Group      *string // nil: every group
	Namespaced *bool   // nil: either scope
	NamesOnly  bool
	NoHeaders  bool
}

func (APIResources) command() {}

var resourcesFlags = flags{"api-group": value, "namespaced": toggle, "no-headers": toggle, "output": value}

func parseAPIResources(args input) (Command, error) {
	c, err := cutFlags(args, resourcesFlags)
	switch output := c.text("output"); {
	case err != nil:
		return nil, err
	case len(c.args) > 0:
		return nil, wrongf("api-resources --api-group=apps", "unexpected argument %s", words.Quoted(c.args[0]))
	case output != "" && output != "name":
		return nil, wrongf("-o name, or no -o", "-o %s is not simulated for api-resources", words.Printable(output))
	}
	a := APIResources{NamesOnly: c.text("output") == "name", NoHeaders: c.on("no-headers", false)}
	if c.has("api-group") {
		a.Group = new(c.text("api-group"))
	}
	if c.has("namespaced") {
		a.Namespaced = new(c.on("namespaced", true))
	}
	return a, nil
}
