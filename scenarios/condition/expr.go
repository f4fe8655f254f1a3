// Package condition compiles and evaluates the conditions of scenarios, which are CEL expressions over facts about the simulated world.
package condition

import (
	"fmt"
	"strings"
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/ast"
	"github.com/google/cel-go/common/types"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// Expr is a condition over the world, written in CEL and checked when its scenario is read.
type Expr struct {
	Pos     source.Pos
	Text    string
	Cluster string // the one whose facts it reads where it names none; "": the first one
	uses    []string
	checked *ast.AST
	program cel.Program
	explain sync.Once
	parts   *exprPart // for Seen; created on first use
}

// String returns the text of the expression.
func (e *Expr) String() string { return e.Text }

// Uses returns the names of the variables that the expression reads, sorted: "pods" for both pods and pod, and so on for
// each kind of facts, and "now". As long as none of these changes, neither does what Holds returns.
func (e *Expr) Uses() []string { return e.uses }

// Holds evaluates the expression. It is false if it refers to something that does not exist, such as a pod that was never created. An error
// means that the expression can never be computed, as with a division by zero.
func (e *Expr) Holds(f Facts) (bool, error) {
	value, _, err := e.program.Eval(&activation{facts: f})
	if err != nil {
		if absent(err) != "" {
			return false, nil
		}
		return false, fmt.Errorf("%s: %w", words.Printable(e.Text), err)
	}
	return value == types.True, nil
}

// Finding is the value of a decisive part of an expression.
type Finding struct {
	Part  string // as the expression has it: "set.mysql.readyReplicas"
	Value any    // a number, a string or a bool; nil for anything else
	Text  string // "set.mysql.readyReplicas is 2"
}

// Findings are why an expression does not hold.
type Findings []Finding

func (all Findings) String() string {
	texts := make([]string, len(all))
	for i := range all {
		texts[i] = all[i].Text
	}
	return strings.Join(texts, "; ")
}

// Seen returns the text of Findings.
func (e *Expr) Seen(f Facts) string { return e.Findings(f).String() }

// Findings returns why the expression does not hold. It costs several times as much as Holds.
func (e *Expr) Findings(f Facts) Findings {
	e.explain.Do(func() { e.parts = dissect(e.checked) })
	return e.parts.see(&activation{facts: f}, nil)
}

// absent returns what an expression referred to that does not exist, or "" for any other error.
func absent(err error) string {
	text := err.Error()
	if key, found := strings.CutPrefix(text, "no such key: "); found {
		return "there is no " + words.Quoted(key)
	}
	if index, found := strings.CutPrefix(text, "index out of bounds: "); found {
		return "there is no item " + words.Printable(index)
	}
	return ""
}
