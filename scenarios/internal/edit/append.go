package edit

import (
	"strings"

	"go.yaml.in/yaml/v3"
)

// Append returns the changes that append a document to a text, in the style of root, one of its documents. A JSON file cannot have a second
// document, so there both become items of a List.
func Append(text string, root, object *yaml.Node) []Splice {
	s := styleOf(root)
	begins, ends := len(text)-len(strings.TrimLeft(text, " \n\t")), len(strings.TrimRight(text, " \n\t"))
	if s.json {
		return []Splice{
			{begins, begins, `{"apiVersion": "v1", "kind": "List", "items": [` + "\n"},
			{ends, ends, ",\n" + s.flowing(object, 0) + "\n]}"},
		}
	}
	lines := "---\n" + s.block(object, 0) + "\n"
	if !strings.HasSuffix(text, "\n") {
		lines = "\n" + lines
	}
	return []Splice{{len(text), len(text), lines}}
}
