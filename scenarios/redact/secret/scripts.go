package secret

import (
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/shell"
)

// This file keeps masking from changing what a script does. A stand-in never covers the script's syntax, and whoever
// evaluates the script takes a result as unknown if it depends on a stand-in's letters.

// StandIn matches a stand-in. It is valid as a word of a shell, a variable, a part of a URL and a DNS label.
var StandIn = lazy.Regexp(`redacted([0-9]{1,9})`)

// HasStandIn reports whether a part of a text was replaced.
func HasStandIn(text string) bool {
	return strings.Contains(text, "redacted") && StandIn.MatchString(text)
}

// IsStandIn reports whether a whole text was replaced.
func IsStandIn(text string) bool {
	return strings.HasPrefix(text, "redacted") && StandIn.FindString(text) == text
}

// Obscures reports whether a comparison could end differently with the real values. Equal secrets have the same
// stand-in, and a switch such as "" or "true" is never replaced. But a secret may also stand elsewhere in the clear.
func Obscures(c shell.Comparison) bool {
	if len(c.Operands) < 2 || !slices.ContainsFunc(c.Operands, HasStandIn) {
		return false
	}
	a, b := c.Operands[0], c.Operands[1]
	if !slices.Contains([]string{"=", "==", "!=", shell.MatchesPattern}, c.Operator) {
		return true
	}
	for a != "" && b != "" && a[0] == b[0] && !IsStandIn(a) && !IsStandIn(b) { // as in [ "x$A" = x ]
		a, b = a[1:], b[1:]
	}
	return a != b && !IsSwitch(a) && !IsSwitch(b) && !(IsStandIn(a) && IsStandIn(b))
}

// beforeOperator shortens a part of the text, so that it ends before the next operator if the text is a script.
func (f *finder) beforeOperator(from, to int) int {
	if !strings.ContainsAny(f.text[from:to], ";&|<>()") {
		return to
	}
	if f.operators == nil {
		f.operators = append(operatorsIn(f.text), len(f.text))
	}
	next, _ := slices.BinarySearch(f.operators, from)
	return min(to, f.operators[next])
}

var shebang = lazy.Regexp(`^#!.*\b(ba|da|a)?sh\b`)

// operatorsIn returns the offsets of the operators in a file for a shell, or in the script of a command line. Other
// texts have none: in a configuration file, a password can contain any character.
func operatorsIn(text string) []int {
	if shebang.MatchString(text) {
		return shell.Operators(text)
	}
	words := strings.Split(text, Between)
	for i := range words {
		if run, _ := shell.Invoked(words[i:]); run.Text != "" {
			offsets, start := shell.Operators(run.Text), strings.Index(text, Between+run.Text)+len(Between)
			for j := range offsets {
				offsets[j] += start
			}
			return offsets
		}
	}
	return nil
}
