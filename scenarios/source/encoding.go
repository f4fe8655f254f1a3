package source

import (
	"bytes"
	"fmt"
	"strings"
	"unicode/utf8"

	"statefulsim/controller/lazy"
)

// chinese reports whether a text seems to be in GB18030, where a Chinese character has two bytes above ASCII. More than two accented letters of a
// Western code page rarely follow each other.
func chinese(data []byte) bool {
	row := 0
	for _, b := range data {
		if row++; b < utf8.RuneSelf {
			row = 0
		}
		if row == 4 {
			return true
		}
	}
	return false
}

// notUnicode reports the first byte that is not UTF-8, such as an accented letter in an old code page.
func notUnicode(file string, data []byte) *Problem {
	at := 0
	for {
		r, size := utf8.DecodeRune(data[at:])
		if r == utf8.RuneError && size <= 1 {
			break
		}
		at += size
	}
	if bytes.IndexByte(data, 0) >= 0 {
		return &Problem{Pos: Pos{File: file}, What: "the file is not UTF-8 text", Cure: "is it a binary file?"}
	}
	line := bytes.Count(data[:at], []byte("\n")) + 1
	column := utf8.RuneCount(data[bytes.LastIndexByte(data[:at], '\n')+1:at]) + 1
	page := "Windows-1252"
	if chinese(data) {
		page = "GB18030"
	}
	return &Problem{Pos: Pos{File: file, Line: line, Column: column},
		What: fmt.Sprintf("the file is not UTF-8 text: it has the byte 0x%02X here, which may come from an old code page such as "+
			"%s", data[at], page),
		Cure: "save it as UTF-8, or convert it: iconv -f " + strings.ToUpper(page) + " -t UTF-8 " + file}
}

// oddSpaces are characters that look like a space but that YAML reads as letters. They occur in text copied from web pages.
const oddSpaces = "\u00a0\u2002\u2003\u2007\u2009\u202f\u3000"

// fence matches the start or the end of a Markdown code block, which may be copied along with a manifest.
var fence = lazy.Regexp("(?m)^```[a-zA-Z]*[ \t]*$")

// copied cleans up a text copied from a web page: it removes fences, and replaces odd spaces by plain ones outside of quoted texts and block
// scalars. odd is the first line with such a space, or 0.
func copied(content string) (clean string, odd int) {
	if strings.HasPrefix(strings.TrimSpace(content), "```") {
		content = fence.ReplaceAllString(content, "")
	}
	if !strings.ContainsAny(content, oddSpaces) {
		return content, 0
	}
	var s spacing
	var out strings.Builder
	number := 0
	for line := range strings.SplitSeq(content, "\n") {
		if number++; number > 1 {
			out.WriteByte('\n')
		}
		plain := s.line(line)
		if out.WriteString(plain); plain != line && odd == 0 {
			odd = number
		}
	}
	return out.String(), odd
}

// spacing replaces the odd spaces of a text, line by line.
type spacing struct {
	quote rune // the quote that is still open from the previous line; 0: none
	block int  // the least indentation of the current block scalar; 0: none
}

var (
	blockHeader = lazy.Regexp(`(^|[ :-])[|>][-+0-9]*\s*(#.*)?$`) // the line before a block scalar
	dashes      = lazy.Regexp(`^ *(- +)*`)
)

func (s *spacing) line(line string) string {
	begins := strings.TrimLeft(line, " "+oddSpaces)
	indent := strings.Repeat(" ", utf8.RuneCountInString(line)-utf8.RuneCountInString(begins))
	if begins == "" || s.block > 0 && len(indent) >= s.block {
		return indent + begins
	}
	s.block = 0
	clean := indent + s.outsideQuotes(begins)
	if s.quote == 0 && blockHeader.MatchString(clean) {
		before := dashes.FindString(clean)
		s.block = len(before) + 1
		if strings.ContainsAny(clean[len(before):len(before)+1], "|>") {
			s.block = strings.LastIndex(before, "-") + 1
		}
	}
	return clean
}

// outsideQuotes replaces the odd spaces outside of quotes and comments.
func (s *spacing) outsideQuotes(line string) string {
	var out strings.Builder
	last, before := ' ', ' ' // the last character that is not a space, and the last character
	for i, r := range line {
		switch {
		case s.quote != 0:
			if r == s.quote && before != '\\' {
				s.quote = 0
			}
		case r == '#' && before == ' ':
			return out.String() + line[i:]
		case (r == '"' || r == '\'') && strings.ContainsRune(" :,[{-", last):
			s.quote = r
		case strings.ContainsRune(oddSpaces, r):
			r = ' '
		}
		if r != ' ' {
			last = r
		}
		before = r
		out.WriteRune(r)
	}
	return out.String()
}
