package reference

import (
	"slices"
	"strings"
)

// term is a word in term.yaml.
type term struct {
	Name  string
	Also  []string // other forms of it
	Means string   // begins with a small letter, as it follows the name in the glossary
	Page  string
	See   []Ref
}

// vocabulary is term.yaml.
type vocabulary struct{ Glossary, Output []term }

func terms() (all []Entry) {
	v := read[vocabulary]("term.yaml")
	for _, t := range slices.Concat(v.Glossary, v.Output) {
		all = append(all, Entry{Kind: Term, Name: t.Name, Aliases: t.Also, Text: paragraphs(t.Means), Page: t.Page, See: t.See})
	}
	return all
}

// isShownAs reports whether a word is a form of the term, as copied from some output: "Downtime:", "redacted12".
func (e *Entry) isShownAs(word string) bool {
	word = strings.TrimRight(word, ":0123456789")
	same := func(form string) bool { return strings.EqualFold(form, word) }
	return same(e.Name) || slices.ContainsFunc(e.Aliases, same)
}
