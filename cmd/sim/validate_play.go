package main

import (
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/ui/workshop"
)

// rehearsals is how many seeds play a lesson for its author.
const rehearsals = 20

// playLesson plays the lesson in a file as a class would. It prints what people would stumble over, and returns whether there is nothing.
func playLesson(cmd *cobra.Command, s *scenarios.Scenario) (well bool, err error) {
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	defer clearLine()
	run, of := 0, 0
	problems, err := workshop.Rehearse(ctx, s, rehearsals, func(now, all int) {
		run, of = now, all
		progressLine(fmt.Sprintf("%s: run %d of %d", words.Printable(s.File), now, all))
	})
	clearLine()
	switch {
	case ctx.Err() != nil:
		return false, interrupted("in run %d of %d of %s", run, of, s.File)
	case err != nil:
		return false, fmt.Errorf("%s: %w", words.Printable(s.File), blamed(err, os.Args[1:]))
	}
	for _, p := range problems {
		if _, err := fmt.Fprintln(cmd.OutOrStdout(), p); err != nil {
			return false, err
		}
	}
	return len(problems) == 0, nil
}
