package objects

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"statefulsim/scenarios/internal/edit"
	"statefulsim/scenarios/source"
)

// Edited returns the content of a file in which one document has become what a text says. It changes only the lines that differ. The
// document need not be an object. If it is nil, the text is added as another document.
func Edited(file GivenFile, document *source.Node, text string) ([]byte, error) {
	want, err := draw(text)
	if err != nil {
		return nil, err
	}
	if want == nil {
		return nil, fmt.Errorf("%s: the new document is not a mapping", file.Name)
	}
	return (&amended{before: document, after: want.root, patch: want}).written(&file)
}

// written applies the change to the content of a file.
func (a *amended) written(file *GivenFile) ([]byte, error) {
	refused := func(why string) ([]byte, error) { return nil, fmt.Errorf("%s: %s", file.Name, why) }
	t, clean, problem := source.ReadText(file.Name, file.Data, source.MaxManifestBytes)
	switch {
	case problem != nil:
		return nil, source.Problems{*problem}
	case !slices.Equal(clean, source.ToUTF8(file.Data)):
		return refused("the file contains characters copied from a web page, such as no-break spaces; clean it first")
	}
	content := string(clean)
	parts := source.SplitManifest(content)
	at := len(parts) - 1
	if a.before != nil {
		at = slices.IndexFunc(parts, func(p source.Part) bool { return p.Line == a.before.In.Line && !source.DirectivesOnly(p.Text) })
	} else {
		for at > 0 && source.DirectivesOnly(parts[at].Text) {
			at--
		}
	}
	if at < 0 {
		return refused("the object is no longer at its position")
	}
	var doc yaml.Node
	if err := source.ParseYAML(parts[at].Text, &doc); err != nil || len(doc.Content) == 0 {
		return refused("the document cannot be parsed again")
	}
	splices, err := a.splices(content, parts, at, doc.Content[0])
	var shared *edit.Shared
	switch {
	case errors.As(err, &shared):
		return nil, fmt.Errorf("%s: an anchor or a merge key shares this value with other parts of the "+
			"file", t.Pos(shared.Line+parts[at].Line, shared.Column))
	case err != nil:
		return refused(err.Error())
	}
	return spliced(file.Data, splices), nil
}

// splices returns the changes to the text. root is the document that changes, with index at in parts.
func (a *amended) splices(content string, parts []source.Part, at int, root *yaml.Node) ([]edit.Splice, error) {
	p := parts[at]
	within := func(want *yaml.Node) ([]edit.Splice, error) {
		splices, err := edit.Document(p.Text, root, root, want)
		for i := range splices {
			splices[i].From, splices[i].To = splices[i].From+p.Offset, splices[i].To+p.Offset
		}
		return splices, err
	}
	items := itemsOf(root)
	switch {
	case a.before == nil && items != nil:
		more := *items
		more.Content = append(slices.Clone(items.Content), a.patch.fresh(a.after))
		return within(exchanged(root, items, &more))
	case a.before == nil:
		return edit.Append(content, root, a.patch.fresh(a.after)), nil
	}
	was := standing(root, a.before)
	switch {
	case was == nil:
		return nil, errors.New("the object is no longer at its position")
	case a.after != nil:
		want, err := a.patch.over(a.before, a.after, was)
		if err != nil {
			return nil, err
		}
		return within(exchanged(root, was, want))
	case was != root:
		return within(exchanged(root, was, nil))
	}
	for i := range parts {
		if i != at && !source.DirectivesOnly(parts[i].Text) {
			return []edit.Splice{{From: p.Offset, To: p.Offset + len(p.Text)}}, nil
		}
	}
	return nil, errors.New("this is the only object of the file; delete the file")
}

// itemsOf returns the items of a list of objects, or nil.
func itemsOf(root *yaml.Node) *yaml.Node {
	var kind string
	var items *yaml.Node
	for i := 0; i+1 < len(root.Content) && root.Kind == yaml.MappingNode; i += 2 {
		switch key, value := root.Content[i].Value, root.Content[i+1]; {
		case key == "kind":
			kind = value.Value
		case key == "items" && value.Kind == yaml.SequenceNode:
			items = value
		}
	}
	if !strings.HasSuffix(kind, "List") {
		return nil
	}
	return items
}

// standing finds the mapping that an object was read from.
func standing(in *yaml.Node, object *source.Node) *yaml.Node {
	if in.Kind == yaml.MappingNode && in.Line == object.Line && in.Column == object.Column {
		return in
	}
	for _, child := range in.Content {
		if found := standing(child, object); found != nil {
			return found
		}
	}
	return nil
}

// exchanged returns the tree with a node replaced or removed. It shares the parts that do not contain the node.
func exchanged(in, old, now *yaml.Node) *yaml.Node {
	if in == old {
		return now
	}
	for i, child := range in.Content {
		if with := exchanged(child, old, now); with != child {
			changed := *in
			changed.Content = slices.Clone(in.Content)
			if changed.Content[i] = with; with == nil {
				changed.Content = slices.Delete(changed.Content, i, i+1)
			}
			return &changed
		}
	}
	return in
}

// over returns the new value for one that was read as base. Unchanged parts are the document's own nodes.
func (d *drawing) over(base, to *source.Node, was *yaml.Node) (*yaml.Node, error) {
	switch {
	case equal(base, to):
		return was, nil
	case base.Kind != to.Kind || was.Kind == yaml.AliasNode || len(was.Content) == 0:
		return d.fresh(to), nil
	case base.Kind == source.Mapping:
		return d.overMapping(base, to, was)
	case base.Kind == source.Sequence:
		return d.overList(base, to, was)
	}
	return d.fresh(to), nil
}

func (d *drawing) overMapping(base, to *source.Node, was *yaml.Node) (*yaml.Node, error) {
	shared := &edit.Shared{Line: was.Line, Column: was.Column}
	want, own := *was, map[string]bool{}
	want.Content = nil
	for i := 0; i+1 < len(was.Content); i += 2 {
		k, v := was.Content[i], was.Content[i+1]
		name := k.Value
		if k.Kind == yaml.AliasNode {
			name = k.Alias.Value
		}
		own[name] = true
		if k.Tag != "!!merge" {
			value := to.Get(name)
			if value == nil {
				continue
			}
			with, err := d.over(base.Get(name), value, v)
			if err != nil {
				return nil, err
			}
			v = with
		}
		want.Content = append(want.Content, k, v)
	}
	for _, k := range base.Keys {
		if !own[k.Name] && to.Get(k.Name) == nil {
			return nil, shared // it comes from a merge key, which would stay
		}
	}
	for i, k := range to.Keys {
		under, value := base.Get(k.Name), to.Values[i]
		switch {
		case own[k.Name] || equal(under, value):
		case under != nil && (value.Kind == source.Mapping || value.Kind == source.Sequence):
			return nil, shared
		default:
			want.Content = append(want.Content, d.key(k), d.fresh(value))
		}
	}
	return &want, nil
}

func (d *drawing) overList(base, to *source.Node, was *yaml.Node) (*yaml.Node, error) {
	want := *was
	want.Content = nil
	for i, item := range to.Values {
		with := (*yaml.Node)(nil)
		if at := slices.Index(base.Values, item); at >= 0 {
			with = was.Content[at]
		} else if i < len(base.Values) && len(to.Values) >= len(base.Values) {
			var err error
			if with, err = d.over(base.Values[i], item, was.Content[i]); err != nil {
				return nil, err
			}
		} else {
			with = d.fresh(item)
		}
		want.Content = append(want.Content, with)
	}
	return &want, nil
}

// spliced applies changes to a file, and keeps its encoding, its byte-order mark and its line ends.
func spliced(data []byte, splices []edit.Splice) []byte {
	return source.Edit(data, func(text []byte, lineEnd string) (out []byte) {
		from := 0
		for _, s := range splices {
			out = append(out, text[from:source.OffsetIn(text, s.From)]...)
			out = append(out, strings.ReplaceAll(s.Text, "\n", lineEnd)...)
			from = source.OffsetIn(text, s.To)
		}
		return append(out, text[from:]...)
	})
}
