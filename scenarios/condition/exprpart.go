package condition

import (
	"fmt"
	"slices"
	"strings"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/ast"
	"github.com/google/cel-go/common/operators"
	"github.com/google/cel-go/common/overloads"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"

	"statefulsim/controller/words"
)

// exprPart is a part of an expression whose value helps to explain why the whole does not hold.
type exprPart struct {
	text    string
	program cel.Program // nil for a part that explains nothing by itself
	all     bool        // its sides are joined by &&, so if it is false, those that hold are irrelevant
	sides   []*exprPart
	against *exprPart // for all(): the items for which it is false
}

// dissect splits an expression at its logical operators, down to the sides of comparisons.
func dissect(of *ast.AST) *exprPart { return dissector{of.SourceInfo()}.part(of.Expr()) }

type dissector struct{ info *ast.SourceInfo }

func (d dissector) part(x ast.Expr) *exprPart {
	p := &exprPart{}
	if x.Kind() == ast.LiteralKind || x.Kind() == ast.ListKind || writtenDuration(x) {
		return p
	}
	if x.Kind() == ast.CallKind {
		switch call := x.AsCall(); call.FunctionName() {
		case operators.LogicalAnd:
			p.all = true
			fallthrough
		case operators.LogicalOr, operators.LogicalNot, operators.Equals, operators.NotEquals, operators.Less,
			operators.LessEquals, operators.Greater, operators.GreaterEquals, operators.In, operators.Conditional:
			for _, side := range call.Args() {
				p.sides = append(p.sides, d.part(side))
			}
		}
	}
	p.text, p.program = d.compile(x)
	if macro, is := d.info.GetMacroCall(x.ID()); is && macro.Kind() == ast.CallKind && macro.AsCall().FunctionName() == operators.All {
		call := macro.AsCall()
		p.against = d.counterexamples(call.Target(), call.Args())
	}
	return p
}

// writtenDuration reports whether x is duration("5m") or the constant never, which explain nothing.
func writtenDuration(x ast.Expr) bool {
	if x.Kind() == ast.CallKind {
		return x.AsCall().FunctionName() == overloads.TypeConvertDuration && x.AsCall().Args()[0].Kind() == ast.LiteralKind
	}
	return x.Kind() == ast.IdentKind && x.AsIdent() == never
}

// compile returns a part as text and as a program, which is nil if the part is not valid by itself.
func (d dissector) compile(x ast.Expr) (string, cel.Program) {
	text, err := cel.ExprToString(x, d.info)
	if err != nil {
		return "", nil
	}
	return text, compilePart(text)
}

func compilePart(text string) cel.Program {
	if part := partOf(text); part != nil {
		return part.program
	}
	return nil
}

// partOf compiles the text of a part. It returns nil if the part is not valid by itself.
func partOf(text string) *Expr {
	compiled, issues := environment().Compile(text)
	if issues.Err() != nil {
		return nil
	}
	program, err := environment().Program(compiled)
	if err != nil {
		return nil
	}
	checked := compiled.NativeRep()
	return &Expr{Text: text, uses: usesOf(checked), checked: checked, program: program}
}

// counterexamples returns the part that lists the items for which an all() is false.
func (d dissector) counterexamples(list ast.Expr, args []ast.Expr) *exprPart {
	pieces := make([]string, 0, 3)
	for _, x := range append([]ast.Expr{list}, args...) {
		text, err := cel.ExprToString(x, d.info)
		if err != nil {
			return nil
		}
		pieces = append(pieces, text)
	}
	text := fmt.Sprintf("%s.filter(%s, !(%s))", pieces[0], pieces[1], pieces[2])
	return &exprPart{text: text, program: compilePart(text)}
}

// see appends the values of the part to seen.
func (p *exprPart) see(vars cel.Activation, seen Findings) Findings {
	if p.program == nil {
		return seen
	}
	if len(p.sides) > 0 {
		whole, _ := p.value(vars)
		for _, side := range p.sides {
			if value, _ := side.value(vars); !p.all || whole == types.True || value != types.True {
				seen = side.see(vars, seen)
			}
		}
		return seen
	}
	value, text := p.value(vars)
	note := Finding{Part: words.Printable(strings.Join(strings.Fields(p.text), " "))}
	note.Text = note.Part + " " + text
	switch value.(type) {
	case types.Bool, types.Int, types.Double, types.String:
		note.Value = value.Value()
	}
	if p.against != nil && value == types.False {
		if items, _ := p.against.value(vars); items != nil {
			note.Text += " because of " + strings.Trim(shown(items), "[]")
		}
	}
	if !slices.ContainsFunc(seen, func(f Finding) bool { return f.Text == note.Text }) {
		seen = append(seen, note)
	}
	return seen
}

// value evaluates the part. text describes the value.
func (p *exprPart) value(vars cel.Activation) (value ref.Val, text string) {
	if p.program == nil {
		return nil, ""
	}
	value, _, err := p.program.Eval(vars)
	if err == nil {
		return value, "is " + shown(value)
	}
	if missing := absent(err); missing != "" {
		return nil, "cannot be read: " + missing
	}
	return nil, "cannot be computed: " + words.Printable(err.Error())
}
