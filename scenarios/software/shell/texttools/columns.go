package texttools

import (
	"cmp"
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/shell"
)

// This file has the tools that work on the fields and characters of a line.

// cut takes -d: -f2, -f1,3, -f2- or -c1-8.
func cut(c *Call) (Result, error) {
	given, files, ok := c.options("", "dfcb", "--delimiter=d", "--fields=f", "--characters=c")
	if !ok {
		return Result{}, ErrUnsupported
	}
	spans, separator := strings.Split(given["f"]+given["c"]+given["b"], ","), ""
	if given.Has("f") {
		separator = cmp.Or(given["d"], "\t")
	}
	return c.eachLine(files, func(line string) string {
		if !strings.Contains(line, separator) {
			return line
		}
		var kept []string
		for i, part := range strings.Split(line, separator) {
			if slices.ContainsFunc(spans, func(span string) bool { return inSpan(i+1, span) }) {
				kept = append(kept, part)
			}
		}
		return strings.Join(kept, separator)
	})
}

func inSpan(n int, span string) bool {
	from, to, isRange := strings.Cut(span, "-")
	if !isRange {
		to = from
	}
	return n >= atoi(from) && (to == "" || n <= atoi(to))
}

func fields(line, separator string) []string {
	if separator == "" || separator == " " {
		return strings.Fields(line)
	}
	return strings.Split(line, separator)
}

var printsFields = lazy.Regexp(`^\s*(?:NR *== *(\d+) *)?\{\s*print *(\$(?:\d+|NF)(?: *, *\$(?:\d+|NF))*)? *;?\s*\}\s*$`)

// awk runs a program that only prints fields, of all lines or of one: -F- 'NR==1 {print $NF}'.
func awk(c *Call) (Result, error) {
	given, words, ok := c.options("", "F")
	program := printsFields.FindStringSubmatch(append(words, "")[0])
	splitsByExpression := len(given["F"]) > 1 && strings.ContainsAny(given["F"], `[\|+*.`)
	if !ok || program == nil || splitsByExpression {
		return Result{}, ErrUnsupported
	}
	text, err := c.text(words[1:])
	row, columns := program[1], strings.Split(program[2], ",")
	var out []string
	for i, line := range lines(text) {
		if row != "" && atoi(row) != i+1 || !c.Work.SpendEach(len(line), len(columns)) {
			continue
		}
		all, chosen := append([]string{line}, fields(line, given["F"])...), make([]string, len(columns))
		for j, column := range columns {
			if name := strings.Trim(column, " $"); name == "NF" {
				chosen[j] = all[len(all)-1]
			} else if atoi(name) < len(all) {
				chosen[j] = all[atoi(name)]
			}
		}
		out = append(out, strings.Join(chosen, " "))
	}
	return printed(out...), err
}

func rev(c *Call) (Result, error) {
	return c.eachLine(c.Args, func(line string) string {
		letters := []rune(line)
		slices.Reverse(letters)
		return string(letters)
	})
}

func tr(c *Call) (Result, error) {
	given, sets, ok := c.options("cds", "", "--delete=d")
	complement, deletes, squeezes := given.Has("c"), given.Has("d"), given.Has("s")
	if !ok || len(sets) == 0 || complement && !deletes {
		return Result{}, ErrUnsupported
	}
	from, to := classes.Replace(sets[0]), classes.Replace(append(sets, "")[1])
	if otherClass.MatchString(from + to) {
		return Result{}, ErrUnsupported
	}
	sources, targets := c.characters(from), c.characters(to)
	text, err := c.Read(nil)
	if !c.Work.SpendEach(len(text), 1+(len(sources)+len(targets))/8) {
		return Result{}, c.Work.Excess
	}
	last := rune(-1)
	return Result{Output: strings.Map(func(r rune) rune {
		at := slices.Index(sources, r)
		switch {
		case deletes && (at >= 0) != complement:
			return -1
		case at >= 0 && len(targets) > 0:
			r = targets[min(at, len(targets)-1)]
		}
		if squeezes && r == last && (at >= 0 || slices.Contains(targets, r)) {
			return -1
		}
		last = r
		return r
	}, text)}, err
}

var (
	classes = strings.NewReplacer("[:upper:]", "A-Z", "[:lower:]", "a-z", "[:digit:]", "0-9", "[:alnum:]", "A-Za-z0-9",
		"[:alpha:]", "A-Za-z", "[:space:]", " \t\n\r", "[:blank:]", " \t", `\n`, "\n", `\t`, "\t", `\r`, "\r", `\\`, `\`)
	otherClass = lazy.Regexp(`\[:\w+:\]|\\\w`)
)

// characters spells out the ranges in a set of tr.
func (c *Call) characters(set string) (all []rune) {
	runes := []rune(set)
	for i := 0; i < len(runes); i++ {
		first := runes[i]
		if i+2 < len(runes) && runes[i+1] == '-' {
			i += 2
		}
		for r := first; r <= runes[i] && c.Work.Spend(shell.Element); r++ {
			all = append(all, r)
		}
	}
	return all
}
