package source

import (
	"bufio"
	"bytes"
	"io"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
	"golang.org/x/text/transform"
)

// This file is the only place that knows encodings, byte order marks and line ends.

var byteOrderMark = []byte("\ufeff")

// NewReader returns the text of a stream in UTF-8, with "\n" as the line end and without byte order marks.
// It waits for the first character. Bytes that are invalid in UTF-8 pass unchanged, so that the caller can locate them.
func NewReader(from io.Reader) io.Reader {
	in := bufio.NewReader(from)
	start, err := in.Peek(2)
	if wideEncoding(start) != nil || bytes.Equal(start, []byte{0, 0}) { // otherwise a short typed line would have to wait
		start, err = in.Peek(4)
	}
	var text io.Reader = in
	if err != nil {
		text = io.MultiReader(bytes.NewReader(start), ended{err}) // Peek reports an error only once
	}
	if wide := wideEncoding(start); wide != nil {
		text = transform.NewReader(text, wide.NewDecoder())
	}
	return transform.NewReader(text, newPlainLines())
}

type ended struct{ err error }

func (e ended) Read([]byte) (int, error) { return 0, e.err }

// ToUTF8 is NewReader for a whole file. It returns data itself if there is nothing to change.
func ToUTF8(data []byte) []byte {
	// Neither transformer can fail: the decoders replace what is invalid.
	if wide := wideEncoding(data); wide != nil {
		data, _, _ = transform.Bytes(wide.NewDecoder(), data[:len(data)&^1]) // a Unix tool may have appended a one-byte line end
	}
	if bytes.IndexByte(data, '\r') >= 0 || bytes.Contains(data, byteOrderMark) {
		data, _, _ = transform.Bytes(newPlainLines(), data)
	}
	return data
}

// Edit changes a file and keeps its encoding. change gets the file in UTF-8, with its byte order mark and its own line
// ends, and the line end to use for new lines.
func Edit(data []byte, change func(text []byte, lineEnd string) []byte) []byte {
	wide := wideEncoding(data)
	if wide == nil {
		return change(data, firstLineEnd(data))
	}
	text, _ := wide.NewDecoder().Bytes(data[:len(data)&^1]) // as in ToUTF8
	data, _ = wide.NewEncoder().Bytes(change(text, firstLineEnd(text)))
	return data
}

// ForDiff returns a file as it is if git and patch can read its lines, and otherwise as ToUTF8 does.
func ForDiff(data []byte) string {
	if wideEncoding(data) != nil || firstLineEnd(data) == "\r" {
		data = ToUTF8(data)
	}
	return string(data)
}

func firstLineEnd(text []byte) string {
	switch at := bytes.IndexAny(text, "\r\n"); {
	case at < 0 || text[at] == '\n':
		return "\n"
	case bytes.HasPrefix(text[at:], []byte("\r\n")):
		return "\r\n"
	}
	return "\r"
}

// OffsetIn converts an offset in ToUTF8(data) to the offset of the same character in data, which must be UTF-8.
func OffsetIn(data []byte, offset int) int {
	_, used, _ := newPlainLines().Transform(make([]byte, offset), data, true) // it stops when the buffer is full
	return used
}

// wideEncoding returns the encoding of a text that begins like UTF-16 or UTF-32, or nil. Without a byte order mark,
// the null bytes of the first character give the encoding (YAML 1.2.2, 5.2).
func wideEncoding(start []byte) encoding.Encoding {
	has := func(at int, want string) bool { return len(start) > at && bytes.HasPrefix(start[at:], []byte(want)) }
	littleEndian := func(at int) bool { return has(at, "\xff\xfe") || has(at+1, "\x00") && start[at] != 0 }
	bigEndian := func(at int) bool {
		return has(at, "\xfe\xff") || has(at, "\x00") && len(start) > at+1 && start[at+1] != 0
	}
	switch {
	case littleEndian(0) && has(2, "\x00\x00"):
		return utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM)
	case has(0, "\x00\x00") && bigEndian(2):
		return utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM)
	case littleEndian(0):
		return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case bigEndian(0):
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	}
	return nil
}

// plainLines converts line ends, and drops a byte order mark wherever one of several concatenated files can begin:
// at the start of a line, and between two JSON objects. Anywhere else the mark is part of a value.
type plainLines struct {
	last byte // of the input, apart from dropped marks
}

func newPlainLines() *plainLines { return &plainLines{last: '\n'} }

func (p *plainLines) Reset() { *p = *newPlainLines() }

func (p *plainLines) Transform(dst, src []byte, atEOF bool) (written, used int, err error) {
	isPlain := p.last != '\r' && bytes.IndexByte(src, '\r') < 0 && bytes.IndexByte(src, byteOrderMark[0]) < 0
	if isPlain && len(src) > 0 && len(src) <= len(dst) {
		p.last = src[len(src)-1]
		return copy(dst, src), len(src), nil
	}
	for used < len(src) {
		c := src[used]
		if c == byteOrderMark[0] {
			if !atEOF && len(src)-used <= len(byteOrderMark) {
				return written, used, transform.ErrShortSrc
			}
			if p.beginsFile(src[used:]) {
				used += len(byteOrderMark)
				continue
			}
		}
		switch {
		case c == '\n' && p.last == '\r':
		case written == len(dst):
			return written, used, transform.ErrShortDst
		case c == '\r':
			dst[written], written = '\n', written+1
		default:
			dst[written], written = c, written+1
		}
		p.last, used = c, used+1
	}
	return written, used, nil
}

func (p *plainLines) beginsFile(text []byte) bool {
	rest, isMarked := bytes.CutPrefix(text, byteOrderMark)
	betweenObjects := p.last == '}' && bytes.HasPrefix(rest, []byte("{"))
	return isMarked && (p.last == '\n' || p.last == '\r' || betweenObjects)
}

// IsBinary reports whether the beginning of a file is not text in any encoding that NewReader knows.
func IsBinary(start []byte) bool {
	return bytes.IndexByte(start, 0) >= 0 && bytes.ContainsFunc(ToUTF8(start), forbidden)
}
