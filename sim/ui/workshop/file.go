package workshop

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
)

// File returns the file in which the learner solves the task of a lesson: the world of the lesson, below the task as a comment.
func File(lesson *scenarios.Scenario, language string) string {
	return fileOf(lesson, lesson.Lesson.Task.Asks.In(language))
}

// File returns the file in which the learner solves the task, with the figures of the run.
func (s *Showing) File(language string) string {
	return fileOf(s.Rec.Scenario, s.Text(s.Lesson.Task.Asks, language))
}

// Asks returns the comment with which that file begins.
func (s *Showing) Asks(language string) string { return comment(s.Text(s.Lesson.Task.Asks, language)) }

// Heading returns what File puts above the world of a lesson.
func Heading(lesson *scenarios.Scenario, language string) string {
	return heading(lesson.Lesson.Task.Asks.In(language))
}

func fileOf(lesson *scenarios.Scenario, asks string) string {
	return heading(asks) + lesson.Lesson.Task.Starter
}

func heading(asks string) string { return comment(asks) + "\n" }

func comment(asks string) string {
	var b strings.Builder
	for _, line := range Wrap(words.Printable(strings.ReplaceAll(asks, "\n", " ")), 98) {
		b.WriteString("# " + line + "\n")
	}
	return b.String()
}

// WriteFile writes a learner's file if it does not exist or is empty. It never overwrites anything else.
func WriteFile(file, content string) error {
	if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() && info.Size() == 0 {
		return os.WriteFile(file, []byte(content), 0o644)
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	f, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	if err != nil {
		return err
	}
	_, err = f.WriteString(content)
	return errors.Join(err, f.Close())
}
