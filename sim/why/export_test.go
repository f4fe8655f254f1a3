package why

// Typed is a cure of commands, for tests.
var Typed = typed

// Warned adds a warning to a cure, for tests.
var Warned = Cure.warned
