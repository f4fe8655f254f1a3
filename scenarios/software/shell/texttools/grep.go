package texttools

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"statefulsim/scenarios/software/shell"
)

func grep(c *Call) (Result, error) {
	given, files, ok := c.options("EFPiwxvoqcsah", "em", "--extended-regexp=E", "--fixed-strings=F", "--ignore-case=i",
		"--invert-match=v", "--only-matching=o", "--quiet=q", "--silent=q", "--count=c")
	if !given.Has("e") && len(files) > 0 {
		given["e"], files = files[0], files[1:]
	}
	if !ok || !given.Has("e") {
		return Result{}, ErrUnsupported
	}
	text, err := c.Read(files)
	if err != nil {
		return Result{}, err
	}
	pattern, err := c.Work.Compile(grepExpression(c.Name, given), len(text))
	if err != nil || !c.Work.SpendEach(strings.Count(text, "\n"), shell.Element) {
		return Result{}, ErrUnsupported
	}
	var found []string
	all, matches, hangsUp := lines(text), 0, false
	for i, line := range all {
		if pattern.MatchString(line) == given.Has("v") {
			continue
		}
		matches++
		if !given.Has("o") {
			found = append(found, line)
		} else if c.Work.SpendEach(len(line), shell.Element) {
			parts := pattern.FindAllString(line, -1)
			found = append(found, slices.DeleteFunc(parts, func(part string) bool { return part == "" })...)
		}
		if given.Has("q") || matches == atoi(given["m"]) {
			hangsUp = len(files) == 0 && i+1 < len(all)
			break
		}
	}
	switch {
	case given.Has("q"):
		found = nil
	case given.Has("c"):
		found = []string{strconv.Itoa(matches)}
	}
	return Result{Output: printed(found...).Output, Status: shell.Status(matches > 0, nil), HangsUp: hangsUp}, nil
}

func grepExpression(name string, given shell.Flags) string {
	patterns := strings.Split(given["e"], "\n")
	for i, pattern := range patterns {
		switch {
		case given.Has("F") || name == "fgrep":
			patterns[i] = regexp.QuoteMeta(pattern)
		case !given.Has("E", "P") && name != "egrep":
			patterns[i] = extended(pattern)
		}
	}
	expression := "(?:" + strings.Join(patterns, "|") + ")"
	if given.Has("w") {
		expression = `\b` + expression + `\b`
	}
	if given.Has("x") {
		expression = "^" + expression + "$"
	}
	if given.Has("i") {
		expression = "(?i)" + expression
	}
	return expression
}

// extended turns a basic regular expression of POSIX into an extended one. In a basic one, braces, parentheses, +, ?
// and | are operators only behind a backslash, and $ only at the end.
func extended(basic string) string {
	const operators = "(){}+?|"
	var b strings.Builder
	inClass := false
	for i := 0; i < len(basic); i++ {
		letter, rest := basic[i], basic[i+1:]
		atEnd := rest == "" || strings.HasPrefix(rest, `\)`) || strings.HasPrefix(rest, `\|`)
		switch {
		case inClass || letter == '[':
			inClass = letter != ']'
		case letter == '\\' && rest != "":
			i++
			letter = basic[i]
			if letter == '<' || letter == '>' {
				letter = 'b'
			}
			if strings.IndexByte(operators, letter) < 0 {
				b.WriteByte('\\')
			}
		case strings.IndexByte(operators, letter) >= 0, letter == '*' && i == 0, letter == '$' && !atEnd:
			b.WriteByte('\\')
		}
		b.WriteByte(letter)
	}
	return b.String()
}
