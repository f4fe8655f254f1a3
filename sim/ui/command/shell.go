package command

import (
	"errors"

	"statefulsim/controller/kubectl/cmdline"
)

// ErrPipe refuses a line with a pipe. A screen that can filter the output adds how.
var ErrPipe = mistake("there is no shell, so | does not work", "type the command alone")

// noShell refuses a character that only a shell understands.
func noShell(c rune) error {
	fix := "put it in single quotes if it is part of an argument"
	switch c {
	case '|':
		return ErrPipe
	case '>':
		fix = "type the command alone to see its output"
	case '<':
		fix = "name a file with -f FILE"
	case ';', '&':
		fix = "type one command at a time, or write && between spaces"
	}
	return mistake("there is no shell, so "+string(c)+" does not work", fix)
}

// shellSyntax returns an error if a line needs a shell.
func shellSyntax(line string) error {
	_, err := cmdline.Words(line)
	if problem, is := errors.AsType[*cmdline.Problem](err); is && problem.Shell != 0 {
		return noShell(problem.Shell)
	}
	return nil
}
