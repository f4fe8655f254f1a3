package reference

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"statefulsim/controller/words"
)

// Detail is a field of an entry, as every view shows it.
type Detail struct {
	Label, Value string
	Code         bool // it is meant to be copied, so it is not wrapped
}

// Details returns the fields that the entry has, other than its text and its references.
func (e *Entry) Details() []Detail {
	var versions []string
	for _, version := range slices.Sorted(maps.Keys(e.Versions)) {
		versions = append(versions, version+": "+e.Versions[version])
	}
	list := func(all []string) string { return strings.Join(all, ", ") }
	return slices.DeleteFunc([]Detail{
		{Label: "keys", Value: list(e.Keys)},
		{Label: "usage", Value: e.Usage},
		{Label: "flags", Value: strings.Join(e.Flags, " ")},
		{Label: "type", Value: e.Type},
		{Label: "values", Value: list(e.Values)},
		{Label: "required", Value: either(&e.Required, "yes", "")},
		{Label: "default", Value: e.Default},
		{Label: "lasts", Value: either(e.Lasts, "until it is healed", "a moment")},
		{Label: "family", Value: e.Family},
		{Label: "has a primary", Value: either(e.HasPrimary, "yes", "no")},
		{Label: "consistency", Value: list(e.Levels)},
		{Label: "sets", Value: list(e.Sets)},
		{Label: "ports between members", Value: list(e.Ports)},
		{Label: "reads", Value: list(e.Reads)},
		{Label: "paused by", Value: list(e.Pauses)},
		{Label: "severity", Value: e.Severity + e.Varies},
		{Label: "shown by drill", Value: e.ShownBy},
		{Label: "in Kubernetes", Value: list(versions)},
		{Label: "images", Value: list(e.Images)},
		{Label: "example", Value: e.Example, Code: true},
		{Label: "not modelled", Value: e.NotModelled},
		{Label: "in Chaos Mesh", Value: e.ChaosMesh},
		{Label: "source", Value: e.Source},
		{Label: "tested by", Value: list(e.Tests)},
		{Label: "in the manual", Value: inDocs(e.Page)},
	}, func(d Detail) bool { return d.Value == "" })
}

func inDocs(page string) string {
	if page == "" {
		return ""
	}
	return "docs/" + page
}

func either(is *bool, yes, no string) string {
	switch {
	case is == nil:
		return ""
	case *is:
		return yes
	}
	return no
}

// String returns the words that ask for what is named.
func (r Ref) String() string { return strings.TrimSpace(string(r.Kind) + " " + r.Name) }

// summary returns the beginning of the text, for lists.
func (e *Entry) summary() string {
	const least = 12 // a full stop before this ends a number, not a sentence
	text := cmp.Or(e.lead(), e.Usage, e.Context)
	if end := strings.Index(text[min(least, len(text)):], ". "); end >= 0 {
		return text[:least+end+1]
	}
	return text
}

// Text returns the answer for a terminal of this width. With width 0, no line is wrapped.
func (a Answer) Text(width int) string {
	p := &printer{width: width}
	switch a.Match {
	case Contents:
		var rows [][2]string
		for _, c := range a.Kinds {
			rows = append(rows, [2]string{string(c.Kind), c.About})
		}
		p.columns(rows)
		p.paragraph("", "sim explain KIND lists the names of a kind, sim explain NAME explains one, and any other word is searched for.")
	case ByName:
		for i := range a.Entries {
			p.entry(&a.Entries[i])
		}
	case ByKind, BySearch:
		p.list(a)
	}
	return p.String()
}

type printer struct {
	strings.Builder
	width int
}

func (p *printer) wrap(mark, text string) {
	for _, line := range words.Lines(mark, text, p.width) {
		p.WriteString(strings.TrimRight(line, " ") + "\n")
	}
}

// paragraph writes text after an empty line, unless it is the first.
func (p *printer) paragraph(mark, text string) {
	if p.Len() > 0 {
		p.WriteString("\n")
	}
	p.wrap(mark, text)
}

// columns writes names with their summaries. If those would have too little room, they go below the names.
func (p *printer) columns(rows [][2]string) {
	const leastRoom = 40
	longest := 0
	for _, row := range rows {
		longest = max(longest, len(row[0]))
	}
	for _, row := range rows {
		mark := fmt.Sprintf("%-*s  ", longest, row[0])
		if p.width > 0 && p.width-len(mark) < leastRoom {
			p.wrap("", row[0])
			mark = "    "
		}
		p.wrap(mark, row[1])
	}
}

func (p *printer) list(a Answer) {
	var rows [][2]string
	for _, e := range a.Entries {
		name, text := e.Name, e.summary()
		if len(a.Kinds) == 0 {
			name = e.Ref().String()
		}
		if a.Match == BySearch { // the words may be beyond the first sentence
			text = cmp.Or(e.lead(), text)
		}
		rows = append(rows, [2]string{name, text})
	}
	p.columns(rows)
	if len(a.Kinds) == 0 {
		p.paragraph("", "For one of them: sim explain KIND NAME")
		return
	}
	p.paragraph("", fmt.Sprintf("For one of them: sim explain %s NAME", a.Kinds[0].Kind))
	p.wrap("", "In the manual: "+inDocs(a.Kinds[0].Page))
	p.see("", a.Also)
}

func (p *printer) see(indent string, refs []Ref) {
	var all []string
	for _, ref := range refs {
		all = append(all, ref.String())
	}
	if len(all) > 0 {
		p.wrap(indent+"see also: ", strings.Join(all, ", "))
	}
}

func (p *printer) entry(e *Entry) {
	p.paragraph("", e.Ref().String())
	p.body("  ", e)
	if e.In != "" {
		p.wrap("  part of: ", e.In+". "+e.Context)
	}
	p.parts("  ", e)
}

func (p *printer) body(indent string, e *Entry) {
	for _, text := range e.Text {
		p.wrap(indent, text)
	}
	for _, d := range e.Details() {
		if d.Code {
			p.WriteString(indent + d.Label + ": " + d.Value + "\n")
		} else {
			p.wrap(indent+d.Label+": ", d.Value)
		}
	}
	p.see(indent, e.See)
}

func (p *printer) parts(indent string, of *Entry) {
	kind := of.Kind
	bare := false // the part before had only its name
	for i := range of.Parts {
		e := &of.Parts[i]
		if e.Kind != kind {
			kind = e.Kind
			p.paragraph("", chapterOf(kind).Plural+" of "+of.Name)
		}
		if !bare {
			p.WriteString("\n")
		}
		p.wrap(indent, strings.TrimPrefix(e.Name, e.In+"."))
		before := p.Len()
		p.body(indent+"  ", e)
		if e.Kind != Database { // what is special about a preset would bury its kind
			p.parts(indent+"  ", e)
		}
		bare = p.Len() == before
	}
}
