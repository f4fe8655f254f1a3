// Package termtext makes text of several lines safe to print on a terminal.
package termtext

import (
	"strings"

	"statefulsim/controller/words"
)

// Harmless escapes everything that a terminal might interpret, except line breaks and tabs. File names and
// arguments can contain anything.
func Harmless(s string) string {
	return betweenEach(s, "\n", func(line string) string { return betweenEach(line, "\t", words.Printable) })
}

// betweenEach applies change to the text between separators.
func betweenEach(s, separator string, change func(string) string) string {
	parts := strings.Split(s, separator)
	for i, part := range parts {
		parts[i] = change(part)
	}
	return strings.Join(parts, separator)
}
