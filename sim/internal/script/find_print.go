package script

import (
	"fmt"
	"path"
	"strings"
	"time"
)

// escapes are those of -printf that stand for a character.
var escapes = map[byte]string{'n': "\n", 't': "\t", 'r': "\r", '0': "\x00", '\\': "\\"}

// printed returns what -printf prints for a file. It is false if it does not know a part of the format (gnu.org/software/findutils/manual: Format Directives).
func (f *finder) printed(format string, one candidate) (text string, known bool) {
	var b strings.Builder
	at := f.p.modified(one.name).UTC()
	for i := 0; i < len(format); i++ {
		switch letter := format[i]; {
		case letter != '%' && letter != '\\':
			b.WriteByte(letter)
			continue
		case i+1 == len(format):
			return "", false
		}
		i++
		part, is := escapes[format[i]]
		if format[i-1] == '%' {
			if format[i] == 'T' || format[i] == 'C' {
				if i++; i == len(format) {
					return "", false
				}
				part, is = timePart(format[i], at)
			} else {
				part, is = f.filePart(format[i], one, at)
			}
		}
		if !is {
			return "", false
		}
		b.WriteString(part)
	}
	return b.String(), true
}

// filePart returns a property of a file.
func (f *finder) filePart(letter byte, one candidate, at time.Time) (part string, known bool) {
	switch letter {
	case '%':
		return "%", true
	case 'p':
		return one.name, true
	case 'f':
		return path.Base(one.name), true
	case 'h':
		return path.Dir(one.name), true
	case 'P':
		return strings.TrimPrefix(strings.TrimPrefix(one.name, one.root), "/"), true
	case 's':
		return number(int(f.p.weight(one.name))), true
	case 'y':
		return map[bool]string{true: "d", false: "f"}[one.directory], true
	case 't', 'c':
		return at.Format("Mon Jan _2 15:04:05") + fraction(at) + at.Format(" 2006"), true
	}
	return "", false
}

// timePart returns a part of the time at which a file was written. Seconds have ten decimals.
func timePart(letter byte, at time.Time) (part string, known bool) {
	switch letter {
	case '@':
		return number(int(at.Unix())) + fraction(at), true
	case '+':
		return at.Format("2006-01-02+15:04:05") + fraction(at), true
	case 'S', 'T', 'X':
		text, _ := formatted("%"+string(letter), at)
		return text + fraction(at), true
	}
	return formatted("%"+string(letter), at)
}

func fraction(at time.Time) string { return fmt.Sprintf(".%09d0", at.Nanosecond()) }
