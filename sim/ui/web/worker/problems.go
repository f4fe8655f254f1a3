package worker

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf16"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
)

// problem is a mistake or a warning, with its place as an editor counts it.
type problem struct {
	File  string       `json:"file"`
	What  string       `json:"what"`
	Cure  string       `json:"cure"`
	Text  string       `json:"text"`
	Start *point       `json:"start"`
	End   *point       `json:"end"`
	Fix   *replacement `json:"fix"`
}

// point is a place in a file. Column and Offset count UTF-16 units.
type point struct {
	Line   int `json:"line"`
	Column int `json:"column"`
	Offset int `json:"offset"`
}

// replacement is an edit that cures a problem.
type replacement struct {
	Title string `json:"title"`
	Start *point `json:"start"`
	End   *point `json:"end"`
	Text  string `json:"text"`
}

// mistakes are problems as an error, with the files that they are in.
type mistakes struct {
	scenarios.Problems
	folder *folder // may be nil
}

// mostProblems limits a list of problems.
const mostProblems = 500

// placed finds problems in the files. f may be nil.
func (f *folder) placed(problems []scenarios.Problem) []problem {
	all, texts := []problem{}, map[string][]line{}
	for _, p := range problems[:min(len(problems), mostProblems)] {
		one := problem{File: p.Pos.File, What: p.What, Cure: p.Cure, Text: p.String()}
		if texts[one.File] == nil {
			texts[one.File] = f.lines(one.File)
		}
		if lines := texts[one.File]; p.Pos.Line > 0 && len(lines) > 0 {
			one.place(lines[min(p.Pos.Line, len(lines))-1], p.Pos.Column, p.Typo)
			if one.Fix == nil && one.blameFullWidth(lines, p.Malformed) && slices.ContainsFunc(all, func(told problem) bool { return told.Text == one.Text }) {
				continue
			}
		}
		all = append(all, one)
	}
	return all
}

// line is a line of a file.
type line struct {
	text           string
	number, offset int
}

// lines returns the lines of a file, or nil if it does not exist.
func (f *folder) lines(name string) (all []line) {
	text, exists := f.text(name)
	if !exists {
		return nil
	}
	offset := 0
	for one := range strings.SplitSeq(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text), "\n") {
		all = append(all, line{one, len(all) + 1, offset})
		offset += units(one) + 1
	}
	return all
}

func units(text string) (n int) {
	for _, c := range text {
		n += utf16.RuneLen(c)
	}
	return n
}

// point returns the place of a byte of the line.
func (l line) point(at int) *point {
	column := units(l.text[:at])
	return &point{l.number, column, l.offset + column}
}

// byteOf returns where the character in a column begins. Columns count from 1, and leave out a byte order mark.
func (l line) byteOf(column int) int {
	if column == 0 {
		return len(l.text) - len(strings.TrimLeft(l.text, " "))
	}
	for at, c := range l.text {
		if c != '\ufeff' || at > 0 {
			column--
		}
		if column == 0 {
			return at
		}
	}
	return len(l.text)
}

// token matches the key or the value at the beginning of a text. A mapping or a list in brackets takes the rest of the line.
var token = lazy.Regexp(`^(?:"(?:[^"\\]|\\.)*"|'[^']*'|([{\[].*?)(?:\s#|\s*$)|(.+?)(?::\s|:$|\s#|[,}\]]|\s*$))`)

// place sets the range of a problem: the misspelt word if there is one, and otherwise the key or the value in the column.
func (p *problem) place(l line, column int, typo words.Typo) {
	from := l.byteOf(column)
	until := from
	if found := token.FindStringSubmatch(l.text[from:]); found != nil {
		until += len(cmp.Or(found[1], found[2], found[0]))
	}
	p.Start, p.End = l.point(from), l.point(until)
	if at, found := misspelt(l.text[from:], typo); found {
		p.Start, p.End = l.point(from+at), l.point(from+at+len(typo.Typed))
		p.Fix = &replacement{"Replace with " + typo.Meant, p.Start, p.End, typo.Meant}
	}
}

var (
	spelling = lazy.Regexp(`[A-Za-z_.-]+`)
	number   = lazy.Regexp(`[0-9]+`)
)

// unspelt returns what a word has besides its spelling, with 0 for each number. A fix must keep that: "replicas=3" is near to "replicas", but the
// 3 is the user's value.
func unspelt(word string) string {
	return number.ReplaceAllString(spelling.ReplaceAllString(word, ""), "0")
}

// misspelt finds the wrong word of a typo in a text, if only its spelling is wrong.
func misspelt(text string, typo words.Typo) (at int, found bool) {
	word, meant := typo.Typed, typo.Meant
	if word == meant || words.Nearest(word, []string{meant}) == "" || !strings.Contains(unspelt(meant), unspelt(word)) {
		return 0, false
	}
	alone := regexp.MustCompile(`(?:^|[^\pL\pN_-])(` + regexp.QuoteMeta(strings.ToValidUTF8(word, "?")) + `)(?:$|[^\pL\pN_-])`)
	if place := alone.FindStringSubmatchIndex(text); place != nil {
		return place[2], true
	}
	return 0, false
}
