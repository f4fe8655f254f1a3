package shell

// Test evaluates the command test or [. POSIX defines what up to four arguments mean, even if one looks like an
// operator.
func (c Conditions) Test(name string, args []string) (bool, error) {
	if name == "[" {
		if len(args) == 0 || args[len(args)-1] != "]" {
			return false, ErrTest
		}
		args = args[:len(args)-1]
	}
	switch {
	case len(args) == 0:
		return false, nil
	case len(args) == 1:
		return c.unary(nil, "-n", args[0])
	case len(args) == 3 && isBinary(args[1]):
		return c.binary(nil, args[0], args[1], args[2])
	case args[0] == "!" && len(args) <= 4:
		holds, err := c.Test("test", args[1:])
		return !holds, err
	case len(args) == 2:
		return c.unary(nil, args[0], args[1])
	}
	t := &tester{c, args}
	holds, err := t.or()
	if err == nil && len(t.left) > 0 {
		err = ErrTest
	}
	return holds, err
}

// tester evaluates the arguments of test from left to right.
type tester struct {
	Conditions
	left []string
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
		return false, ErrTest
	case len(args) > 2 && isBinary(args[1]):
		t.left = args[3:]
		return t.binary(nil, args[0], args[1], args[2])
	case t.take("!"):
		is, err = t.one()
		return !is, err
	case t.take("("):
		if is, err = t.or(); !t.take(")") {
			err = ErrTest
		}
		return is, err
	case len(args) > 1 && len(args[0]) == 2 && args[0][0] == '-':
		t.left = args[2:]
		return t.unary(nil, args[0], args[1])
	default:
		t.left = args[1:]
		return t.unary(nil, "-n", args[0])
	}
}
