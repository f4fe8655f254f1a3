package graph

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/ast"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"
	"github.com/google/cel-go/common/types/traits"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
)

// The variables for the instance, and for an object of a collection in readyWhen.
const (
	self     = "schema"
	eachItem = "each"
)

// mostCost ends an expression that would take seconds.
const mostCost = 1_000_000

// expression is a string with ${…} in it, compiled.
type expression struct {
	text    string   // as written
	path    string   // in the definition
	uses    []string // the variables
	typ     *cel.Type
	program cel.Program
}

// closing returns the index of the brace that ends an expression, or -1.
// Source: graph/parser/cel.go:extractExpressions.
func closing(text string) int {
	depth, quoted := 1, false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '"':
			quoted = !quoted
		case quoted && c == '\\':
			i++
		case !quoted && c == '{':
			depth++
		case !quoted && c == '}':
			if depth--; depth == 0 {
				return i
			}
		}
	}
	return -1
}

// asCEL returns the CEL that a string stands for, or "" if it is plain text. alone reports whether it is one expression and nothing else.
// Source: graph/parser/parser.go:buildStringTemplate.
func asCEL(text string) (source string, alone bool) {
	var parts []string
	plain := 0
	for at := 0; at < len(text); at++ {
		if !strings.HasPrefix(text[at:], "${") {
			continue
		}
		length := closing(text[at+2:])
		if length < 0 {
			continue
		}
		if at > plain {
			parts = append(parts, strconv.Quote(text[plain:at]))
		}
		parts = append(parts, "("+text[at+2:at+2+length]+")")
		at += 2 + length
		plain = at + 1
	}
	if parts != nil && plain < len(text) {
		parts = append(parts, strconv.Quote(text[plain:]))
	}
	return strings.Join(parts, " + "), len(parts) == 1
}

// expression compiles a string. It returns nil for plain text, and after a mistake.
func (c *compiler) expression(env *cel.Env, text, path string) *expression {
	source, alone := asCEL(text)
	if source == "" {
		return nil
	}
	tree, issues := env.Parse(source)
	if issues.Err() == nil {
		sortLoops(tree.NativeRep())
		tree, issues = env.Check(tree)
	}
	if issues.Err() != nil {
		c.refuse(issues.Errors()[0].Message, source, path, alone)
		return nil
	}
	program, err := env.Program(tree, cel.CostLimit(mostCost))
	if err != nil {
		c.wrong(path, err.Error(), "")
		return nil
	}
	return &expression{text: text, path: path, uses: variablesOf(tree.NativeRep()), typ: tree.OutputType(), program: program}
}

var (
	undeclared = lazy.Regexp(`^undeclared reference to '([^'.]*)`)
	undefined  = lazy.Regexp(`^undefined field '([^']*)'`)
)

// refuse reports what CEL has against an expression.
func (c *compiler) refuse(message, source, path string, alone bool) {
	name, field := undeclared.FindStringSubmatch(message), undefined.FindStringSubmatch(message)
	switch {
	case name != nil && slices.Contains(unsimulated, name[1]):
		c.wrong(path, "the expression uses "+words.Quoted(name[1])+", which is not simulated", "write the value itself")
	case name != nil && !alone && !strings.Contains(source, name[1]+"."):
		c.wrong(path, "unknown name "+words.Quoted(name[1])+": kro reads every ${…} as an expression", `for a variable of the shell, write $`+name[1]+` or ${"${`+name[1]+`}"}`)
	case name != nil:
		c.wrong(path, "unknown name "+words.Quoted(name[1]), words.DidYouMean(name[1], append([]string{self}, c.ids...)))
	case field != nil:
		c.wrong(path, "the expression reads the field "+words.Quoted(field[1])+", which does not exist", c.types.nearestField(field[1]))
	case !alone && strings.Contains(message, "'_+_'"):
		c.wrong(path, "an expression within a text must be a string: "+message, "convert it, as in ${string(schema.spec.replicas)}")
	default:
		c.wrong(path, "the expression is not valid: "+message, "")
	}
}

// variablesOf returns the variables that an expression reads, without those of its own loops.
func variablesOf(tree *ast.AST) (names []string) {
	for _, e := range ast.MatchDescendants(ast.NavigateAST(tree), ast.KindMatcher(ast.IdentKind)) {
		if name := e.AsIdent(); !slices.Contains(names, name) && !bound(e, name) && e.Type().Kind() != types.TypeKind {
			names = append(names, name)
		}
	}
	return names
}

func bound(e ast.NavigableExpr, name string) bool {
	parent, has := e.Parent()
	if !has {
		return false
	}
	if parent.Kind() == ast.ComprehensionKind {
		loop := parent.AsComprehension()
		if e.ID() != loop.IterRange().ID() && e.ID() != loop.AccuInit().ID() && (name == loop.IterVar() || name == loop.IterVar2() || name == loop.AccuVar()) {
			return true
		}
	}
	return bound(parent, name)
}

// absent is the error of an expression that reads what does not exist yet.
type absent struct{ error }

func isAbsent(err error) bool { return errors.As(err, &absent{}) }

// absence matches the errors of CEL that kro takes for that. Source: runtime/errors.go:isCELDataPending.
var absence = lazy.Regexp(`no such (key|field|attribute)|index out of bounds`)

func (e *expression) eval(variables Object) (any, error) {
	out, _, err := e.program.Eval(variables)
	var v any
	if err == nil {
		v, err = native(out)
	}
	switch {
	case err == nil:
		return v, nil
	// CEL's errors have no types.
	case absence.MatchString(err.Error()):
		return nil, absent{fmt.Errorf("%s: %w", e.text, err)}
	}
	return nil, fmt.Errorf("%s: %w", e.text, err)
}

// native returns a value of CEL as JSON has it. Source: cel/conversion/conversions.go.
func native(v ref.Val) (any, error) {
	switch v := v.(type) {
	case types.Bool, types.Int, types.String:
		return v.Value(), nil
	case types.Double:
		if !math.IsNaN(float64(v)) && !math.IsInf(float64(v), 0) {
			return float64(v), nil
		}
	case types.Uint:
		return native(v.ConvertToType(types.IntType))
	case types.Null:
		return nil, nil
	case types.Duration:
		return v.Duration.String(), nil
	case types.Timestamp:
		return v.UTC().Format(time.RFC3339), nil
	case *types.Optional:
		if !v.HasValue() {
			return nil, nil
		}
		return native(v.GetValue())
	case traits.Mapper:
		return nativeMap(v)
	case traits.Lister:
		return nativeList(v)
	}
	return nil, fmt.Errorf("this value of type %s cannot be written into an object", v.Type().TypeName())
}

func nativeMap(m traits.Mapper) (_ any, err error) {
	out := Object{}
	for _, key := range each(sortedMap{m}) {
		name, is := key.(types.String)
		if !is {
			return nil, errors.New("the keys of a map must be strings")
		}
		if out[string(name)], err = native(m.Get(key)); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func nativeList(list traits.Lister) (any, error) {
	out := []any{}
	for _, item := range each(list) {
		v, err := native(item)
		if err != nil {
			return nil, err
		}
		out = append(out, v)
	}
	return out, nil
}
