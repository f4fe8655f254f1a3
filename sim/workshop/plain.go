package workshop

import "statefulsim/controller/lazy"

// instant matches where in the run a message found its values.
var instant = lazy.Regexp(`^at [0-9.]+ s, after event [0-9]+: `)

// WithoutInstant returns the message of an expectation for those who do not see the events of the run.
func WithoutInstant(message string) string { return instant.ReplaceAllString(message, "") }
