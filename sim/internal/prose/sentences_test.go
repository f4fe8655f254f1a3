package prose

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const smallWords = `[Aa]n?|[Tt]he|is|are|was|were|has|have|had|be|been|does|did|can|cannot|will|would|[Nn]o|not|` +
	`[Ii]ts?|[Tt]hey|their|of|to|in|on|at|by|for|from|with|without|and|or|but|that|which|than|until|since|after|` +
	`before|because|when|while|so|as`

// English has small words between blanks. Names, flags and settings do not.
var english = regexp.MustCompile(`(^|[ (])(` + smallWords + `) | (` + smallWords + `)($|[.,:;])`)

var (
	// searches are the functions of package strings that look for their second argument in their first.
	searches = strings.Fields(`Contains Count Cut CutPrefix CutSuffix EqualFold HasPrefix HasSuffix Index LastIndex
		Replace ReplaceAll Split SplitAfter SplitN SplitSeq TrimPrefix TrimSuffix`)
	// draws are the methods that hash their arguments into a seeded choice. Other words would give another run.
	draws = []string{"Choose", "Draw", "Latency", "Throw"}
)

// A sentence is an English string literal.
type sentence struct {
	text       string
	file       string // relative to the root of the module, with slashes
	start, end int    // the offsets of the literal in the file
}

// sentencesIn returns the sentences of one package in the order of the source.
func sentencesIn(positions *token.FileSet, files []*ast.File) []sentence {
	fixed := fixedLiterals(files)
	var all []sentence
	for _, file := range files {
		for node := range ast.Preorder(file) {
			literal, isLiteral := node.(*ast.BasicLit)
			if !isLiteral || fixed[literal] {
				continue
			}
			if text, err := strconv.Unquote(literal.Value); err == nil && english.MatchString(text) {
				start, end := positions.Position(literal.Pos()), positions.Position(literal.End())
				all = append(all, sentence{text: text, file: start.Filename, start: start.Offset, end: end.Offset})
			}
		}
	}
	return all
}

// fixedLiterals returns the literals that the fixed operands of one package consist of.
func fixedLiterals(files []*ast.File) map[ast.Expr]bool {
	declared, fixed := declaredValues(files), map[ast.Expr]bool{}
	var fix func(...ast.Expr)
	fix = func(operands ...ast.Expr) {
		for _, operand := range operands {
			if fixed[operand] {
				continue
			}
			fixed[operand] = true
			switch operand := ast.Unparen(operand).(type) {
			case *ast.BinaryExpr:
				fix(operand.X, operand.Y)
			case *ast.CompositeLit:
				fix(operand.Elts...)
			case *ast.Ident:
				fix(declared[operand.Name]...)
			}
		}
	}
	for _, file := range files {
		for node := range ast.Preorder(file) {
			fix(fixedOperands(node)...)
		}
	}
	return fixed
}

// declaredValues returns the values in the const and var declarations of one package, by name. It ignores scopes.
func declaredValues(files []*ast.File) map[string][]ast.Expr {
	values := map[string][]ast.Expr{}
	for _, file := range files {
		for node := range ast.Preorder(file) {
			if spec, is := node.(*ast.ValueSpec); is {
				for i, value := range spec.Values {
					name := spec.Names[i].Name
					values[name] = append(values[name], value)
				}
			}
		}
	}
	return values
}

// fixedOperands returns the operands that a piece of syntax looks for, or uses as names. If a search were reworded
// along with the sentence that it reads, it would still succeed, and the test would miss it.
func fixedOperands(node ast.Node) []ast.Expr {
	switch node := node.(type) {
	case *ast.BinaryExpr:
		if node.Op == token.EQL || node.Op == token.NEQ {
			return []ast.Expr{node.X, node.Y}
		}
	case *ast.CallExpr:
		return fixedArguments(node)
	case *ast.CaseClause:
		return node.List
	case *ast.Field:
		return []ast.Expr{node.Tag}
	case *ast.IndexExpr:
		return []ast.Expr{node.Index}
	case *ast.KeyValueExpr:
		if key, isLiteral := node.Key.(*ast.BasicLit); isLiteral { // an identifier is usually the name of a field
			return []ast.Expr{key}
		}
	case *ast.ValueSpec:
		if node.Type != nil {
			return node.Values
		}
	}
	return nil
}

func fixedArguments(call *ast.CallExpr) []ast.Expr {
	selector, isSelector := call.Fun.(*ast.SelectorExpr)
	if !isSelector {
		return nil
	}
	pkg, name := "", selector.Sel.Name
	if qualifier, is := selector.X.(*ast.Ident); is {
		pkg = qualifier.Name
	}
	isSearch := pkg == "strings" && slices.Contains(searches, name) || pkg == "fmt" && name == "Sscanf"
	isPattern := pkg == "regexp" || pkg == "lazy" && name == "Regexp"
	isLookup := pkg == "slices" && name == "Contains"
	switch {
	case isSearch && len(call.Args) > 1:
		return call.Args[1:2]
	case isPattern, isLookup, slices.Contains(draws, name):
		return call.Args
	}
	return nil
}

func TestWhichLiteralsAreSentences(t *testing.T) {
	for code, isSentence := range map[string]bool{
		`return "it is down"`:                      true,
		`const state = "it is down"`:               true,
		`_ = Finding{State: name + "it is down"}`:  true,
		`_ = fail("it is down") != nil`:            true,
		`strings.ReplaceAll(s, "$", "it is down")`: true,
		`return "kubectl get pods"`:                false,
		`const Down State = "it is down"`:          false,
		`type T struct{ F int "it is down" }`:      false,
		`host.Draw("push and pull", 3)`:            false,
		`lazy.Regexp("it is (down|up)")`:           false,
	} {
		positions := token.NewFileSet()
		file, err := parser.ParseFile(positions, "p.go", "package p; func f() { "+code+" }", 0)
		require.NoError(t, err)
		assert.Equal(t, isSentence, len(sentencesIn(positions, []*ast.File{file})) > 0, code)
	}
}
