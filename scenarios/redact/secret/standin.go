package secret

import (
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/shell"
)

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
