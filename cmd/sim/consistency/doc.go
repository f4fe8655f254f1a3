// Package consistency tests sim against itself. The tests run the program, and compare answers that must agree, so
// they need no expected output. They read only what users get: text, JSON and exit codes.
//
// Each of the seven properties has a file with one test, which lists the property's clauses. A clause has a generator
// of inputs, and a function that judges one input. docs/development.md describes the flags.
package consistency
