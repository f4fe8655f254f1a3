package texttools

import (
	"cmp"
	"path"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/expand"

	"statefulsim/scenarios/software/shell"
)

// This file has the tools that read only their arguments.

func echo(c *Call) (Result, error) {
	args, options := c.Args, ""
	for len(args) > 0 && len(args[0]) > 1 && strings.TrimRight(args[0], "neE") == "-" {
		options, args = options+args[0], args[1:]
	}
	text := strings.Join(args, " ")
	if strings.LastIndex(options, "e") > strings.LastIndex(options, "E") {
		text, _, _ = expand.Format(&expand.Config{}, strings.ReplaceAll(text, "%", "%%"), []string{})
	}
	if strings.Contains(options, "n") {
		return Result{Output: text}, nil
	}
	return printed(text), nil
}

func printf(c *Call) (Result, error) {
	args, variable := c.Args, ""
	if len(args) > 2 && args[0] == "-v" {
		variable, args = args[1], args[2:]
	}
	if len(args) > 0 && args[0] == "--" {
		args = args[1:]
	}
	if len(args) == 0 {
		return Result{Status: 2}, nil
	}
	text, err := c.Work.Format(args[0], args[1:])
	if err != nil { // bash has more directives, such as %q
		return Result{}, ErrUnsupported
	}
	return Result{Output: text, Variable: variable}, nil
}

func basename(c *Call) (Result, error) {
	given, words, ok := c.options("", "s")
	switch {
	case !ok:
		return Result{}, ErrUnsupported
	case len(words) == 0:
		return Result{Status: 1}, nil
	}
	base, suffix := path.Base(words[0]), append(words, given["s"])[1]
	return printed(cmp.Or(strings.TrimSuffix(base, suffix), base)), nil
}

func dirname(c *Call) (Result, error) {
	if len(c.Args) == 0 {
		return Result{Status: 1}, nil
	}
	return printed(path.Dir(cmp.Or(strings.TrimRight(c.Args[len(c.Args)-1], "/"), "/"))), nil
}

// seq takes [FIRST [STEP]] LAST.
func seq(c *Call) (Result, error) {
	var numbers []int
	for _, word := range c.Args {
		n, err := strconv.Atoi(word)
		if err != nil {
			return Result{}, ErrUnsupported
		}
		numbers = append(numbers, n)
	}
	first, step := 1, 1
	switch len(numbers) {
	case 1:
	case 2:
		first = numbers[0]
	case 3:
		first, step = numbers[0], numbers[1]
	default:
		return Result{Status: 1}, nil
	}
	last := numbers[len(numbers)-1]
	var out strings.Builder
	for n := first; step > 0 && n <= last || step < 0 && n >= last; n += step {
		out.WriteString(strconv.Itoa(n) + "\n")
		if !c.Work.Holds(out.Len() <= shell.MostText, shell.TooMuchText) || !c.Work.Spend(2*shell.Element) {
			break
		}
	}
	return Result{Output: out.String()}, nil
}

// expr calculates with whole numbers, without parentheses.
func expr(c *Call) (Result, error) {
	if len(c.Args)%2 == 0 {
		return Result{}, ErrUnsupported
	}
	sum, term := 0, 0
	for args := append([]string{"+"}, c.Args...); len(args) > 0; args = args[2:] {
		n, err := strconv.Atoi(args[1])
		switch operator := args[0]; {
		case err != nil:
			return Result{}, ErrUnsupported
		case operator == "+":
			sum, term = sum+term, n
		case operator == "-":
			sum, term = sum+term, -n
		case operator == "*":
			term *= n
		case operator == "/" && n != 0:
			term /= n
		case operator == "%" && n != 0:
			term %= n
		default:
			return Result{}, ErrUnsupported
		}
	}
	return Result{Output: strconv.Itoa(sum+term) + "\n", Status: shell.Status(sum+term != 0, nil)}, nil
}
