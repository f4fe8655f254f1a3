package variants

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/redact/secret"
	"statefulsim/scenarios/source"
)

// setting is a value that the user sets on the command line, such as "cluster.dns.ttl=5s".
type setting struct {
	text  string
	path  []string // in the tree of the file
	value *source.Node
	led   bool            // the path existed in some run
	wrong *source.Problem // the problem of the first run without it

	others []string // for a path into an object: the objects that did not match
}

// settings parses the settings of the user.
func settings(texts []string, report func(source.Problem)) (all []*setting) {
	for _, t := range texts {
		shown, _ := secret.Masked(t, secret.InLine([]string{t}, 0), 0)
		at := source.Place{In: &source.Text{File: "--set " + shown}}
		path, value, found := strings.Cut(t, "=")
		if path = strings.TrimSpace(path); !found || path == "" {
			report(at.Problem("a setting must have the form path=value", "for example: --set for=90s"))
			continue
		}
		before := false
		docs := source.ParseDocuments(at.In, value, func(p source.Problem) {
			p.Pos, p.Excerpt, before = at.Pos(), "", true
			report(p)
		})
		if before {
			continue
		}
		s := &setting{text: path, path: source.SplitPath(path), value: &source.Node{Place: at, Kind: source.Null, Text: "null"}}
		if len(docs) > 0 {
			s.value = placeless(docs[0])
		}
		all = append(all, s)
	}
	return all
}

// placeless removes the lines from the tree of a value that is not from a file.
func placeless(n *source.Node) *source.Node {
	n.Line, n.Column = 0, 0
	for i := range n.Keys {
		n.Keys[i].Line, n.Keys[i].Column = 0, 0
	}
	for _, v := range n.Values {
		placeless(v)
	}
	return n
}

// inTree reports whether the path leads into the tree of a run, rather than into an object or into vars, matrix or variants.
func (s *setting) inTree() bool {
	return s.path[0] != "matrix" && s.path[0] != "variants" && !strings.Contains(s.path[0], "/")
}

// apply returns the tree with the value set.
func (s *setting) apply(root *source.Node) *source.Node {
	changed, problem := s.put(root, nil, s.path)
	if problem != nil {
		s.wrong = cmp.Or(s.wrong, problem)
		return root
	}
	s.led = true
	return changed
}

// put sets the value at path below n; led is the path of n. It creates missing mappings: the reader checks later whether their keys exist.
func (s *setting) put(n *source.Node, led, path []string) (*source.Node, *source.Problem) {
	if len(path) == 0 {
		return s.value, nil
	}
	switch {
	case len(led) == 2 && led[0] == "runs":
		n = long("process", n)
	case len(led) == 1, len(led) == 3 && led[0] == "steps":
		n = long(led[len(led)-1], n)
	}
	if n.Kind == source.Null {
		n = &source.Node{Place: s.value.Place, Kind: source.Mapping}
	}
	switch n.Kind {
	case source.Mapping:
		return s.putInMapping(n, led, path)
	case source.Sequence:
		return s.putInList(n, led, path)
	}
	return nil, s.astray(led, "which is "+string(n.Kind)+" and has no "+words.Quoted(path[0]), "")
}

// closed lists the mappings to which a setting cannot add keys.
var closed = []string{"vars", "matrix", "variants"}

// putInMapping is put for a mapping.
func (s *setting) putInMapping(n *source.Node, led, path []string) (*source.Node, *source.Problem) {
	step, before := path[0], append(slices.Clone(led), path[0])
	child := n.Get(step)
	switch {
	case child != nil:
	case len(led) == 1 && slices.Contains(closed, led[0]):
		var known []string
		for _, k := range n.Keys {
			known = append(known, k.Name)
		}
		return nil, s.astray(led, "which has no "+words.Quoted(step), words.Suggest(step, known))
	case len(path) > 1 && isList(before):
		return nil, s.astray(led, "which has no "+words.Quoted(step), "a list can be set as a whole")
	default:
		child = &source.Node{Place: s.value.Place, Kind: source.Null}
	}
	value, problem := s.put(child, before, path[1:])
	if problem != nil {
		return nil, problem
	}
	return source.Put(n, source.Key{Name: step, Place: s.value.Place}, value), nil
}

// putInList is put for a list, where the next part of the path names an entry.
func (s *setting) putInList(n *source.Node, led, path []string) (*source.Node, *source.Problem) {
	step := path[0]
	at := n.Index(step)
	if i, err := strconv.Atoi(step); at < 0 && err == nil && i >= 0 && i < len(n.Values) {
		at = i
	}
	if at < 0 {
		return nil, s.astray(led, "which has no entry "+words.Quoted(step), words.Suggest(step, n.EntryNames()))
	}
	value, problem := s.put(n.Values[at], append(slices.Clone(led), step), path[1:])
	if problem != nil {
		return nil, problem
	}
	changed := *n
	changed.Values = slices.Clone(n.Values)
	changed.Values[at] = value
	return &changed, nil
}

// isList reports whether the value at a path is a list in the language.
func isList(path []string) bool {
	fields := lang.ScenarioForm.Fields
	if len(path) == 2 && path[0] == "cluster" {
		fields = lang.ClusterForm.Fields
	} else if len(path) != 1 {
		return false
	}
	return slices.ContainsFunc(fields, func(f lang.Entry) bool { return f.Name == path[len(path)-1] && f.Schema.Type == "array" })
}

// astray returns the problem of a path that does not exist.
func (s *setting) astray(led []string, what string, cure words.Cure) *source.Problem {
	p := s.value.Problem("the path exists only up to "+words.Printable(cmp.Or(strings.Join(led, "."), "the file"))+", "+what, cure)
	return &p
}

// ApplySettings returns an object with the user's settings.
func (r *Run) ApplySettings(n *source.Node) *source.Node {
	for _, s := range r.settings {
		if !strings.Contains(s.path[0], "/") {
			continue
		}
		name, path := s.inObject(n)
		if name == "" {
			s.others = append(s.others, objectNames(n)[0])
			continue
		}
		with, problem := s.put(n, []string{name}, path)
		if problem != nil {
			s.wrong = cmp.Or(s.wrong, problem)
			continue
		}
		if !hasKind(with) {
			p := s.value.Problem("the apiVersion and the kind of "+words.Printable(name)+" must be texts", "set one of its other fields")
			s.wrong = cmp.Or(s.wrong, &p)
			continue
		}
		s.led, n = true, with
	}
	return n
}

// hasKind reports whether a tree can still be read as an object.
func hasKind(n *source.Node) bool {
	apiVersion, kind := n.Get("apiVersion"), n.Get("kind")
	return apiVersion != nil && apiVersion.Kind == source.String && kind != nil && kind.Kind == source.String
}

// objectNames returns the names of an object with which a path can begin.
func objectNames(n *source.Node) []string {
	kind, name := n.TextAt("kind"), n.TextAt("metadata", "name")
	return []string{kind + "/" + name, kind + "/" + cmp.Or(n.TextAt("metadata", "namespace"), "default") + "/" + name}
}

// inObject returns the object's name if the path begins with it, and the rest of the path.
func (s *setting) inObject(n *source.Node) (name string, path []string) {
	for _, name := range objectNames(n) {
		if rest, found := strings.CutPrefix(s.text, name); found && afterName.MatchString(rest) {
			return name, source.SplitPath(strings.TrimPrefix(rest, "."))
		}
	}
	return "", nil
}

var afterName = lazy.Regexp(`^[.[]`)

// nowhere returns the problem of a setting that matched nothing in any run, or nil.
func (s *setting) nowhere() *source.Problem {
	switch {
	case s.led:
		return nil
	case s.wrong != nil:
		return s.wrong
	}
	name, _, _ := strings.Cut(s.text, ".")
	slices.Sort(s.others)
	p := s.value.Problem("the manifests have no object "+words.Quoted(name), words.Suggest(name, slices.Compact(s.others)))
	return &p
}
