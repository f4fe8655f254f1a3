package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"

	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/serve/launch"
)

// interrupts has the signals that ask sim serve to end. Unlike in other commands, the second does not end the process, which has a session to save.
type interrupts chan os.Signal

func newInterrupts() (all interrupts, release func()) {
	all = make(interrupts, 2)
	signal.Notify(all, stopSignals()...)
	signal.Ignore(syscall.SIGPIPE) // a reader may want only the line with KUBECONFIG
	return all, func() { signal.Stop(all) }
}

// next returns a context that the next signal cancels.
func (all interrupts) next(parent context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(parent)
	done := make(chan struct{})
	go func() {
		defer close(done)
		select {
		case <-all:
			cancel()
		case <-ctx.Done():
		}
	}()
	return ctx, func() {
		cancel()
		<-done
	}
}

// end reports on a session that is over, saves it and replays it.
func (f *serveFlags) end(cmd *cobra.Command, rec *sim.Recording, interrupts interrupts) error {
	summary, held := launch.Summary(rec)
	fmt.Println(summary)
	if !f.world.Unsaved {
		file, err := f.keep(rec)
		if err != nil {
			return err
		}
		ctx, stop := interrupts.next(cmd.Context())
		defer stop()
		context.AfterFunc(ctx, func() { signal.Stop(interrupts) }) // nothing can be lost any more
		if err := replay(ctx, cmd, file, rec); err != nil {
			return err
		}
	}
	if f.bugs.Load() > 0 {
		return exit(ownFault)
	}
	if !held {
		return exit(wentBad)
	}
	return nil
}

// rescue saves what there is of a session that an error has ended, and returns the error to report.
func (f *serveFlags) rescue(rec *sim.Recording, cause error) error {
	if rec != nil && !f.world.Unsaved {
		if _, err := f.keep(rec); err != nil {
			tell("sim: " + harmless(err.Error()))
		}
	}
	return blamed(cause, os.Args[1:])
}

// keep saves a session, and says where.
func (f *serveFlags) keep(rec *sim.Recording) (file string, err error) {
	if file, err = f.journal.Save(rec); err == nil {
		fmt.Printf("Saved as %s. Only you can read it, since it may hold Secrets.\n", harmless(file))
		fmt.Printf("To see it again: %s\n", quoted([]string{"sim", "run", file, "--seed", fmt.Sprint(rec.Seed)}))
	}
	return file, err
}

// replay runs the file of a session, and compares the traces.
func replay(ctx context.Context, cmd *cobra.Command, file string, session *sim.Recording) error {
	cmd.PrintErrln("Replaying it. Ctrl-C skips that.")
	s, err := launch.Saved(file)
	if err != nil {
		return &bug{args: os.Args[1:], what: "the saved session cannot be read: " + err.Error()}
	}
	again, err := simulate(ctx, s, sim.Options{Seed: session.Seed})
	switch {
	case err != nil:
		return blamed(err, os.Args[1:])
	case again.Interrupted:
		return interrupted("at %s of the replay: the session is saved, but not checked", words.Span(again.Virtual))
	case again.Hash == session.Hash:
		fmt.Printf("The replay gave the same trace: %.16s\n", again.Hash)
		return nil
	case session.Disturbed || again.Disturbed:
		tell("The replay gave another trace, because this computer was too busy to keep raft's goroutines in order.")
		return exit(wentBad)
	}
	return &bug{args: os.Args[1:], what: fmt.Sprintf("the replay of %s gave the trace %.16s, but the session had %.16s", file, again.Hash, session.Hash)}
}
