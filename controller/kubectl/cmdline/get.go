package cmdline

import (
	"cmp"
	"slices"
	"strings"
	"text/template"

	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"statefulsim/controller/internal/jsonpath"
	"statefulsim/controller/kinds"
	"statefulsim/controller/words"
)

// Get is `get KIND[,KIND…] [NAME…]`, `get KIND/NAME…` or `get all`, with or without --watch.
type Get struct {
	Objects
	FieldSelector    string // "" selects every object
	AllNamespaces    bool
	Output           string // "" and "wide" are tables; "name", "json", "yaml", "jsonpath" and "go-template" are not
	Template         string // for "jsonpath" and "go-template"
	NoHeaders        bool
	ShowKind         bool
	ShowLabels       bool
	LabelColumns     []string // labels that each get a column
	Watch, WatchOnly bool     // show every change; WatchOnly omits the initial list
	IgnoreNotFound   bool
	SortBy           []string // the steps of the path by whose value lists are sorted
	Category         bool     // the command names a category with custom kinds, which need not be served
	Describe         bool     // the command is describe
}

func (Get) command() {}

var getFlags = flags{
	"namespace": value, "selector": value, "field-selector": value, "all-namespaces": toggle, "output": value, "template": value,
	"no-headers": toggle, "show-kind": toggle, "show-labels": toggle, "label-columns": value, "watch": toggle, "watch-only": toggle,
	"ignore-not-found": toggle, "sort-by": value,
}

// all lists the kinds of the category "all", in the order in which the API server lists its groups and their resources.
var all = func() string {
	var resources []schema.GroupResource
	for _, k := range kinds.All() {
		if k.InAll() {
			resources = append(resources, k.GroupResource())
		}
	}
	slices.SortFunc(resources, func(a, b schema.GroupResource) int {
		return cmp.Or(cmp.Compare(a.Group, b.Group), cmp.Compare(a.Resource, b.Resource))
	})
	names := make([]string, len(resources))
	for i, r := range resources {
		names[i] = r.String()
	}
	return strings.Join(names, ",")
}()

// parseGet parses `get`.
// Source: k8s.io/kubectl pkg/cmd/get/get.go:NewCmdGet, Validate.
func parseGet(args input) (Command, error) {
	c, err := cutFlags(args, getFlags)
	if err != nil {
		return nil, err
	}
	g := Get{
		FieldSelector: c.text("field-selector"), AllNamespaces: c.on("all-namespaces", false), Template: c.text("template"),
		NoHeaders: c.on("no-headers", false), ShowKind: c.on("show-kind", false), ShowLabels: c.on("show-labels", false),
		Watch: c.on("watch", false), WatchOnly: c.on("watch-only", false), IgnoreNotFound: c.on("ignore-not-found", false),
	}
	for _, keys := range c.flags["label-columns"] {
		g.LabelColumns = append(g.LabelColumns, strings.Split(keys, ",")...)
	}
	if g.Objects, err = c.listed(); err != nil {
		return nil, err
	}
	g.Category = inCategory(c.args[0], c.defined) != nil && c.category() != nil
	if err := g.output(c); err != nil {
		return nil, err
	}
	if err := g.sorting(c.text("sort-by")); err != nil {
		return nil, err
	}
	if err := g.fields(); err != nil {
		return nil, err
	}
	return g, g.together()
}

// listed parses the objects to show: without a name or a selector, all objects of the kinds.
func (c line) listed() (o Objects, err error) {
	if o.Namespace, err = c.namespace(); err != nil {
		return o, err
	}
	if o.Selector, err = c.selector("selector"); err != nil {
		return o, err
	}
	if len(c.args) == 0 {
		return o, wrongf("for example: get pods", "you must specify the type of resource to get")
	}
	args := slices.Clone(c.args)
	if members := c.category(); members != nil {
		args[0] = strings.Join(members, ",")
	}
	if strings.Contains(strings.Join(args, " "), "/") {
		return o, o.slashed(args, c.defined)
	}
	return o, o.spaced(args, c.defined)
}

// category returns the kinds of the category that the first word names, or nil. The name of a kind takes precedence.
func (c line) category() (members []string) {
	if _, err := kindOf(c.args[0], c.defined); err == nil {
		return nil
	}
	if c.args[0] == "all" {
		members = []string{all}
	}
	return append(members, inCategory(c.args[0], c.defined)...)
}

// sorting parses the path of --sort-by. Its braces and its first dot are optional.
func (g *Get) sorting(path string) error {
	if path == "" {
		return nil
	}
	steps, ok := jsonpath.Steps("." + strings.TrimPrefix(strings.Trim(path, "{}"), "."))
	if !ok {
		return wrongf("--sort-by=.metadata.name", "%s is not a path to a field", words.Quoted(path))
	}
	g.SortBy = steps
	return nil
}

// output parses the output format.
func (g *Get) output(c line) error {
	const pathExample = "use -o yaml, or a path such as -o jsonpath='{.status.phase}'"
	format, argument, given := strings.Cut(c.text("output"), "=")
	switch {
	case format == "" && g.Template != "":
		format = "go-template"
	case (format == "go-template" || format == "template") && given:
		format, g.Template = "go-template", argument
	case format == "jsonpath" && given:
		g.Template = argument
	case format == "template":
		format = "go-template"
	}
	g.Output = format
	switch format {
	case "", "wide", "name", "json", "yaml":
		return nil
	case "go-template":
		if _, err := template.New("output").Parse(g.Template); err != nil || g.Template == "" {
			return wrongf("-o go-template='{{.status.phase}}'", "%s is not a valid template", words.Quoted(g.Template))
		}
		return nil
	case "jsonpath":
		if g.Template == "" {
			return wrongf(pathExample, "-o jsonpath needs a template")
		}
		if _, err := jsonpath.ParseTemplate(g.Template); err != nil {
			return wrongf(pathExample, "in the template of -o jsonpath, %v", err)
		}
		return nil
	case "custom-columns", "jsonpath-file", "custom-columns-file", "go-template-file", "templatefile":
		return wrongf(pathExample, "-o %s is not simulated", format)
	}
	known := []string{"wide", "name", "json", "yaml", "jsonpath", "go-template"}
	return wrongf(words.Suggest(format, known),
		"unable to match a printer suitable for the output format %s", words.Quoted(format))
}

// selectable lists the fields that a field selector can use, in addition to metadata.name and metadata.namespace.
// Source: pkg/apis/core/v1/conversion.go, pkg/registry/core/pod/strategy.go:ToSelectableFields and its like.
var selectable = map[string][]string{
	"Pod":   {"spec.nodeName", "status.phase", "status.podIP", "status.nominatedNodeName"},
	"Node":  {"spec.unschedulable"},
	"Event": {"involvedObject.kind", "involvedObject.namespace", "involvedObject.name", "reason", "type"},
}

// fields checks that the kinds support the field selector.
func (g *Get) fields() error {
	selector, err := fields.ParseSelector(g.FieldSelector)
	if err != nil {
		return wrongf("--field-selector spec.nodeName=node-a", "%s is not a field selector: %v", words.Quoted(g.FieldSelector), err)
	}
	for _, kind := range g.Named() {
		known := append([]string{"metadata.name", "metadata.namespace"}, selectable[kind]...)
		for _, r := range selector.Requirements() {
			if !slices.Contains(known, r.Field) {
				return wrongf(words.Suggest(r.Field, known), "field label not supported for a %s: %s", kind, words.Printable(r.Field))
			}
		}
	}
	return nil
}

// together rejects combinations that kubectl rejects.
// Source: k8s.io/cli-runtime pkg/resource/builder.go:visitorResult, visitByResource, visitByName; result.go:Watch.
func (g *Get) together() error {
	table := g.Output == "" || g.Output == "wide"
	kinds := g.Named()
	slices.Sort(kinds)
	named, watched := len(g.Names) > 0, g.Watch || g.WatchOnly
	switch {
	case named && (g.Selector != "" || g.FieldSelector != ""):
		return wrongf("remove the names or the selector", "name cannot be provided when a selector is specified")
	case named && g.AllNamespaces && slices.ContainsFunc(kinds, Namespaced):
		return wrongf("-n NAMESPACE", "a resource cannot be retrieved by name across all namespaces")
	case g.ShowLabels && !table:
		return wrongf("use only one", "--show-labels option cannot be used with %s printer", g.Output)
	case watched && len(slices.Compact(kinds)) > 1:
		return wrongf("watch each kind in a separate step", "you may only specify a single resource type")
	case watched && len(g.Names) > 1:
		return wrongf("name one, or select them with -l", "you may only watch a single resource or type of resource at a time")
	}
	return nil
}
