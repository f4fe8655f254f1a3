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

// Unclosed is the last word of a condition [ … ] in which the ] has no space before it, as in [ "$said" != "PONG"]; "" if there is none. The shell takes that for an error, and an if for no. Only
// conditions count behind which the script would fail.
func Unclosed(script string) (word string) {
	file, _ := Parse(script)
	syntax.Walk(file, func(n syntax.Node) bool {
		if c, is := n.(*syntax.IfClause); is && word == "" && len(c.Cond) == 1 && !c.Cond[0].Negated && fails(c.Then) {
			word = unclosed(c.Cond[0])
		}
		return true
	})
	return word
}

// unclosed is that of one condition, or of one of several that must all hold.
func unclosed(st *syntax.Stmt) string {
	switch c := st.Cmd.(type) {
	case *syntax.BinaryCmd:
		if c.Op == syntax.AndStmt && !c.X.Negated && !c.Y.Negated {
			return cmp.Or(unclosed(c.X), unclosed(c.Y))
		}
	case *syntax.CallExpr:
		if len(c.Args) < 3 || c.Args[0].Lit() != "[" {
			return ""
		}
		var last strings.Builder
		if err := syntax.NewPrinter().Print(&last, c.Args[len(c.Args)-1]); err == nil && len(last.String()) > 1 && strings.HasSuffix(last.String(), "]") {
			return last.String()
		}
	}
	return ""
}

// fails tells whether a part of a script ends it with an error.
func fails(part []*syntax.Stmt) bool {
	return slices.ContainsFunc(part, func(st *syntax.Stmt) bool {
		c, is := st.Cmd.(*syntax.CallExpr)
		return is && len(c.Args) == 2 && c.Args[0].Lit() == "exit" && c.Args[1].Lit() != "0"
	})
}
