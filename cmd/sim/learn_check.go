package main

import (
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/ui/workshop/course"
)

// checkFile checks the solution in a file.
func (l *learning) checkFile(cmd *cobra.Command, names []string) error {
	if len(names) != 1 {
		return flagError(cmd, fmt.Errorf("which lesson does the file solve? Write: %s LESSON --check %s", cmd.CommandPath(), quoted([]string{l.check})))
	}
	lesson, err := lessons.Load(names[0])
	if err != nil {
		return err
	}
	solution, err := course.ReadSolution(lesson, l.check)
	if err != nil {
		return err
	}
	for _, warning := range solution.Warnings {
		cmd.PrintErrf("warning: %v\n", warning)
	}
	makeRepeatable(cmd)
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	task, run, of := &lesson.Lesson.Task, 0, 0
	j, err := workshop.Judge(ctx, task, solution, func(s workshop.Stage) {
		if now, all := s.Run(task); all > 0 {
			run, of = now, all
			progressLine(fmt.Sprintf("run %d of %d", now, all))
		}
	})
	clearLine()
	switch {
	case ctx.Err() != nil:
		return interrupted("in run %d of %d", run, of)
	case err != nil:
		return blamed(err, os.Args[1:])
	}
	verdict := course.Verdict(j, l.check, l.language, proseWidth(os.Stdout))
	if _, err := io.WriteString(cmd.OutOrStdout(), verdict); err != nil || j.Solved {
		return err
	}
	return exit(wentBad)
}
