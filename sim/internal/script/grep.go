package script

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// grep keeps the lines that match a pattern. It fails if there are none.
func grep(c *call) {
	given, files := flags(c.args, "emABCf")
	has := func(names ...string) bool {
		return slices.ContainsFunc(names, func(name string) bool { _, is := given[name]; return is })
	}
	pattern, is := given["e"]
	if !is && len(files) > 0 {
		pattern, files = files[0], files[1:]
	}
	r, err := expressionOf(pattern, has("F", "--fixed-strings") || c.name == "fgrep", has("E", "P", "--extended-regexp") || c.name == "egrep", has("i", "--ignore-case"), has("w"), has("x"))
	if err != nil || has("f", "r", "R") {
		c.unheard()
		return
	}
	text, is := c.textOf(files)
	if !is || !c.p.affords(c.p.account().Matching(r.String(), len(text))) {
		return
	}
	copied := (stream{data: bare([]byte(text))}).documents()
	if len(copied) > 0 {
		text = sqlOf(copied)
	}
	var found strings.Builder
	n, read := 0, 0
	for line := range strings.Lines(text) {
		if n == 0 {
			read += len(line)
		}
		line = strings.TrimSuffix(line, "\n")
		if r.MatchString(line) == has("v", "--invert-match") {
			continue
		}
		if n++; has("o") {
			line = strings.Join(r.FindAllString(line, -1), "\n")
		}
		if found.WriteString(line + "\n"); has("m") && n == atoi(given["m"]) {
			break
		}
	}
	c.session.stops = len(files) == 0 && n > 0 && read < len(text) && has("q", "--quiet", "--silent", "l", "m") // grep(1), -q: "Exit immediately"
	out := found.String()
	switch {
	case has("q", "--quiet", "--silent", "l"):
		out = ""
	case has("c", "--count"):
		out = number(n) + "\n"
	}
	c.session.guess = n == 0 && len(copied) > 0 // a real copy has more text than this one
	c.done(stream{data: []byte(out)}, boolean(n == 0))
}

// expressionOf returns what a pattern of grep matches.
func expressionOf(pattern string, fixed, extended, anyCase, words, lines bool) (*regexp.Regexp, error) {
	switch {
	case fixed:
		pattern = regexp.QuoteMeta(pattern)
	case !extended:
		pattern = extendedOf(pattern)
	}
	if words {
		pattern = `\b(?:` + pattern + `)\b`
	}
	if lines {
		pattern = `^(?:` + pattern + `)$`
	}
	if anyCase {
		pattern = "(?i)" + pattern
	}
	return regexp.Compile(pattern)
}

// extendedOf returns a basic regular expression of POSIX as an extended one: its braces, parentheses, +, ? and | are operators only behind a
// backslash.
func extendedOf(basic string) string {
	var b strings.Builder
	class := false
	for i := 0; i < len(basic); i++ {
		switch letter := basic[i]; {
		case class:
			class = letter != ']'
			b.WriteByte(letter)
		case letter == '[':
			class = true
			b.WriteByte(letter)
		case letter == '\\' && i+1 < len(basic):
			if i++; !strings.ContainsRune("(){}+?|", rune(basic[i])) {
				b.WriteByte('\\')
			}
			b.WriteByte(basic[i])
		case strings.ContainsRune("(){}+?|", rune(letter)), letter == '*' && b.Len() == 0:
			b.WriteByte('\\')
			b.WriteByte(letter)
		default:
			b.WriteByte(letter)
		}
	}
	return b.String()
}

// sqlOf returns the lines of copies that scripts look for. The last line is missing if a copy is not complete: their first line says less.
func sqlOf(all []document) string {
	var b strings.Builder
	for _, d := range all {
		if d.Dump == nil {
			continue
		}
		postgres := strings.HasPrefix(path.Base(d.Dump.Tool), "pg_")
		title := map[bool]string{true: "-- PostgreSQL database dump", false: "-- MySQL dump"}[postgres]
		b.WriteString(title + "\n")
		for _, table := range slices.Sorted(maps.Keys(d.Dump.Rows)) {
			b.WriteString("CREATE TABLE " + table + "\nINSERT INTO " + table + "\n")
		}
		switch {
		case !d.Dump.Complete:
		case postgres:
			b.WriteString(title + " complete\n")
		default:
			b.WriteString("-- Dump completed\n")
		}
	}
	return b.String()
}
