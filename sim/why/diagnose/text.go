package diagnose

import (
	"fmt"
	"io"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/sim/why"
)

// Write writes the answer as text, in lines of at most so many columns. Notes follow the findings,
// unless they put the findings in doubt. If nothing is stuck, the notes are the answer and come first.
func (a *Answer) Write(out io.Writer, width int) error {
	var notes []string
	a.finder.Bugs.Do("the notes", func() { notes = a.Notes() })
	fine, bugs := a.Fine, a.Bugs()
	if len(bugs) > 0 {
		fine = "cannot tell whether anything is stuck"
	}
	if err := a.write(out, width, fine, notes); err != nil {
		return err
	}
	_, err := io.WriteString(out, bugs.Text(width))
	return err
}

func (a *Answer) write(out io.Writer, width int, fine string, notes []string) error {
	if len(a.Findings) == 0 && !a.dump {
		if err := paragraphs(out, width, notes...); err != nil {
			return err
		}
		_, err := fmt.Fprintln(out, fine)
		return err
	}
	if doubts := a.doubts.Until(a.At).AgainstFindings().Sentences(); len(doubts) > 0 && !a.dump {
		notes = slices.DeleteFunc(notes, func(note string) bool { return slices.Contains(doubts, note) })
		const caution = "The real database may not have the problems below. Check its state before you apply a fix."
		if err := paragraphs(out, width, append(doubts, caution)...); err != nil {
			return err
		}
	}
	if a.Earlier != "" {
		if err := paragraphs(out, width, a.Earlier); err != nil {
			return err
		}
	}
	if a.silent != "" {
		if err := paragraphs(out, width, a.silent); err != nil {
			return err
		}
	}
	if len(a.Findings) == 0 {
		if err := prose(out, width, "", fine); err != nil {
			return err
		}
	}
	if err := why.Text(out, a.Findings, width); err != nil {
		return err
	}
	for _, note := range notes {
		if err := prose(out, width, "note: ", note); err != nil {
			return err
		}
	}
	return nil
}

// paragraphs writes each text as prose, with an empty line after it.
func paragraphs(out io.Writer, width int, texts ...string) error {
	for _, text := range texts {
		if err := prose(out, width, "", text); err != nil {
			return err
		}
		if _, err := fmt.Fprintln(out); err != nil {
			return err
		}
	}
	return nil
}

// prose writes text in lines that fit.
func prose(out io.Writer, width int, mark, text string) error {
	for _, line := range words.Lines(mark, text, width) {
		if _, err := fmt.Fprintln(out, line); err != nil {
			return err
		}
	}
	return nil
}
