package script

import (
	"errors"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/scenarios/redact/secret"
	"statefulsim/scenarios/software/shell"
)

// test is [ and test.
func test(c *call) {
	t := &tester{session: c.session}
	status := shell.Status(shell.Conditions{State: t}.Test(c.name, c.args))
	c.session.guess = t.depends(c.open)
	c.done(stream{}, status)
}

// condition runs [[ ]].
func (s *session) condition(c *syntax.TestClause, then func()) {
	holds := false
	var t *tester
	s.expanded(c, func(e *expansion) (err error) {
		t = &tester{session: s, set: e.set}
		holds, err = shell.Conditions{Work: e.work, Words: e, State: t}.Extended(c.X)
		return err
	}, func(e *expansion, err error) {
		s.status, s.guess = shell.Status(holds, err), t.depends(e.open)
		if errors.As(err, &expand.UnsetParameterError{}) {
			e.refuse(err)
		}
		then()
	})
}

// tester is the shell.State of a session. It notes what the answer rests on.
type tester struct {
	*session
	set    map[string]expand.Variable // the variables that the condition sets
	values bool                       // the answer depends on words
	masked bool                       // … on the text of a secret
	files  bool                       // … on a file that is missing here
	image  bool                       // … and that the image may have
}

// depends reports whether the answer is a guess. open means that a word is unknown. The name of a file that is there
// does not matter.
func (t *tester) depends(open bool) bool { return t.image || t.masked || open && (t.values || t.files) }

// Guess decides nothing: a script runs with the values that it has.
func (t *tester) Guess(c shell.Comparison) (holds, guessed bool) {
	t.values, t.masked = true, t.masked || secret.Obscures(c)
	return false, false
}

func (t *tester) Captured(groups []string) { t.set["BASH_REMATCH"] = shell.List(groups) }

// Inspect looks at the container's files. What a script has not written may be in the image, or belong to the database.
func (t *tester) Inspect(_ syntax.Node, operator string, operands ...string) (bool, error) {
	word := operands[0]
	switch operator {
	case "-nt":
		return t.p.modified(word).After(t.p.modified(operands[1])), nil
	case "-ot":
		return t.p.modified(word).Before(t.p.modified(operands[1])), nil
	case "-ef":
		t.values = true
		return t.p.absolute(word) == t.p.absolute(operands[1]), nil
	case "-v":
		v, _ := t.get(word)
		return v.IsSet(), nil
	case "-o":
		o := t.Option(word)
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
	default:
		is, t.image = false, true
	}
	t.files = t.files || !is
	t.image = t.image || !is && !t.p.knows(word)
	t.masked = t.masked || !is && secret.HasStandIn(word)
	return is, nil
}
