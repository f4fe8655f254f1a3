package dumpfile

import (
	"math"
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/source"
)

// converter turns YAML into compact JSON. The parser of manifests takes ten times as long as all else, so the converter itself handles the plain
// lines of which kubectl's output mostly consists. It leaves every other entry to the parser, and the whole text if the layout is unusual.
type converter struct {
	lines  []line
	at     int
	out    []byte
	parsed map[string]string // the JSON of entries, which repeat from pod to pod

	aliased int // about how many bytes of JSON aliases have added
}

type line struct {
	indent     int    // blank for a line that has nothing else
	text, rest string // after the indentation; rest is the whole text from the line on
}

const blank = math.MaxInt

// convert returns the JSON of a text that begins at a position.
func (c *converter) convert(text string, at source.Pos) (string, *source.Problem) {
	converted, problem := c.toJSON(text, at)
	const mostEscaped = len(`\u003c`) // without aliases, no byte of YAML takes more in JSON
	c.aliased += max(len(converted)-mostEscaped*len(text), 0)
	return converted, problem
}

func (c *converter) toJSON(text string, at source.Pos) (string, *source.Problem) {
	if strings.HasPrefix(text, "{") || strings.Count(text, "\n") > source.MaxNodes {
		return parse(text, at)
	}
	c.lines, c.at, c.out = c.lines[:0], 0, c.out[:0]
	for rest := text; rest != ""; {
		whole, after, _ := strings.Cut(rest, "\n")
		l := line{text: strings.TrimLeft(whole, " "), rest: rest}
		if l.indent = len(whole) - len(l.text); l.text == "" {
			l.indent = blank
		}
		c.lines, rest = append(c.lines, l), after
	}
	if c.block(0) && c.at == len(c.lines) {
		return string(c.out), nil
	}
	return parse(text, at)
}

// hiddenValue matches what troubleshoot.sh leaves of a value. Without quotes it would be an alias.
var hiddenValue = lazy.Regexp(`(?m)(: |- )(\*\*\*HIDDEN\*\*\*[^'\n]*)$`)

func parse(text string, at source.Pos) (converted string, problem *source.Problem) {
	if len(text) > source.LargeText {
		source.OnLargeInput()
	}
	n := source.ParseManifest(&source.Text{File: at.File, Line: at.Line - 1}, text, func(p source.Problem) {
		if problem == nil { // the parser's own words may quote a secret
			problem = &source.Problem{Pos: p.Pos, What: "this is not YAML that kubectl prints", Cure: anew}
			if p.OverLimit {
				problem.What += ": " + p.What
			}
		}
	})
	switch {
	case problem != nil && hiddenValue.MatchString(text):
		return parse(hiddenValue.ReplaceAllString(text, "$1'$2'"), at)
	case problem != nil || n == nil:
		return "{}", problem
	}
	return string(n.AppendJSON(nil)), nil
}

func isItem(text string) bool { return text == "-" || strings.HasPrefix(text, "- ") }

// block converts the mapping or the list that begins in the present line.
func (c *converter) block(depth int) bool {
	indent, isList := c.lines[c.at].indent, isItem(c.lines[c.at].text)
	if depth > source.MaxDepth || indent == blank {
		return false
	}
	brackets := "{}"
	if isList {
		brackets = "[]"
	}
	c.out = append(c.out, brackets[0])
	for first := len(c.out); c.at < len(c.lines) && c.lines[c.at].indent == indent && isItem(c.lines[c.at].text) == isList; {
		if !isList && c.lines[c.at].text == "managedFields:" {
			c.at = c.entryEnd()
			continue
		}
		if len(c.out) > first {
			c.out = append(c.out, ',')
		}
		if isList && !c.item(depth) || !isList && !c.pair(depth) || len(c.out) > longest {
			return false
		}
	}
	c.out = append(c.out, brackets[1])
	return true
}

func (c *converter) item(depth int) bool {
	l := &c.lines[c.at]
	value := strings.TrimPrefix(l.text, "- ")
	if _, _, isPair := cutKey(value); isPair {
		l.indent, l.text = l.indent+len("- "), value
		return c.block(depth + 1)
	}
	return c.scalar("", value) || c.byParser('[')
}

func (c *converter) pair(depth int) bool {
	key, value, is := cutKey(c.lines[c.at].text)
	if is && value == "" && c.entryEnd() > c.at+1 {
		c.at++
		c.out = append(append(append(c.out, '"'), key...), `":`...)
		return c.block(depth + 1)
	}
	return is && c.scalar(key, value) || c.byParser('{')
}

// cutKey splits a line that begins with a plain key.
func cutKey(text string) (key, value string, is bool) {
	for i := range len(text) {
		switch c := text[i]; {
		case c == ':' && i > 0 && (i+1 == len(text) || text[i+1] == ' '):
			return text[:i], text[min(i+2, len(text)):], true
		case !isLetter(c) && (i == 0 || !isDigit(c) && c != '.' && c != '/' && c != '-' && c != '_'):
			return "", "", false
		}
	}
	return "", "", false
}

func isLetter(c byte) bool { return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' }
func isDigit(c byte) bool  { return '0' <= c && c <= '9' }

// entryEnd returns the index of the line after the entry that begins in the present one.
func (c *converter) entryEnd() int {
	first, at := c.lines[c.at], c.at+1
	mayHaveList := !isItem(first.text) && strings.HasSuffix(first.text, ":")
	for at < len(c.lines) && (c.lines[at].indent > first.indent || mayHaveList && c.lines[at].indent == first.indent && isItem(c.lines[at].text)) {
		at++
	}
	return at
}

// scalar converts an entry of one line, if its value is simple.
func (c *converter) scalar(key, value string) bool {
	if value == "" || c.at+1 < len(c.lines) && c.lines[c.at+1].indent > c.lines[c.at].indent {
		return false
	}
	quote, last := `"`, len(value)-1
	switch isQuoted := last > 0 && value[0] == '"' && value[last] == '"'; {
	case isQuoted && isPrintable(value[1:last]), isLiteral(value):
		quote = ""
	case !isPrintable(value) || !isPlainString(value):
		return false
	}
	if key != "" {
		c.out = append(append(append(c.out, '"'), key...), `":`...)
	}
	c.out, c.at = append(append(append(c.out, quote...), value...), quote...), c.at+1
	return true
}

// isPrintable reports whether a text needs no escapes in JSON.
func isPrintable(text string) bool {
	for i := range len(text) {
		if c := text[i]; c < ' ' || c > '~' || c == '"' || c == '\\' {
			return false
		}
	}
	return true
}

// isLiteral reports whether a value is written as in JSON, and is no string.
func isLiteral(value string) bool {
	switch value {
	case "{}", "[]", "true", "false", "null", "0":
		return true
	}
	return value[0] != '0' && len(value) < 16 && !strings.ContainsFunc(value, func(r rune) bool { return r < '0' || r > '9' })
}

var keywords = []string{"y", "n", "yes", "no", "on", "off", "true", "false", "null"}

// isPlainString reports whether a value without quotes is surely a string that means what it says.
func isPlainString(value string) bool {
	last := value[len(value)-1]
	switch first := value[0]; {
	case last == ':' || last == ' ' || strings.Contains(value, ": ") || strings.Contains(value, " #"):
		return false
	case isLetter(first):
		return len(value) > len("false") || !slices.Contains(keywords, strings.ToLower(value))
	case isDigit(first):
		return strings.Count(value, ".") > 1 || strings.Count(value, "-") > 2 || strings.Trim(value, "0123456789abcdefABCDEFxXoO_.+-") != ""
	}
	return value[0] == '/' || strings.HasPrefix(value, "--") && len(value) > 2 && isLetter(value[2])
}

// byParser converts the present entry of a list or a mapping, whose JSON begins with a bracket.
func (c *converter) byParser(bracket byte) bool {
	first, to := c.lines[c.at], c.entryEnd()
	_, more, _ := strings.Cut(first.rest, "\n")
	if to < len(c.lines) {
		more = more[:len(more)-len(c.lines[to].rest)]
	}
	entry := strings.Repeat(" ", first.indent) + first.text + "\n" + more
	converted, known := c.parsed[entry]
	if !known {
		converted, _ = parse(entry, source.Pos{}) // the whole text has the mistake, too
		if c.parsed == nil || len(c.parsed) > 5000 {
			c.parsed = map[string]string{}
		}
		if len(entry)+len(converted) < 32<<10 {
			c.parsed[entry] = converted
		}
	}
	if len(converted) <= len("{}") || converted[0] != bracket || first.text[0] == '{' || first.text[0] == '<' { // < begins a merge key
		return false
	}
	c.out, c.at = append(c.out, converted[1:len(converted)-1]...), to
	return true
}
