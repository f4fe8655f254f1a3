package manual

import (
	_ "embed"
	"fmt"
	"html/template"
	"strings"

	"statefulsim/sim/ui/reference"
)

var (
	//go:embed reference.html
	referenceTemplate string
	//go:embed reference.js
	referenceScript string
)

const referencePage = "reference.html"

// addReference adds all that sim explain knows, as one page with a search.
func (b *book) addReference() error {
	functions := template.FuncMap{"id": idOf, "page": nameOf, "join": strings.Join, "prose": b.prose}
	page, err := template.New("").Funcs(functions).Parse(referenceTemplate)
	if err != nil {
		return err
	}
	var body strings.Builder
	if err := page.Execute(&body, map[string]any{"Chapters": reference.Chapters(), "Book": b.reference}); err != nil {
		return err
	}
	b.files[referencePage], b.files["reference.js"] = fmt.Appendf(nil, frame, "Reference", &body), []byte(referenceScript)
	return nil
}

// prose sets what a paragraph has between backquotes as code, with the same links as on the other pages.
func (b *book) prose(text string) template.HTML {
	var out strings.Builder
	for i, piece := range strings.Split(text, "`") {
		set := template.HTMLEscapeString(piece)
		if i%2 == 1 {
			link := b.linkOf(piece)
			set = link.before + "<code>" + set + "</code>" + link.after
		}
		out.WriteString(set)
	}
	return template.HTML(out.String())
}

// idOf returns the anchor of an entry or a kind.
func idOf(ref reference.Ref) string {
	return strings.NewReplacer(" ", "-", "/", "-", "'", "").Replace(ref.String())
}

// explained returns the place in the reference that a command such as "sim explain kill" shows, or "" if there is none.
func (b *book) explained(command string) string {
	question, is := strings.CutPrefix(strings.Join(strings.Fields(command), " ")+" ", "sim explain ")
	if !is {
		return ""
	}
	switch answer := b.reference.Ask(question); {
	case answer.Match == reference.ByKind:
		return referencePage + "#" + idOf(reference.Ref{Kind: answer.Kinds[0].Kind})
	case answer.Match == reference.ByName && b.reference.Has(answer.Entries[0].Ref()):
		return referencePage + "#" + idOf(answer.Entries[0].Ref())
	}
	return referencePage
}
