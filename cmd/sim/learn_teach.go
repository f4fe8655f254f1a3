package main

import (
	"errors"
	"io"
	"os"

	"github.com/spf13/cobra"

	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/ui/workshop/course"
)

// printNew prints a lesson to begin with.
func (l *learning) printNew(cmd *cobra.Command) error {
	_, err := io.WriteString(cmd.OutOrStdout(), workshop.NewLesson)
	return err
}

// showClass shows how far the learners have got, from their progress files.
func (l *learning) showClass(cmd *cobra.Command, files []string) error {
	if len(files) == 0 {
		return flagError(cmd, errors.New("which class? Give the progress files of the learners, or a directory with them"))
	}
	class, wrong := workshop.HandedIn(files)
	if len(class) > 0 {
		text := course.ClassReport(class, l.language, proseWidth(os.Stdout))
		if _, err := io.WriteString(cmd.OutOrStdout(), text); err != nil {
			return err
		}
	}
	if len(wrong) > 0 {
		return wrong
	}
	return nil
}
