package settings

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"
)

// test decides the command test. whole tells its conditions from those of other commands.
func (s *session) test(whole string, args []string) bool {
	for _, join := range []string{"-o", "-a"} {
		if at := slices.Index(args, join); at > 0 && len(args) > 3 {
			if left := s.test(whole, args[:at]); left == (join == "-o") {
				return left
			}
			return s.test(whole, args[at+1:])
		}
	}
	holds, known := false, true
	switch {
	case len(args) > 1 && args[0] == "!":
		return !s.test(whole, args[1:])
	case len(args) == 1:
		holds, known = s.unary("-n", args[0])
	case len(args) == 2:
		holds, known = s.unary(args[0], args[1])
	case len(args) == 3:
		holds, known = compare(args[0], args[1], args[2])
	}
	if !known {
		return s.choices.decide(cmp.Or(fileTest(args), whole))
	}
	return holds
}

const exists = "exists "

// fileTest names the condition that a file exists, so that each test of it has the same outcome in one way. It is "" for other tests.
func fileTest(args []string) string {
	if len(args) == 2 && Known(args[1]) {
		return exists + args[1]
	}
	return ""
}

// condition decides what stands in [[ ]].
func (s *session) condition(x syntax.TestExpr) bool {
	word := func(x syntax.TestExpr) *syntax.Word { w, _ := x.(*syntax.Word); return w }
	holds, known := false, true
	switch x := x.(type) {
	case *syntax.Word:
		holds, known = s.unary("-n", s.literal(x))
	case *syntax.ParenTest:
		return s.condition(x.X)
	case *syntax.UnaryTest:
		if x.Op == syntax.TsNot {
			return !s.condition(x.X)
		}
		s.optional = x.Op == syntax.TsEmpStr || x.Op == syntax.TsNempStr
		args := []string{x.Op.String(), s.literal(word(x.X))}
		s.optional = false
		if holds, known = s.unary(args[0], args[1]); !known {
			return s.choices.decide(cmp.Or(fileTest(args), site(x)))
		}
	case *syntax.BinaryTest:
		switch x.Op {
		case syntax.AndTest:
			return s.condition(x.X) && s.condition(x.Y)
		case syntax.OrTest:
			return s.condition(x.X) || s.condition(x.Y)
		case syntax.TsMatch, syntax.TsMatchShort, syntax.TsNoMatch:
			return s.matches(s.literal(word(x.X)), word(x.Y)) != (x.Op == syntax.TsNoMatch)
		case syntax.TsReMatch:
			holds, known = s.captures(s.literal(word(x.X)), s.literal(word(x.Y)))
		default:
			holds, known = compare(s.literal(word(x.X)), x.Op.String(), s.literal(word(x.Y)))
		}
	}
	if !known {
		return s.decide(x)
	}
	return holds
}

func (s *session) unary(operator, operand string) (holds, known bool) {
	switch operator {
	case "-n", "-z":
		return (operand == "") == (operator == "-z"), operand != Hidden
	case "-v":
		return s.vars[operand].Set, true
	}
	if len(operator) != 2 && Known(operator) { // the first operand of a comparison was empty, which is an error
		return false, true
	}
	name := s.absolute(operand)
	file, unread := s.files.Open(name)
	switch {
	case file != nil:
		return operator != "-d" && (operator != "-s" || file.Text != ""), true
	case s.files.isDir(name):
		return operator != "-f", true
	}
	return false, unread == ""
}

func compare(left, operator, right string) (holds, known bool) {
	if !Known(left + right) {
		return false, false
	}
	a, _ := strconv.Atoi(strings.TrimSpace(left))
	b, _ := strconv.Atoi(strings.TrimSpace(right))
	holds, known = map[string]bool{
		"=": left == right, "==": left == right, "!=": left != right, "<": left < right, ">": left > right,
		"-eq": a == b, "-ne": a != b, "-lt": a < b, "-le": a <= b, "-gt": a > b, "-ge": a >= b,
	}[operator]
	return holds, known
}

// matches decides whether a value fits a pattern of the shell.
func (s *session) matches(value string, w *syntax.Word) bool {
	if w == nil {
		return false
	}
	pattern, err := s.work.Pattern(s.config(w), w)
	if pattern == "*" {
		return true
	}
	if err == nil && Known(value+pattern) {
		if expression, err := s.work.Expression(pattern, len(value)); err == nil {
			is, _ := regexp.MatchString(expression, value)
			return is
		}
	}
	s.note("[[", value, pattern)
	return s.decide(w)
}

// captures decides =~, and sets BASH_REMATCH.
func (s *session) captures(value, expression string) (holds, known bool) {
	pattern := s.compile(expression, len(value))
	if pattern == nil || !Known(value) {
		s.note("[[", value, expression)
		s.vars["BASH_REMATCH"] = list(slices.Repeat([]string{Hidden}, 9))
		return false, false
	}
	found := pattern.FindStringSubmatch(value)
	s.vars["BASH_REMATCH"] = expand.Variable{Set: found != nil, Kind: expand.Indexed, List: found}
	return found != nil, true
}

// compile returns a regular expression for a text of some length, or nil.
func (s *session) compile(expression string, length int) *regexp.Regexp {
	if !s.work.Matching(expression, length) {
		return nil
	}
	pattern, _ := regexp.Compile(expression)
	return pattern
}

// asWritten names the condition of a test. Hidden values all look alike, so a test of one is named by its text in the script.
func (s *session) asWritten(args []string) string {
	whole := strings.Join(args, " ")
	if Known(whole) || s.calling == nil {
		return whole
	}
	var written strings.Builder
	_ = syntax.NewPrinter().Print(&written, s.calling) // a Builder does not fail
	return written.String()
}
