package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/guard"
	"statefulsim/cmd/sim/internal/heap"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/ui/workshop/oncall"
	"statefulsim/tui"
)

// goOnCall plays the on-call exercise. As in sim tui, a separate process draws, which this one guards.
func (l *learning) goOnCall(cmd *cobra.Command, names []string) error {
	number, err := strconv.Atoi(l.onCall)
	if err != nil {
		return flagError(cmd, fmt.Errorf("%s is not the number of an incident: try --on-call 1", words.Quoted(l.onCall)))
	}
	incident, err := oncall.Pick(number)
	switch {
	case err != nil:
		return flagError(cmd, err)
	case len(names) > 0:
		return flagError(cmd, errors.New("--on-call takes no lesson: the number alone chooses the incident"))
	case !canDraw():
		return errors.New("the on-call exercise is interactive, and needs a terminal: " +
			"run it without a pipe or a redirection, and with a TERM other than dumb")
	case guard.Inside():
		return cleanly(l.showIncident(cmd, &incident))
	}
	if err := sim.Ready(); err != nil {
		return err
	}
	return startGuarded()
}

// showIncident runs in the guarded process.
func (l *learning) showIncident(cmd *cobra.Command, incident *oncall.Incident) error {
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	screen := tui.OnCall{Language: l.language, Wrap: workshop.Wrap, NoColour: noColour()}
	result, err := playIncident(ctx, screen, incident)
	if err == nil && result.Explore {
		flags := tuiFlags{seed: oncall.Seed}
		err = showRuns(ctx, flags.options([]*scenarios.Scenario{result.Shift.Scenario()}), oncall.Seed)
	}
	switch {
	case ctx.Err() != nil:
		return exit(wentBad)
	case err != nil:
		return &bug{args: os.Args[1:], what: err.Error()}
	}
	if _, err := io.WriteString(cmd.OutOrStdout(), screen.Summary(result)); err != nil {
		return err
	}
	if d := result.Debrief; d == nil || !d.Passed() {
		return exit(wentBad)
	}
	return nil
}

func playIncident(ctx context.Context, screen tui.OnCall, in *oncall.Incident) (result tui.OnCallResult, err error) {
	heap.Spare() // a running clock leaves a copy of the recording behind at each tick
	runner := &sim.Runner{Seed: oncall.Seed}
	if screen.Shift, err = in.Begin(ctx, runner.Run); err == nil {
		result, err = screen.Run(ctx, os.Stdin, os.Stdout)
	}
	return result, errors.Join(err, runner.Close())
}
