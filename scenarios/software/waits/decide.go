package waits

import (
	"regexp"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"statefulsim/scenarios/software/shell"
)

// decided returns the answer of a condition if it is known before the container runs, such as whether this is the first pod of a set.
func (r *reader) decided(st *syntax.Stmt) (is, known bool) {
	switch c := st.Cmd.(type) {
	case *syntax.CallExpr:
		words, all := r.work.Known(c.Args, r.value, r.output)
		switch {
		case !all || len(words) == 0:
			return false, false
		case words[0] == "true", words[0] == ":", words[0] == "false":
			is, known = words[0] != "false", true
		case words[0] == "[" && words[len(words)-1] == "]":
			is, known = holds(words[1 : len(words)-1])
		case words[0] == "test":
			is, known = holds(words[1:])
		}
	case *syntax.TestClause:
		is, known = r.test(c.X)
	case *syntax.BinaryCmd:
		if c.Op != syntax.AndStmt && c.Op != syntax.OrStmt {
			return false, false
		}
		if is, known = r.decided(c.X); known && is == (c.Op == syntax.AndStmt) {
			is, known = r.decided(c.Y)
		}
	}
	return is != st.Negated, known
}

// holds evaluates the arguments of test, if they are one comparison.
func holds(words []string) (is, known bool) {
	switch {
	case len(words) > 1 && words[0] == "!":
		is, known = holds(words[1:])
		return !is, known
	case len(words) == 2 && (words[0] == "-n" || words[0] == "-z"):
		return (words[1] == "") == (words[0] == "-z"), true
	case len(words) != 3:
		return false, false
	}
	a, b := words[0], words[2]
	switch words[1] {
	case "=", "==":
		return a == b, true
	case "!=":
		return a != b, true
	}
	x, err := strconv.Atoi(strings.TrimSpace(a))
	y, err2 := strconv.Atoi(strings.TrimSpace(b))
	is, known = map[string]bool{"-eq": x == y, "-ne": x != y, "-gt": x > y, "-ge": x >= y, "-lt": x < y, "-le": x <= y}[words[1]]
	return is, known && err == nil && err2 == nil
}

// test evaluates a part of [[ ]].
func (r *reader) test(x syntax.TestExpr) (is, known bool) {
	switch x := x.(type) {
	case *syntax.ParenTest:
		return r.test(x.X)
	case *syntax.UnaryTest:
		if x.Op == syntax.TsNot {
			is, known = r.test(x.X)
			return !is, known
		}
		words, all := r.work.Known([]*syntax.Word{x.X.(*syntax.Word)}, r.value, r.output)
		is, known = holds(append([]string{x.Op.String()}, words...))
		return is, known && all
	case *syntax.BinaryTest:
		if x.Op == syntax.AndTest || x.Op == syntax.OrTest {
			if is, known = r.test(x.X); known && is == (x.Op == syntax.AndTest) {
				return r.test(x.Y)
			}
			return is, known
		}
		left, all := r.work.Known([]*syntax.Word{x.X.(*syntax.Word)}, r.value, r.output)
		right, all2 := r.work.Known([]*syntax.Word{x.Y.(*syntax.Word)}, r.value, r.output)
		if !all || !all2 || len(left) != 1 || len(right) != 1 {
			return false, false
		}
		switch x.Op {
		case syntax.TsMatch, syntax.TsMatchShort, syntax.TsNoMatch:
			is, known = r.matches(right[0], left[0])
			return is != (x.Op == syntax.TsNoMatch), known
		case syntax.TsReMatch:
		default:
			return holds([]string{left[0], x.Op.String(), right[0]})
		}
		if !r.work.Matching(right[0], len(left[0])) {
			return false, false
		}
		expression, err := regexp.Compile(right[0])
		if err != nil {
			return false, false
		}
		found := expression.FindStringSubmatch(left[0])
		r.set["BASH_REMATCH"] = strings.Join(found, shell.Separator)
		return found != nil, true
	}
	return false, false
}
