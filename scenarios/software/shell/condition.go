package shell

import (
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

// ErrTest says that a condition is malformed, which gives the status 2.
var ErrTest = errors.New("the arguments are not a test")

// Expander expands words with the variables of a shell.
type Expander interface {
	Literal(*syntax.Word) (string, error)
	Fields(*syntax.Word) ([]string, error)
	Pattern(*syntax.Word) (string, error)
	Arithm(syntax.ArithmExpr) (int, error)
}

// Comparison is one test of values, such as -z A or A -lt B.
type Comparison struct {
	At       syntax.Node // nil in the command test
	Operator string
	Operands []string
}

// The operators of a Comparison whose second operand is a pattern or a regular expression.
const (
	MatchesPattern    = "matches"
	MatchesExpression = "=~"
)

// State is what a condition asks of its shell.
type State interface {
	// Inspect evaluates an operator on files, variables or options, such as -f, -nt or -v.
	Inspect(at syntax.Node, operator string, operands ...string) (bool, error)
	// Guess sees each comparison first, and decides it if the shell does not know the values.
	Guess(Comparison) (holds, guessed bool)
	// Captured sets BASH_REMATCH.
	Captured(groups []string)
}

// Conditions evaluates test, [ ], [[ ]] and case (bash(1), "Conditional Expressions").
type Conditions struct {
	Work  *Budget
	Words Expander // Test needs none
	State State
}

// Status returns the exit status for the result of a condition.
func Status(holds bool, err error) int {
	switch {
	case err != nil:
		return 2
	case holds:
		return 0
	}
	return 1
}

func (c Conditions) unary(at syntax.Node, operator, word string) (bool, error) {
	switch {
	case operator == "-z" || operator == "-n":
		if holds, guessed := c.State.Guess(Comparison{at, operator, []string{word}}); guessed {
			return holds, nil
		}
		return (word == "") == (operator == "-z"), nil
	case !isUnary(operator):
		return false, ErrTest
	case operator == "-t": // no script has a terminal
		return false, nil
	}
	return c.State.Inspect(at, operator, word)
}

func isUnary(operator string) bool {
	return len(operator) == 2 && operator[0] == '-' && strings.Contains("abcdefghknoprstuvwxzGLNOS", operator[1:])
}

var (
	onTexts   = []string{"=", "==", "!=", "<", ">"}
	onNumbers = []string{"-eq", "-ne", "-gt", "-ge", "-lt", "-le"}
	onFiles   = []string{"-nt", "-ot", "-ef"}
)

func isBinary(word string) bool {
	return slices.Contains(onTexts, word) || slices.Contains(onNumbers, word) || slices.Contains(onFiles, word)
}

func (c Conditions) binary(at syntax.Node, a, operator, b string) (bool, error) {
	if slices.Contains(onFiles, operator) {
		return c.State.Inspect(at, operator, a, b)
	}
	if holds, guessed := c.State.Guess(Comparison{at, operator, []string{a, b}}); guessed {
		return holds, nil
	}
	if slices.Contains(onTexts, operator) {
		return ordered(a, operator, b), nil
	}
	x, errA := c.number(a, at != nil)
	y, errB := c.number(b, at != nil)
	return ordered(x, operator, y), errors.Join(errA, errB)
}

func ordered[T int | string](a T, operator string, b T) bool {
	switch operator {
	case "!=", "-ne":
		return a != b
	case "<", "-lt":
		return a < b
	case ">", "-gt":
		return a > b
	case "-le":
		return a <= b
	case "-ge":
		return a >= b
	}
	return a == b
}

// number evaluates an operand. In [[ n+1 -eq 2 ]] it is an arithmetic expression.
func (c Conditions) number(text string, arithmetic bool) (int, error) {
	text = strings.TrimSpace(text)
	if !arithmetic {
		return strconv.Atoi(text)
	}
	if n, err := strconv.ParseInt(text, 0, 64); err == nil || text == "" {
		return int(n), nil
	}
	x, err := c.Work.parseArithm(text)
	if err != nil {
		return 0, err
	}
	return c.Words.Arithm(x)
}

// Extended evaluates what stands in [[ ]].
func (c Conditions) Extended(x syntax.TestExpr) (bool, error) {
	switch x := x.(type) {
	case *syntax.ParenTest:
		return c.Extended(x.X)
	case *syntax.Word:
		return c.oneSided(x, "-n", x)
	case *syntax.UnaryTest:
		if x.Op != syntax.TsNot {
			return c.oneSided(x, x.Op.String(), x.X)
		}
		holds, err := c.Extended(x.X)
		return !holds, err
	case *syntax.BinaryTest:
		if x.Op != syntax.AndTest && x.Op != syntax.OrTest {
			return c.twoSided(x)
		}
		if holds, err := c.Extended(x.X); err != nil || holds == (x.Op == syntax.OrTest) {
			return holds, err
		}
		return c.Extended(x.Y)
	}
	return false, ErrTest
}

func (c Conditions) operand(x syntax.TestExpr) (string, error) {
	if w, isWord := x.(*syntax.Word); isWord {
		return c.Words.Literal(w)
	}
	return "", ErrTest
}

func (c Conditions) oneSided(at syntax.Node, operator string, operand syntax.TestExpr) (bool, error) {
	value, err := c.operand(operand)
	if err != nil {
		return false, err
	}
	return c.unary(at, operator, value)
}

func (c Conditions) twoSided(x *syntax.BinaryTest) (bool, error) {
	right, isWord := x.Y.(*syntax.Word)
	if !isWord {
		return false, ErrTest
	}
	a, err := c.operand(x.X)
	if err != nil {
		return false, err
	}
	switch x.Op {
	case syntax.TsMatch, syntax.TsMatchShort, syntax.TsNoMatch:
		holds, err := c.matches(a, right)
		return holds != (x.Op == syntax.TsNoMatch), err
	case syntax.TsReMatch:
		return c.finds(a, right)
	}
	b, err := c.Words.Literal(right)
	if err != nil {
		return false, err
	}
	return c.binary(x, a, x.Op.String(), b)
}

func (c Conditions) matches(value string, w *syntax.Word) (bool, error) {
	pattern, err := c.Words.Pattern(w)
	if err != nil || pattern == "*" {
		return err == nil, err
	}
	if holds, guessed := c.State.Guess(Comparison{w, MatchesPattern, []string{value, pattern}}); guessed {
		return holds, nil
	}
	return c.Work.Matches(pattern, value), nil
}

// finds evaluates =~. Quoted parts of the expression stand for themselves.
func (c Conditions) finds(value string, w *syntax.Word) (bool, error) {
	var text strings.Builder
	for _, part := range w.Parts {
		if literal, is := part.(*syntax.Lit); is {
			text.WriteString(literal.Value)
			continue
		}
		piece, err := c.Words.Literal(&syntax.Word{Parts: []syntax.WordPart{part}})
		if err != nil {
			return false, err
		}
		switch part.(type) {
		case *syntax.SglQuoted, *syntax.DblQuoted:
			piece = regexp.QuoteMeta(piece)
		}
		text.WriteString(piece)
	}
	if holds, guessed := c.State.Guess(Comparison{w, MatchesExpression, []string{value, text.String()}}); guessed {
		return holds, nil
	}
	expression, err := c.Work.Compile(text.String(), len(value))
	if err != nil {
		return false, err
	}
	expression.Longest()
	groups := expression.FindStringSubmatch(value)
	c.State.Captured(groups)
	return groups != nil, nil
}

// Case returns the statements of a case that run.
func (c Conditions) Case(clause *syntax.CaseClause) (body []*syntax.Stmt, err error) {
	value, err := c.Words.Literal(clause.Word)
	fallsThrough := false
	for _, item := range clause.Items {
		chosen := fallsThrough
		for i := 0; i < len(item.Patterns) && !chosen && err == nil; i++ {
			chosen, err = c.matches(value, item.Patterns[i])
		}
		if !chosen {
			continue
		}
		body, fallsThrough = append(body, item.Stmts...), item.Op == syntax.Fallthrough
		if item.Op == syntax.Break {
			break
		}
	}
	return body, err
}
