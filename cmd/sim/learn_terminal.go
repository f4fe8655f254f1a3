package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/guard"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/ui/workshop/course"
	"statefulsim/tui"
	"statefulsim/tui/learn"
)

// terminal shows the course, or a lesson, in the terminal. As in sim tui, a separate process draws, which this one guards. Without a terminal it
// prints them.
func (l *learning) terminal(cmd *cobra.Command, names []string) error {
	if len(names) > 1 {
		return errors.New("the terminal shows one lesson at a time: name one, or none for the course")
	}
	var lesson *scenarios.Scenario
	var err error
	if len(names) == 1 {
		if lesson, err = lessons.Load(names[0]); err != nil {
			return err
		}
	}
	if err := l.findDir(); err != nil {
		return err
	}
	progress, err := workshop.ReadProgress(filepath.Join(l.dir, workshop.ProgressFile))
	switch {
	case err != nil:
		return err
	case !canDraw():
		return l.print(cmd, lesson, names, progress)
	case guard.Inside():
		return cleanly(l.show(cmd, lesson, progress))
	}
	if err := sim.Ready(); err != nil {
		return err
	}
	return startGuarded()
}

// findDir sets the learner's directory if no option names one.
func (l *learning) findDir() error {
	if l.dir != "" {
		return nil
	}
	home, err := os.UserHomeDir()
	if err != nil {
		return fmt.Errorf("there is no home directory for your files (%w): name a directory with --dir", err)
	}
	l.dir = filepath.Join(home, workshop.HomeDir)
	return nil
}

// print prints the course, or a lesson.
func (l *learning) print(cmd *cobra.Command, lesson *scenarios.Scenario, names []string, progress *workshop.Progress) error {
	text := ""
	if lesson == nil {
		text = learn.Course(progress, l.language)
	} else {
		makeRepeatable(cmd)
		ctx, stop := interruptible(cmd.Context())
		defer stop()
		showing, err := workshop.Show(ctx, lesson, 1)
		if err != nil {
			return err
		}
		text = learn.Lesson(showing, quoted(names), l.language)
	}
	_, err := io.WriteString(cmd.OutOrStdout(), text)
	return err
}

// show runs in the guarded process.
func (l *learning) show(cmd *cobra.Command, lesson *scenarios.Scenario, progress *workshop.Progress) error {
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	err := learn.Run(ctx, learn.Options{
		Lesson: lesson, Language: l.language, Dir: l.dir, Learner: userName(), Progress: progress,
		Read: course.ReadSolution, Edit: tui.Editor, Watch: watch,
		Now:      func() time.Time { return time.Now().Truncate(time.Second) },
		NoColour: noColour(),
	}, os.Stdin, os.Stdout)
	switch {
	case ctx.Err() != nil:
		return exit(wentBad)
	case err != nil && !errors.Is(err, context.Canceled):
		return &bug{args: os.Args[1:], what: err.Error()}
	}
	return nil
}

// userName returns the name of the user, for the progress file that a teacher may collect.
func userName() string {
	u, err := user.Current()
	if err != nil {
		return ""
	}
	if name, _, _ := strings.Cut(u.Name, ","); name != "" {
		return name
	}
	return u.Username
}

// watch returns the command that shows the run of a file with a seed.
func watch(file string, seed int) *exec.Cmd {
	cmd := onTerminal(exec.Command(ownProgram(), "tui", file, "--seed", strconv.Itoa(seed)))
	cmd.Env = guard.Outside()
	return cmd
}

// onTerminal gives a command the terminal. Its messages go there too, because what this process writes to stderr is kept until the end.
func onTerminal(cmd *exec.Cmd) *exec.Cmd {
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stdout
	return cmd
}
