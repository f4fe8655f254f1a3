package source

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"statefulsim/controller/words"
)

// Text is a file, or an embedded document within one.
type Text struct {
	File         string
	Lines        []string
	Line, Column int // the offset of the document in the file, for positions

	Warnings []Problem // warnings about the whole text
}

// Pos converts a position in the document to one in the file.
func (t *Text) Pos(line, column int) Pos {
	if line == 0 {
		return Pos{File: t.File}
	}
	return Pos{File: t.File, Line: line + t.Line, Column: column + t.Column}
}

// Problem returns a problem at a position in the document, with the line as an excerpt. It shows no secret of that line.
func (t *Text) Problem(line, column int, what string, cure words.Cure) Problem {
	p := Problem{Pos: t.Pos(line, column), What: what}.WithCure(cure)
	if n := p.Pos.Line; n > 0 && n <= len(t.Lines) {
		p.quote(t.Lines, n-1)
	}
	return p
}

// malformed returns the problem of a text that is not YAML.
func (t *Text) malformed(line, column int, what, cure string) Problem {
	p := t.Problem(line, column, "this is not YAML: "+what, cure).Refusal()
	p.Malformed = true
	return p
}

// ReadText converts a file to clean UTF-8 text, whatever its encoding, and rejects files that cannot be YAML before they are parsed.
func ReadText(file string, data []byte, most int) (*Text, []byte, *Problem) {
	refuse := func(what, cure string) (*Text, []byte, *Problem) {
		return nil, nil, &Problem{Pos: Pos{File: file}, What: what, Cure: cure}
	}
	if len(data) > most {
		return refuse(tooLarge(most).Error(), UsualSize)
	}
	if len(data) > LargeText {
		OnLargeInput()
	}
	data = ToUTF8(data)
	switch {
	case len(bytes.TrimSpace(data)) == 0:
		return refuse("the file is empty", "")
	case !utf8.Valid(data):
		return nil, nil, notUnicode(file, data)
	}
	clean, odd := copied(string(data))
	if what := exceededLimit(clean, most); what != "" {
		return refuse(what, UsualSize)
	}
	if clean != string(data) {
		data = []byte(clean)
	}
	t := &Text{File: file, Lines: strings.Split(clean, "\n")}
	if odd > 0 {
		t.Warnings = append(t.Warnings, t.Problem(odd, 1, "the line has a no-break space where YAML needs a space; it is read as a space", ""))
	}
	if at := bytes.IndexFunc(data, forbidden); at >= 0 {
		line := bytes.Count(data[:at], []byte("\n")) + 1
		column := utf8.RuneCount(data[bytes.LastIndexByte(data[:at], '\n')+1:at]) + 1
		p := t.Problem(line, column, "the file contains a control character", "is it a binary file? In YAML, write such a character as "+
			"an escape in double quotes")
		return nil, nil, &p
	}
	return t, data, nil
}

// forbidden reports whether YAML does not allow a character.
func forbidden(r rune) bool {
	return r < ' ' && r != '\t' && r != '\n' || r >= 0x7f && r < 0xa0 && r != 0x85
}

// NewText returns the Text of a whole file.
func NewText(file string, data []byte) *Text {
	return &Text{File: file, Lines: strings.Split(string(data), "\n")}
}

// Indentation returns the indentation of the first line at or after from that is not blank. Lines count from 0.
func Indentation(lines []string, from int) int {
	for _, line := range lines[min(from, len(lines)):] {
		if text := strings.TrimLeft(line, " "); text != "" {
			return len(line) - len(text)
		}
	}
	return 0
}
