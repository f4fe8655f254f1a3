package source

import "statefulsim/controller/lazy"

// The syntax of variables.
var (
	// VariableReference matches ${name}, or $${name}, which stands for the text ${name}.
	VariableReference = lazy.Regexp(`\$?\$\{([^{}]*)\}`)
	OnlyVariable      = lazy.Regexp(`^\$\{([^{}]*)\}$`)
)

// EscapeVariables escapes references to variables, so that they are read as text.
func EscapeVariables(s string) string { return VariableReference.ReplaceAllString(s, "$$$0") }
