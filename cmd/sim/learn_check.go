package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/lessons"
	"statefulsim/scenarios/source"
	"statefulsim/sim/engine"
	"statefulsim/sim/ui/workshop"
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
	solution, err := attempt(lesson, l.check)
	if err != nil {
		return err
	}
	for _, warning := range solution.Warnings {
		cmd.PrintErrf("warning: %v\n", warning)
	}
	if err := engine.StartAgain(os.Environ()); err != nil {
		cmd.PrintErrf("warning: runs may not repeat exactly: %v\n", err)
	}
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
	if err := tellVerdict(cmd.OutOrStdout(), j, l.check, l.language); err != nil || j.Solved {
		return err
	}
	return exit(wentBad)
}

var (
	seeWhatHappens = lang.Text{"en": "see what happens: %s\n", "zh": "查看经过：%s\n"}
	manyTryThis    = lang.Text{"en": "many people try this (%s):\n  %s\n", "zh": "很多人都会这样试（%s）：\n  %s\n"}
)

// tellVerdict prints what a solution achieves: everything, or what holds in the first run that went wrong, and what does not.
func tellVerdict(w io.Writer, j *workshop.Judgement, file, language string) error {
	var b strings.Builder
	b.WriteString(j.Headline().In(language) + "\n")
	for _, line := range j.Drills {
		b.WriteString(words.Printable(line) + "\n")
	}
	for _, p := range j.Points() {
		fmt.Fprintf(&b, "  %s %s\n", p.Sign(), words.Printable(p.Name.In(language)))
		if p.Why != "" {
			for _, line := range words.Lines("      ", p.Reason.In(language), proseWidth(os.Stdout)) {
				b.WriteString(words.Printable(line) + "\n")
			}
		}
		for _, line := range p.Try {
			b.WriteString("        " + words.Printable(line) + "\n")
		}
	}
	if _, err := scenarios.Load(file, scenarios.Choice{}); err == nil && j.Failed != nil {
		fmt.Fprintf(&b, seeWhatHappens.In(language), quoted([]string{"sim", "tui", file, "--seed", fmt.Sprint(j.Seeds)}))
	}
	if j.Usual != nil {
		fmt.Fprintf(&b, manyTryThis.In(language), words.Printable(j.Usual.Says.In(language)), harmless(j.Usual.Reply.In(language)))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// attempt reads a learner's file.
func attempt(lesson *scenarios.Scenario, file string) (*scenarios.Scenario, error) {
	data, err := source.ReadFile(file, source.MaxBytes)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, scenarios.Problems{{Pos: scenarios.Pos{File: file}, What: "the file does not exist",
			Cure: "sim learn writes one for each task into your directory; --check takes its path"}}
	}
	if err != nil {
		return nil, scenarios.Problems{{Pos: scenarios.Pos{File: file}, What: "the file cannot be read: " + source.Cause(err).Error()}}
	}
	root, err := os.OpenRoot(filepath.Dir(file))
	if err != nil {
		return nil, err
	}
	defer root.Close()
	return parser.Attempt(lesson, filepath.ToSlash(file), data, root.FS())
}
