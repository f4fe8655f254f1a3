package shell

import (
	"cmp"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

// Uncommented is a script without its comments, but for the first line that names its shell. One that cannot be parsed stays as it is.
func Uncommented(script string) string { return bare.of(script, uncommented) }

var bare memo[string]

func uncommented(script string) string {
	if !strings.Contains(script, "#") && !strings.Contains(script, "\r") {
		return script
	}
	if _, err := Parse(script); err != nil {
		return script
	}
	text := strings.ReplaceAll(script, "\r\n", "\n")
	file, err := syntax.NewParser(syntax.Variant(syntax.LangBash), syntax.KeepComments(true)).Parse(strings.NewReader(text), "")
	if err != nil {
		return script
	}
	var comments []*syntax.Comment
	syntax.Walk(file, func(n syntax.Node) bool {
		if c, is := n.(*syntax.Comment); is && !strings.HasPrefix(c.Text, "!") {
			comments = append(comments, c)
		}
		return true
	})
	slices.SortFunc(comments, func(a, b *syntax.Comment) int { return cmp.Compare(a.Pos().Offset(), b.Pos().Offset()) })
	var kept strings.Builder
	from := 0
	for _, c := range comments {
		if at := int(c.Pos().Offset()); at >= from && at <= len(text) {
			kept.WriteString(text[from:at])
			from = min(int(c.End().Offset()), len(text))
		}
	}
	return kept.String() + text[from:]
}
