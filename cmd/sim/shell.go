package main

import "statefulsim/sim/view/reproduce"

// quoted joins words into a command line, quoted for a shell.
func quoted(words []string) string { return reproduce.Quoted(words) }
