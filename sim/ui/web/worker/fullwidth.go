package worker

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"statefulsim/controller/lazy"
)

// A Chinese input method types ： and ， for : and , unless it is switched off. YAML takes them for letters, so the message that follows is about
// something else, and the two are hard to tell apart on a screen.

const nextKey = `[,，] *[A-Za-z][\w./-]*[:：]`

var (
	// wideOrProse matches what is left alone, or else a full-width mark (group 2) or a value in curly quotes (group 3). Left alone are comments,
	// quoted strings, and Chinese text up to the next key (group 1).
	wideOrProse = lazy.Regexp(`(?:^|\s)#.*|"(?:[^"\\]|\\.)*"|'[^']*'|[，（“‘]?\p{Han}.*?(` + nextKey + `|$)|([！-～\x{3000}【】。] *)|([“”][^“”"]*[“”"]|[‘’][^‘’']*[‘’'])`)
	beforeValue = lazy.Regexp(`(?:[:：,，\[［【]|^ *-)[ \x{3000}]*$`)
)

// narrowed is a full-width part of a line, in bytes, and its ASCII form.
type narrowed struct {
	from, until int
	text        string
}

// fullWidth returns the parts of a line that have full-width characters where YAML needs ASCII.
func fullWidth(text string) (all []narrowed) {
	for at := 0; at < len(text); {
		found := wideOrProse.FindStringSubmatchIndex(text[at:])
		if found == nil {
			break
		}
		from, until := at+found[0], at+found[1]
		switch {
		case found[2] >= 0:
			until = at + found[2]
		case found[4] >= 0:
			all = append(all, narrowed{from, until, narrowMark(text[from:until], until == len(text))})
		case found[6] >= 0 && beforeValue.MatchString(text[:from]):
			all = append(all, narrowed{from, until, narrowQuotes.Replace(text[from:until])})
		}
		at = until
	}
	return all
}

var (
	narrowQuotes = strings.NewReplacer("“", `"`, "”", `"`, "‘", "'", "’", "'")
	otherMarks   = map[rune]rune{'\u3000': ' ', '【': '[', '】': ']', '。': '.'}
)

// narrowMark returns the ASCII form of a mark and the spaces after it. A full-width colon or comma looks as if a space followed, and YAML needs one.
func narrowMark(text string, last bool) string {
	mark, size := utf8.DecodeRuneInString(text)
	narrow, other := otherMarks[mark]
	if !other {
		narrow = mark - '！' + '!' // Unicode has them in the order of ASCII
	}
	if (narrow == ':' || narrow == ',') && size == len(text) && !last {
		return string(narrow) + " "
	}
	return string(narrow) + text[size:]
}

// blameFullWidth makes a problem one about the full-width characters of its line, if it has any. The parser may notice them a line early or late.
func (p *problem) blameFullWidth(lines []line, malformed bool) bool {
	const longest = 1000 // bytes; nobody has typed a longer line
	near := []int{p.Start.Line}
	if malformed {
		near = append(near, p.Start.Line-1, p.Start.Line+1)
	}
	for _, number := range near {
		if number < 1 || number > len(lines) || len(lines[number-1].text) > longest {
			continue
		}
		if l := lines[number-1]; p.narrow(l, fullWidth(l.text)) {
			return true
		}
	}
	return false
}

// narrow names the first of the parts of a line, and offers to replace them all. It returns false if there are none.
func (p *problem) narrow(l line, parts []narrowed) bool {
	if len(parts) == 0 {
		return false
	}
	text, at := "", parts[0].from
	for _, part := range parts {
		text, at = text+l.text[at:part.from]+part.text, part.until
	}
	wide, size := utf8.DecodeRuneInString(l.text[parts[0].from:])
	p.What = fmt.Sprintf("%q is a full-width character, which YAML does not read as %q", wide, parts[0].text[0])
	p.Cure = "switch your input method to English punctuation"
	p.Text = fmt.Sprintf("%s:%d: %s\n  fix: %s", p.File, l.number, p.What, p.Cure)
	p.Start, p.End = l.point(parts[0].from), l.point(parts[0].from+size)
	p.Fix = &replacement{"Replace with " + text, p.Start, l.point(at), text}
	return true
}
