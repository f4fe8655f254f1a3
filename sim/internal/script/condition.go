package script

import (
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/scenarios/software/shell"
)

// test is [ and test.
func test(c *call) {
	args := c.args
	if c.name == "[" {
		if len(args) == 0 || args[len(args)-1] != "]" {
			c.done(stream{}, 2)
			return
		}
		args = args[:len(args)-1]
	}
	t := &tester{session: c.session, left: args}
	is, err := t.whole()
	status := boolean(!is)
	if err != nil {
		status = 2
	}
	c.session.guess = t.depends(c.open)
	c.done(stream{}, status)
}

// tester evaluates the arguments of test from left to right.
type tester struct {
	*session
	left   []string
	values bool // the answer depends on words
	files  bool // … on a file that is missing here
	image  bool // … and that the image may have
}

// depends reports whether the answer is a guess. open means that a word is unknown. The name of a file that is there does not matter.
func (t *tester) depends(open bool) bool { return t.image || open && (t.values || t.files) }

var errTest = errors.New("the arguments are not a test")

// whole evaluates all arguments. POSIX defines what up to four of them mean, even if one looks like an operator.
func (t *tester) whole() (bool, error) {
	switch args := t.left; {
	case len(args) == 0:
		return false, nil
	case len(args) == 1:
		t.values = true
		return args[0] != "", nil
	case len(args) == 3 && isBinary(args[1]):
		return t.compare(args[0], args[1], args[2])
	case args[0] == "!" && len(args) <= 4:
		t.left = args[1:]
		is, err := t.whole()
		return !is, err
	case len(args) == 2:
		return t.unary(args[0], args[1])
	}
	is, err := t.or()
	if err == nil && len(t.left) > 0 {
		err = errTest
	}
	return is, err
}

func (t *tester) take(word string) bool {
	if len(t.left) > 0 && t.left[0] == word {
		t.left = t.left[1:]
		return true
	}
	return false
}

func (t *tester) or() (bool, error) {
	is, err := t.and()
	for err == nil && t.take("-o") {
		var more bool
		more, err = t.and()
		is = is || more
	}
	return is, err
}

func (t *tester) and() (bool, error) {
	is, err := t.one()
	for err == nil && t.take("-a") {
		var more bool
		more, err = t.one()
		is = is && more
	}
	return is, err
}

func (t *tester) one() (is bool, err error) {
	switch args := t.left; {
	case len(args) == 0:
		return false, errTest
	case len(args) > 2 && isBinary(args[1]):
		t.left = args[3:]
		return t.compare(args[0], args[1], args[2])
	case t.take("!"):
		is, err = t.one()
		return !is, err
	case t.take("("):
		if is, err = t.or(); !t.take(")") {
			err = errTest
		}
		return is, err
	case len(args) > 1 && len(args[0]) == 2 && args[0][0] == '-':
		t.left = args[2:]
		return t.unary(args[0], args[1])
	default:
		t.left, t.values = args[1:], true
		return args[0] != "", nil
	}
}

func isBinary(operator string) bool {
	return slices.Contains([]string{"=", "==", "!=", "<", ">", "-eq", "-ne", "-gt", "-ge", "-lt", "-le", "-nt", "-ot", "-ef"}, operator)
}

// compare evaluates an operator between two words.
func (t *tester) compare(a, operator, b string) (bool, error) {
	t.values = t.values || operator != "-nt" && operator != "-ot"
	switch operator {
	case "=", "==":
		return a == b, nil
	case "!=":
		return a != b, nil
	case "<":
		return a < b, nil
	case ">":
		return a > b, nil
	case "-nt", "-ot":
		return t.p.modified(a).Compare(t.p.modified(b)) == map[string]int{"-nt": 1, "-ot": -1}[operator], nil
	case "-ef":
		return t.p.absolute(a) == t.p.absolute(b), nil
	}
	x, err := strconv.ParseInt(strings.TrimSpace(a), 10, 64)
	y, err2 := strconv.ParseInt(strings.TrimSpace(b), 10, 64)
	return ordered(int(x), operator, int(y)), errors.Join(err, err2)
}

func ordered(x int, operator string, y int) bool {
	return map[string]bool{"-eq": x == y, "-ne": x != y, "-gt": x > y, "-ge": x >= y, "-lt": x < y, "-le": x <= y}[operator]
}

// unary evaluates an operator before a word. What a script has not written may be in the image, or belong to the database.
func (t *tester) unary(operator, word string) (bool, error) {
	switch operator {
	case "-z", "-n":
		t.values = true
		return (word == "") == (operator == "-z"), nil
	case "-v":
		v, _ := t.get(word)
		return v.IsSet(), nil
	case "-t":
		return false, nil
	case "-o":
		o := t.option(word)
		return o != nil && *o, nil
	}
	content, err := t.p.content(word)
	directory := t.p.isDirectory(word)
	is := err == nil || directory
	switch operator {
	case "-s":
		is = directory || len(content.data) > 0
	case "-d":
		is = directory
	case "-f":
		is = err == nil
	case "-e", "-r", "-w", "-x", "-a":
	case "-L", "-h", "-p", "-S", "-b", "-c", "-g", "-u", "-k", "-O", "-G", "-N":
		is = false
		t.image = true
	default:
		return false, errTest
	}
	t.files = t.files || !is
	t.image = t.image || !is && !t.p.knows(word)
	return is, nil
}

// condition runs [[ ]].
func (s *session) condition(c *syntax.TestClause, then func()) {
	is := false
	var t *tester
	s.expanded(c, func(e *expansion) (err error) {
		t = &tester{session: s}
		is, err = e.holds(t, c.X)
		return err
	}, func(e *expansion, err error) {
		s.status, s.guess = boolean(!is), t.depends(e.open)
		if unset := (expand.UnsetParameterError{}); errors.As(err, &unset) {
			e.refuse(err)
		} else if err != nil {
			s.status = 2
		}
		then()
	})
}

// holds evaluates a part of [[ ]].
func (e *expansion) holds(t *tester, x syntax.TestExpr) (bool, error) {
	switch x := x.(type) {
	case *syntax.ParenTest:
		return e.holds(t, x.X)
	case *syntax.Word:
		t.values = true
		value, err := e.work.Literal(e.config, x)
		return value != "", err
	case *syntax.UnaryTest:
		if x.Op == syntax.TsNot {
			is, err := e.holds(t, x.X)
			return !is, err
		}
		value, err := e.work.Literal(e.config, x.X.(*syntax.Word))
		if err != nil {
			return false, err
		}
		return t.unary(x.Op.String(), value)
	case *syntax.BinaryTest:
		return e.compares(t, x)
	}
	return false, errTest
}

// compares evaluates an operator with two sides in [[ ]].
func (e *expansion) compares(t *tester, x *syntax.BinaryTest) (bool, error) {
	if x.Op == syntax.AndTest || x.Op == syntax.OrTest {
		is, err := e.holds(t, x.X)
		if err != nil || is == (x.Op == syntax.OrTest) {
			return is, err
		}
		return e.holds(t, x.Y)
	}
	left, right := x.X.(*syntax.Word), x.Y.(*syntax.Word)
	a, err := e.work.Literal(e.config, left)
	if err != nil {
		return false, err
	}
	t.values = t.values || x.Op != syntax.TsNewer && x.Op != syntax.TsOlder
	switch x.Op {
	case syntax.TsMatch, syntax.TsMatchShort, syntax.TsNoMatch:
		pattern, err := e.work.Pattern(e.config, right)
		return e.p.matches(pattern, a) == (x.Op != syntax.TsNoMatch), err
	case syntax.TsReMatch:
		return e.finds(a, right)
	case syntax.TsEql, syntax.TsNeq, syntax.TsLeq, syntax.TsGeq, syntax.TsLss, syntax.TsGtr:
		m, err := e.number(left)
		n, err2 := e.number(right)
		return ordered(m, x.Op.String(), n), errors.Join(err, err2)
	}
	b, err := e.work.Literal(e.config, right)
	if err != nil {
		return false, err
	}
	return t.compare(a, x.Op.String(), b)
}

// number evaluates a word as an expression, as [[ n -eq 1 ]] does.
func (e *expansion) number(w *syntax.Word) (int, error) {
	value, err := e.work.Literal(e.config, w)
	if err != nil || strings.TrimSpace(value) == "" {
		return 0, err
	}
	if n, err := strconv.ParseInt(strings.TrimSpace(value), 0, 64); err == nil {
		return int(n), nil
	}
	if !e.work.SpendEach(len(value), parsing) {
		return 0, e.work.Excess
	}
	x, err := shell.ParseArithm(value)
	e.work.Holds(!errors.Is(err, shell.TooNested), shell.TooNested)
	if err != nil {
		return 0, err
	}
	return e.work.Arithm(e.config, x)
}

// finds evaluates [[ a =~ expression ]], and sets BASH_REMATCH. Quoted parts of the expression stand for themselves.
func (e *expansion) finds(value string, w *syntax.Word) (bool, error) {
	var b strings.Builder
	for _, part := range w.Parts {
		if l, is := part.(*syntax.Lit); is {
			b.WriteString(l.Value)
			continue
		}
		text, err := e.work.Literal(e.config, &syntax.Word{Parts: []syntax.WordPart{part}})
		if err != nil {
			return false, err
		}
		switch part.(type) {
		case *syntax.SglQuoted, *syntax.DblQuoted:
			text = regexp.QuoteMeta(text)
		}
		b.WriteString(text)
	}
	if !e.work.Matching(b.String(), len(value)) {
		return false, e.work.Excess
	}
	r, err := regexp.CompilePOSIX(b.String())
	if err != nil {
		if r, err = regexp.Compile(b.String()); err != nil {
			return false, err
		}
		r.Longest()
	}
	found := r.FindStringSubmatch(value)
	e.set["BASH_REMATCH"] = list(found)
	return found != nil, nil
}
