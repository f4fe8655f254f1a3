package main

import (
	"context"
	"errors"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/guard"
	"statefulsim/scenarios/objects"
	"statefulsim/sim"
	"statefulsim/sim/serve/launch"
	"statefulsim/tui"
)

// runGuarded runs sim serve --tui in a separate process, as sim tui does, so that the terminal is restored however that ends.
func (f *serveFlags) runGuarded(cmd *cobra.Command, names []string) error {
	if guard.Inside() {
		cmd.SetErr(os.Stdout) // the parent shows stderr only at the end
		return cleanly(f.run(cmd, names))
	}
	if slices.Contains(names, objects.Stdin) || f.from.file == objects.Stdin {
		return flagError(cmd, errors.New("--tui reads the keyboard from stdin, so it cannot read manifests from there; name a file"))
	}
	if what := noTerminal(); what != "" {
		return errors.New("--" + what + "\n\nWithout --tui, sim serve prints what happens, and takes commands from sim do")
	}
	return startGuarded()
}

// watch shows the session on the terminal. Whichever of the two ends first ends the other. The session is kept even if the terminal fails.
func (f *serveFlags) watch(ctx context.Context, server *launch.Server, a tui.Attached) (*sim.Recording, error) {
	a.World, a.NoColour = server, noColour()
	ctx, closeScreen := context.WithCancel(ctx)
	closed := make(chan error)
	go func() {
		err := tui.Attach(ctx, a, os.Stdin, os.Stdout)
		server.Stop()
		closed <- err
	}()
	rec, err := server.Wait(func(string) {})
	closeScreen()
	if failed := <-closed; failed != nil {
		f.world.Bugs(failed)
	}
	return rec, err
}
