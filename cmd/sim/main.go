// This setting allows seeding the global source of math/rand, from which raft draws its time-outs.
//
//go:debug randseednop=0

// Command sim runs scenarios of Kubernetes StatefulSets in virtual time, and reports what happened.
package main

import (
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"strings"
	"sync"
	"syscall"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/guard"
	"statefulsim/cmd/sim/internal/heap"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/redact/secret"
	"statefulsim/scenarios/source"
	"statefulsim/sim/engine"
)

// The exit codes.
const (
	wentWell = iota // the command succeeded, and all expectations of the world held
	wentBad         // an expectation or an invariant failed, or the user stopped the run
	badInput        // a file or the command line is wrong, or the user's computer cannot do it
	ownFault        // this program is wrong
)

func init() { source.OnLargeInput = sync.OnceFunc(heap.Spare) }

func main() {
	args := os.Args[1:]
	if len(args) > 0 && args[0] == asWorker {
		os.Exit(work())
	}
	notice := ""
	if !guard.Inside() { // else the parent process reports it
		notice = "\n" + harmless((&bug{args: args, what: "the program crashed"}).Error())
	}
	ownFatalErrors(notice)
	os.Exit(run(args))
}

// run executes the command line.
func run(args []string) (code int) {
	defer func() {
		if v := recover(); v != nil {
			code = exitCode(&bug{args: args, what: fmt.Sprint(v), stack: debug.Stack()})
		}
	}()
	root := command()
	root.SetArgs(args)
	return exitCode(root.Execute())
}

// makeRepeatable starts this program again if its environment does not yet make runs repeatable. Call it before
// anything is read from stdin.
func makeRepeatable(cmd *cobra.Command) {
	if err := engine.StartAgain(os.Environ()); err != nil {
		cmd.PrintErrf("warning: runs may not repeat exactly: %v\n", err)
	}
}

// exitCode reports an error to the user, if there is anything to report, and returns the exit code.
func exitCode(err error) int {
	var failed exit
	var ours *bug
	var problems scenarios.Problems
	switch err = blamed(err, os.Args[1:]); {
	case err == nil:
		return wentWell
	case errors.Is(err, syscall.EPIPE): // the reader of the output has closed it
		return wentWell
	case errors.As(err, &failed):
		return int(failed)
	case errors.Is(err, engine.ErrAbandoned):
		fmt.Fprintf(os.Stderr, "interrupted: %s\n", harmless(err.Error()))
		return wentBad
	case errors.As(err, &ours):
		fmt.Fprintln(os.Stderr, harmless(secret.MaskURLs(ours.Error())))
		return ownFault
	case errors.As(err, &problems): // each begins with its position, where editors look for it
		fmt.Fprintln(os.Stderr, secret.MaskURLs(err.Error()))
		return badInput
	}
	tell("sim: " + harmless(secret.MaskURLs(err.Error())))
	return badInput
}

// tell writes a message to stderr, wrapped to the terminal. Indented lines are examples or excerpts, and stay as they are.
func tell(message string) {
	for line := range strings.SplitSeq(message, "\n") {
		if width := proseWidth(os.Stderr); width > 0 && strings.TrimLeft(line, " \t") == line {
			line = strings.Join(words.Lines("", line, width), "\n")
		}
		fmt.Fprintln(os.Stderr, line)
	}
}

// exit is an exit code. As an error, it means that everything has been reported already.
type exit int

func (e exit) Error() string { return fmt.Sprintf("exit code %d", int(e)) }
