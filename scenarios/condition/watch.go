package condition

import (
	"slices"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/ast"
	"github.com/google/cel-go/common/operators"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"
)

// Watch evaluates one expression repeatedly during a simulation. It computes the expression only when a field that the expression reads has
// changed and, where that is enough, only for the changed facts.
type Watch struct {
	of    *Expr
	loops loops
	reads [kinds]fields // by variable, the fields that the expression reads
	vars  activation    // the facts at the last evaluation
	value ref.Val       // the result of the last evaluation

	sides []*Watch // the operands of an expression that reads the time: they are evaluated separately, since most do not read it
	and   bool     // they are joined by &&, not by ||
}

// Watch returns a Watch for the expression.
func (e *Expr) Watch() *Watch {
	if slices.Contains(e.uses, now) {
		if sides, and := e.sides(); sides != nil {
			return &Watch{sides: sides, and: and}
		}
	}
	w := &Watch{of: e, loops: loopsOf(e.checked)}
	for i := range variables {
		if slices.Contains(e.uses, variables[i].list) {
			w.reads[i] = variables[i].kind.readBy(e.checked)
		}
	}
	return w
}

// sides returns a Watch for each operand of an expression joined by && or ||, or nil for any other expression.
func (e *Expr) sides() (sides []*Watch, and bool) {
	if e.checked.Expr().Kind() != ast.CallKind {
		return nil, false
	}
	call := e.checked.Expr().AsCall()
	and = call.FunctionName() == operators.LogicalAnd
	if !and && call.FunctionName() != operators.LogicalOr {
		return nil, false
	}
	for _, side := range call.Args() {
		text, err := cel.ExprToString(side, e.checked.SourceInfo())
		if err != nil {
			return nil, false
		}
		part := partOf(text)
		if part == nil {
			return nil, false
		}
		sides = append(sides, part.Watch())
	}
	return sides, and
}

// Holds evaluates the expression like Expr.Holds. It returns false if the expression cannot be computed.
func (w *Watch) Holds(f Facts) bool {
	if w.sides != nil {
		decides := func(side *Watch) bool { return side.Holds(f) != w.and }
		return slices.ContainsFunc(w.sides, decides) != w.and
	}
	whole := w.vars.facts == nil || slices.Contains(w.of.uses, now) || slices.Contains(w.of.uses, clusterList) // what is in a cluster is not compared
	w.vars.facts = f
	var changed []ref.Val
	differs := false
	for i, read := range w.reads {
		if read == 0 {
			continue
		}
		some, same := variables[i].refresh(f, &w.vars.asked[i], read)
		if same {
			continue
		}
		whole = whole || variables[i].list != w.loops.list
		changed, differs = some, true
	}
	if whole || differs && !w.stays(changed) {
		w.value, _, _ = w.of.program.Eval(&w.vars)
	}
	return w.value == types.True
}

// stays reports whether an expression with loops keeps its value, judging only by the changed facts. Each of these is compared with all
// others, but unchanged facts are not compared with each other again.
func (w *Watch) stays(changed []ref.Val) bool {
	if w.value != w.loops.usual {
		return false
	}
	for narrowed := range w.loops.deep {
		some := partly{activation: &w.vars, list: w.loops.list, changed: changed, inner: narrowed == 1}
		if value, _, _ := w.of.program.Eval(&some); value != w.loops.usual {
			return false
		}
	}
	return true
}

// partly passes only the changed facts to one of an expression's loops.
type partly struct {
	*activation
	list    string
	changed []ref.Val
	inner   bool // the inner loop gets them, and the outer loop gets all facts
	begun   bool // the outer loop, which comes first, has its list
}

func (p *partly) ResolveName(name string) (any, bool) {
	if name != p.list {
		return p.activation.ResolveName(name)
	}
	within := p.begun
	p.begun = true
	if within != p.inner {
		return p.activation.ResolveName(name)
	}
	return types.NewRefValList(types.DefaultTypeAdapter, p.changed), true
}
