package source

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/redact/secret"
)

// Problem is an error or a warning about a file.
type Problem struct {
	Pos     Pos
	What    string // what is wrong, as one clause
	Cure    string // what to write instead; may be empty
	Excerpt string // the line with a caret below it; may be empty

	RootCause   bool       // it causes all other problems, which are not reported
	Refused     bool       // kubectl apply refuses what has it, and creates other objects all the same
	Malformed   bool       // the text is not YAML
	OverLimit   bool       // the document exceeds a limit of the parser, which What names
	Example     bool       // Cure is only an example
	Brief       string     // What without the name of the object, if it begins with that
	Missing     string     // the object that the manifests name and do not have: "Service db"
	Unsimulated bool       // it says why the resource of an operator gives no objects
	OneOfMany   bool       // it says that a set stands for those of several clusters
	Typo        words.Typo // what Cure suggests, if that is another spelling
}

// WithCure returns the problem with a cure, which may be nil.
func (p Problem) WithCure(cure words.Cure) Problem {
	if p.Typo, _ = cure.(words.Typo); cure != nil {
		p.Cure = fmt.Sprint(cure)
	}
	return p
}

// Remedy returns the cure as WithCure takes it.
func (p Problem) Remedy() words.Cure {
	if p.Typo.Meant != "" {
		return p.Typo
	}
	return p.Cure
}

// Refusal returns the problem as one with which kubectl apply refuses an object or a document.
func (p Problem) Refusal() Problem {
	p.Refused = true
	return p
}

// String returns "file:line:column: what", the line with a caret below the column, and the fix. It contains only printable text, so that the
// content of a file cannot control the terminal.
func (p Problem) String() string {
	var b strings.Builder
	if at := p.Pos.String(); at != "" {
		b.WriteString(words.Printable(at) + ": ")
	}
	b.WriteString(words.Printable(p.What))
	if p.Excerpt != "" {
		b.WriteString("\n" + p.Excerpt)
	}
	if p.Cure != "" {
		b.WriteString("\n  fix: " + words.Printable(p.Cure))
	}
	return b.String()
}

// Problems is the list of all errors in a scenario and its manifests, as an error.
type Problems []Problem

func (p Problems) Error() string {
	lines := make([]string, len(p))
	for i := range p {
		lines[i] = p[i].String()
	}
	return strings.Join(lines, "\n")
}

// quotation matches a piece of a file in a parser's message. A single character is one of YAML's own.
var quotation = lazy.Regexp(`"[^"]{2,}"|'[^' ]{2,}'|` + "`[^`]{2,}`")

// quote makes the line with an index the excerpt. The line may not parse, so its secrets have no stand-ins, and a parser's message may repeat them.
func (p *Problem) quote(lines []string, i int) {
	line := lines[i]
	if len(line) > longestQuoted {
		p.hide(func(piece string) bool { return isSecretNear(line, p.Pos.Column, piece) })
		return
	}
	spans := secret.InLine(lines, i)
	for _, s := range spans {
		p.hide(func(piece string) bool { return strings.Contains(line[s.From:s.To], piece) })
	}
	column := p.Pos.Column
	if len(spans) > 0 {
		runes := []rune(line)
		var at int
		line, at = secret.Masked(line, spans, len(string(runes[:min(max(column-1, 0), len(runes))])))
		column = utf8.RuneCountInString(line[:at]) + 1
	}
	p.Excerpt = excerpt(line, column)
}

// longestQuoted is the length of the longest line that is searched for secrets, and so can be shown. A dump of JSON may be one line.
const longestQuoted = 64 << 10

// hide masks some of the pieces that the problem quotes.
func (p *Problem) hide(hidden func(piece string) bool) {
	hide := func(quoted string) string {
		if hidden(strings.TrimRight(quoted[1:len(quoted)-1], "….")) {
			return secret.Mask
		}
		return quoted
	}
	if p.Typo.Meant != "" && (hidden(p.Typo.Typed) || hidden(p.Typo.Meant)) {
		p.Typo = words.Typo{}
	}
	p.What, p.Cure = quotation.ReplaceAllStringFunc(p.What, hide), quotation.ReplaceAllStringFunc(p.Cure, hide)
}

// isSecretNear reports whether a piece that stands around or behind a column of a long line is a secret, judging by the text next to it.
func isSecretNear(line string, column int, piece string) bool {
	const near = 1024
	from := min(max(column-near, 0), len(line)) // a character has at least one byte
	at := strings.Index(line[from:], piece)
	if at < 0 {
		return false
	}
	around := line[max(from+at-near, 0):min(from+at+len(piece)+near, len(line))]
	isIn := func(s secret.Span) bool { return strings.Contains(around[s.From:s.To], piece) }
	return slices.ContainsFunc(secret.InLine([]string{around}, 0), isIn)
}

// ofParser reports the problems of a parser. They come before secrets have stand-ins, and what says that a value is one may be anywhere in a
// long line. So they quote nothing there.
func (t *Text) ofParser(report func(Problem)) func(Problem) {
	return func(p Problem) {
		if n := p.Pos.Line; n > 0 && n <= len(t.Lines) && len(t.Lines[n-1]) > longestQuoted {
			p.hide(func(string) bool { return true })
		}
		report(p)
	}
}

// excerptWidth is how many characters of a long line an excerpt shows.
const excerptWidth = 100

// excerpt returns a line with a caret below one of its characters, counted from 1.
func excerpt(line string, column int) string {
	runes := []rune(strings.TrimRight(line, "\r\n"))
	at := min(max(column-1, 0), len(runes))
	from := 0
	if at > excerptWidth*3/4 {
		from = at - excerptWidth/2
	}
	shown := runes[from:min(len(runes), from+excerptWidth)]
	return "    | " + Masked(string(shown)) + "\n    | " + strings.Repeat(" ", at-from) + "^"
}

// Masked replaces each unprintable character by one visible character, so that columns do not change.
func Masked(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\t':
			return ' '
		case words.Unprintable(r):
			return '·'
		}
		return r
	}, s)
}

// ControlsTerminal reports whether a character in a text of several lines may control a terminal.
func ControlsTerminal(r rune) bool { return r != '\n' && r != '\t' && words.Unprintable(r) }

// Pos is a position in a file. Line and Column count from 1; 0 means unknown.
type Pos struct {
	File         string
	Line, Column int
}

// String returns "file:line:column", without the parts that are unknown.
func (p Pos) String() string {
	switch {
	case p.Line == 0:
		return p.File
	case p.Column == 0:
		return fmt.Sprintf("%s:%d", p.File, p.Line)
	}
	return fmt.Sprintf("%s:%d:%d", p.File, p.Line, p.Column)
}
