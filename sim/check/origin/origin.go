// Package origin says where a line of the manifests comes from: from a file that someone can edit, from a pipe, or from a template of a Helm
// chart.
package origin

import (
	"bytes"
	"fmt"
	"io/fs"
	"slices"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/scenarios/source"
)

// Place is a position in the manifests, with its origin.
type Place struct {
	source.Pos
	Template string // as Helm names it: "db/templates/statefulset.yaml"; "" if Helm did not render this
	Piped    bool   // what was checked is in no file
	Rendered bool   // sim has had it rendered
	Mapped   bool   // and Pos is where that line is written
}

// Of returns the place of a position in one of the files. If that cannot be read, only the position is known.
func Of(files fs.FS, at source.Pos) Place {
	p := Place{Pos: at}
	if files == nil {
		return p
	}
	if given, is := files.(*scenarios.Given); is {
		if i := slices.IndexFunc(given.Files, func(f scenarios.GivenFile) bool { return f.Name == at.File }); i >= 0 {
			p.Piped, p.Template = given.Files[i].Piped, templateAt(source.ToUTF8(given.Files[i].Data), at.Line)
			p.Rendered = given.Files[i].Rendered
			if p.Rendered && p.Template == "" {
				if written, found := writtenAt(given.Files[i].Data, at.Line); found {
					p.Pos, p.Mapped = written, true
				}
			}
		}
	} else if data, err := source.LoadFS(files, at.File, source.MaxManifestBytes); err == nil {
		p.Template = templateAt(data, at.Line)
	}
	return p
}

// String returns "file:line:column", and the template if there is one. Of a pipe, the template is all that someone can open.
func (p Place) String() string {
	switch {
	case p.Template == "":
		return p.Pos.String()
	case p.Piped:
		return fmt.Sprintf("%s (line %d of the output)", p.Template, p.Line)
	}
	return p.Pos.String() + " (from " + p.Template + ")"
}

// sourceComment is the first line of each document that "helm template" prints. The path begins with the name of the chart.
var sourceComment = lazy.Regexp(`^# Source: ([^/:\s]+/(?:charts/[^/]+/)*(?:templates|crds)/.*\S)`)

// templateAt returns the template of the document that has a line; "" if it names none.
func templateAt(data []byte, line int) (template string) {
	if !bytes.Contains(data, []byte("# Source: ")) { // a dump is long, and is asked for each piece of advice
		return ""
	}
	first := true
	for text := range bytes.Lines(data) {
		if line--; line < 0 {
			break
		}
		switch {
		case bytes.HasPrefix(text, []byte("---")):
			template, first = "", true
		case first && len(bytes.TrimSpace(text)) > 0:
			if found := sourceComment.FindSubmatch(text); found != nil {
				template = string(found[1])
			}
			first = false
		}
	}
	return template
}
