package repo

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	templates "text/template/parse"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/source"
)

// standIn replaces a call of a template function whose result differs from run to run. It gives one of the results
// that the function could have given, with the same type.
type standIn struct {
	call string // in place of the function's name
	then string // after its arguments
}

// standIns are for the functions of Masterminds/sprig (functions.go). steady deals with keys and certificates.
var standIns = map[string]standIn{
	"keys":         {"keys", " | sortAlpha"},
	"values":       {`set ($simValues := dict) "of"`, ` | include "sim.values" | get $simValues`},
	"randAlphaNum": repeating("zQ7x"),
	"randAscii":    repeating("zQ7x"),
	"randAlpha":    repeating("zQkx"),
	"randNumeric":  repeating("1"),
	"randInt":      {"min", " | int"},
	"shuffle":      {call: "print"},
	"uuidv4":       {call: `(print "5e1f0000-0000-4000-8000-000000000000")`},
	"now":          {call: `(toDate "2006-01-02" "2026-01-01")`},
}

// repeating stands in for a function that takes a length, and returns so many random characters.
func repeating(letters string) standIn {
	return standIn{call: `printf "%.[2]*[1]s" (repeat 8192 "` + letters + `")`}
}

// sortedValues lists the values of a map in the order of its keys. A template can only return text, so it stores the
// list in its argument and returns the key.
const sortedValues = `{{ define "sim.values" }}{{ $all := list }}{{ range .of }}{{ $all = append $all . }}{{ end }}` +
	`{{ $_ := set . "sorted" $all }}sorted{{ end }}`

var templateFile = lazy.Regexp(`^(?:charts/[^/]+/)*templates/`)

// repeatableTemplates returns the templates to replace so that a chart renders the same in each run.
func (f chartFiles) repeatableTemplates() chartFiles {
	changed := chartFiles{}
	for name, data := range f {
		if !templateFile.MatchString(name) || len(data) > source.MaxBytes {
			continue
		}
		if text := repeatable(string(data)); text != string(data) {
			changed[name], changed["templates/_sim_values.tpl"] = []byte(text), []byte(sortedValues)
		}
	}
	return changed
}

// parseTemplate returns a template under the name "", and those that it defines. It returns nil for a template with
// an error, which helm reports.
func parseTemplate(text string) map[string]*templates.Tree {
	all, t := map[string]*templates.Tree{}, templates.New("")
	t.Mode = templates.SkipFuncCheck
	if _, err := t.Parse(text, "", "", all); err != nil {
		return nil
	}
	return all
}

// repeatable puts the standIns into a template. All other text stays as it is.
func repeatable(text string) string {
	type splice struct {
		at       int
		old, new string
	}
	var splices []splice
	visit := func(node templates.Node) {
		switch n := node.(type) {
		case *templates.IdentifierNode:
			if s, is := standIns[n.Ident]; is {
				at := int(n.Pos)
				own := strings.NewReplacer("$simValues", "$simValues"+strconv.Itoa(at)) // calls can be nested
				splices = append(splices, splice{at, n.Ident, own.Replace(s.call)})
				if s.then != "" {
					splices = append(splices, splice{commandEnd(text, at), "", own.Replace(s.then)})
				}
			}
		case *templates.CommandNode:
			// An RSA key has 4096 bits (sprig: crypto.go) and takes seconds, and steady replaces it anyway.
			function, _ := n.Args[0].(*templates.IdentifierNode)
			kind, _ := n.Args[len(n.Args)-1].(*templates.StringNode)
			if function != nil && function.Ident == "genPrivateKey" && kind != nil && kind.Text == "rsa" {
				splices = append(splices, splice{int(kind.Pos), kind.Quoted, `"ecdsa"`})
			}
		}
	}
	for _, t := range parseTemplate(text) {
		walkTemplate(t.Root, visit)
	}
	slices.SortStableFunc(splices, func(a, b splice) int { return a.at - b.at })
	var out strings.Builder
	from := 0
	for _, s := range splices {
		out.WriteString(text[from:s.at] + s.new)
		from = s.at + len(s.old)
	}
	return out.String() + text[from:]
}

// commandToken matches what may end a command, and the literals in which the same characters do not.
var commandToken = lazy.Regexp("`[^`]*`" + `|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[()|]|(?:\s-)?\}\}`)

// commandEnd returns where a command of a valid template ends. The parser only records where nodes begin.
func commandEnd(text string, at int) int {
	for depth := 0; ; {
		found := commandToken.FindStringIndex(text[at:])
		switch first := text[at+found[0]]; {
		case first == '"' || first == '\'' || first == '`':
		case first == '(':
			depth++
		case depth == 0:
			return at + found[0]
		case first == ')':
			depth--
		}
		at += found[1]
	}
}

// walkTemplate visits a node and all nodes in it.
func walkTemplate(node templates.Node, visit func(templates.Node)) {
	visit(node)
	var inner []templates.Node
	switch n := node.(type) {
	case *templates.ListNode:
		inner = cmp.Or(n, &templates.ListNode{}).Nodes
	case *templates.PipeNode:
		for _, command := range cmp.Or(n, &templates.PipeNode{}).Cmds {
			inner = append(inner, command)
		}
	case *templates.CommandNode:
		inner = n.Args
	case *templates.ActionNode:
		inner = append(inner, n.Pipe)
	case *templates.TemplateNode:
		inner = append(inner, n.Pipe)
	case *templates.ChainNode:
		inner = append(inner, n.Node)
	case *templates.IfNode:
		inner = append(inner, n.Pipe, n.List, n.ElseList)
	case *templates.RangeNode:
		inner = append(inner, n.Pipe, n.List, n.ElseList)
	case *templates.WithNode:
		inner = append(inner, n.Pipe, n.List, n.ElseList)
	}
	for _, n := range inner {
		walkTemplate(n, visit)
	}
}
