package cmdline

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/kinds"
	"statefulsim/controller/words"
)

// Objects are the objects of a command: those that it names, or those of some kinds that match a selector.
type Objects struct {
	Namespace string   // "" is the terminal's current one
	Names     []Name   // in the command's order
	Kinds     []string // if there are no names
	Selector  string   // with Kinds: a label selector; "" selects every object
}

// Name names an object. The kind is written as in manifests, with its group if it is not simulated.
type Name struct{ Kind, Name string }

// Custom returns the first kind of the command that is neither simulated nor built into Kubernetes, or "". Such a kind is valid only if the
// scenario has an object of it.
func (o Objects) Custom() string {
	for _, name := range o.Named() {
		if kind, _ := kinds.Named(name); !kind.Registered() && !slices.Contains(kinds.Groups(), kind.GroupResource().Group) {
			return name
		}
	}
	return ""
}

// selecting are the flags that select objects.
var selecting = flags{"namespace": value, "selector": value, "all": toggle}

// objects parses the objects in args, as KIND NAME…, KIND/NAME…, or KIND[,KIND] with a selector or --all. A command that supports only some
// kinds passes them in only.
// Source: k8s.io/cli-runtime pkg/resource/builder.go:ResourceTypeOrNameArgs, Do.
func (c line) objects(args []string, only ...string) (Objects, error) {
	var o Objects
	var err error
	if o.Namespace, err = c.namespace(); err != nil {
		return o, err
	}
	if o.Selector, err = c.selector("selector"); err != nil {
		return o, err
	}
	all := c.on("all", false)
	switch slashed := containsSlash(args); {
	case len(args) == 0:
		return o, wrongf("for example: statefulset/mysql", "the command needs the name of an object")
	case all && o.Selector != "":
		return o, wrongf("use only one", "cannot set --all and --selector at the same time")
	case slashed:
		err = o.slashed(args, c.defined)
	default:
		if err = o.spaced(args, c.defined); err == nil && len(args) == 1 && !all && !c.has("selector") {
			err = wrongf(args[0]+"/NAME"+c.otherChoices(), "the command needs the name of the %s", words.Printable(args[0]))
		}
	}
	if err == nil && len(o.Names) > 0 && (all || o.Selector != "") {
		err = wrongf("remove the names or the flag", "name cannot be provided when a selector is specified")
	}
	if err != nil {
		return o, err
	}
	return o, o.only(only)
}

func containsSlash(args []string) bool {
	return slices.ContainsFunc(args, func(a string) bool { return strings.Contains(a, "/") })
}

// slashed parses KIND/NAME….
func (o *Objects) slashed(args []string, defined kinds.Catalog) error {
	for _, arg := range args {
		word, name, slash := strings.Cut(arg, "/")
		if !slash {
			return wrongf("write each object as KIND/NAME", "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form")
		}
		if word == "" || name == "" || strings.Contains(name, "/") {
			return wrongf("statefulset/mysql", "arguments in resource/name form must have a single resource and name")
		}
		if err := o.name(word, name, defined); err != nil {
			return err
		}
	}
	return nil
}

// spaced parses KIND[,KIND] NAME…, or only the kinds.
func (o *Objects) spaced(args []string, defined kinds.Catalog) error {
	for word := range strings.SplitSeq(args[0], ",") {
		name, err := kindOf(word, defined)
		if err != nil {
			return err
		}
		if len(args) == 1 {
			o.Kinds = append(o.Kinds, name)
		}
		for _, arg := range args[1:] {
			if err := o.name(word, arg, defined); err != nil {
				return err
			}
		}
	}
	return nil
}

// otherChoices continues a cure with the flags of the command that select objects without their names. Patch and rollout have fewer than others.
func (c line) otherChoices() (text string) {
	if _, has := c.known["all"]; has {
		text = ", or --all"
	}
	if _, has := c.known["selector"]; has {
		text += ", or -l KEY=VALUE"
	}
	return text
}

func (o *Objects) name(word, name string, defined kinds.Catalog) error {
	kind, err := kindOf(word, defined)
	if err != nil {
		return err
	}
	if !objectName.MatchString(name) {
		return wrongf("", "%s is not a valid name", words.Quoted(name))
	}
	o.Names = append(o.Names, Name{kind, name})
	return nil
}

// only rejects all kinds but the given ones. If none are given, every kind is valid.
func (o *Objects) only(kinds []string) error {
	if len(kinds) == 0 {
		return nil
	}
	for _, k := range o.Named() {
		if !slices.Contains(kinds, k) {
			return wrongf("use "+words.OneOf(kinds), "kind %s is not supported by this command", k)
		}
	}
	return nil
}

// selector returns the value of a flag that takes a label selector.
func (c line) selector(name string) (string, error) {
	text := c.text(name)
	if _, err := labels.Parse(text); err != nil {
		return "", wrongf("-l app=mysql,role!=primary", "the provided selector %s is not valid: %v", words.Quoted(text), err)
	}
	return text, nil
}

// cutPairs splits args into the objects and the changes that follow them.
// Source: k8s.io/kubectl pkg/cmd/util/helpers.go:GetResourcesAndPairs.
func cutPairs(args []string, what string, isPair func(string) bool) (named, pairs []string, err error) {
	at := slices.IndexFunc(args, isPair)
	if at < 0 {
		return args, nil, nil
	}
	for _, arg := range args[at:] {
		if !isPair(arg) {
			return nil, nil, wrongf("name the objects first", "all resources must be specified before %s changes: %s", what, words.Printable(arg))
		}
	}
	return args[:at], args[at:], nil
}

// isPair reports whether arg is KEY=VALUE or KEY-.
func isPair(arg string) bool {
	return strings.Index(arg, "=") > 0 || len(arg) > 1 && strings.HasSuffix(arg, "-")
}
