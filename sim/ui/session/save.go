package session

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"statefulsim/scenarios/lang/printer"
	"statefulsim/sim/record"
)

// File is a session as a scenario that replays exactly: with the same seed, it gives a trace with the same hash.
type File struct {
	Text []byte
	Seed uint64

	commands string
}

// File returns the session as it is now. rec is its run.
func (s *Session) File(rec *record.Recording) (File, error) { return s.FileBy("sim tui", rec) }

// FileBy is File for another program than the terminal.
func (s *Session) FileBy(writer string, rec *record.Recording) (File, error) {
	var text bytes.Buffer
	err := printer.WriteExactly(&text, s.Scenario(), s.origin(writer, rec))
	return File{text.Bytes(), rec.Seed, written(s.Commands())}, err
}

// Saved notes that a file was stored. The session may have changed since the file was made.
func (s *Session) Saved(f File) {
	s.saved = append(slices.Clip(s.saved), f.commands)
}

// Unsaved returns how many commands of all branches would be lost if the session were closed.
func (s *Session) Unsaved() int {
	unsaved := map[string]bool{} // branches share their first commands
	for _, b := range s.Branches() {
		if slices.Contains(s.saved, written(b.Commands)) {
			continue
		}
		for i := range b.Commands {
			unsaved[written(b.Commands[:i+1])] = true
		}
	}
	return len(unsaved)
}

// FileName suggests where to save the session, with a new name each time.
func (s *Session) FileName() string {
	if len(s.saved) > 0 {
		return fmt.Sprintf("%s-session-%d.yaml", s.Base.Name, len(s.saved)+1)
	}
	return s.Base.Name + "-session.yaml"
}

// origin says where a written scenario comes from, and how to replay it.
func (s *Session) origin(writer string, rec *record.Recording) string {
	var b strings.Builder
	b.WriteString("Written by " + writer + " from " + s.Base.File)
	if s.Base.Variant != "" {
		b.WriteString(", variant " + s.Base.Variant)
	}
	commands := s.Commands()
	if len(commands) == 0 {
		b.WriteString(".\n")
	} else {
		b.WriteString(", with these commands:\n")
	}
	for _, d := range commands {
		fmt.Fprintf(&b, "  %v %s\n", d.At, d.Text())
	}
	if s.Base.Served {
		b.WriteString("It has every write in full, including those of Secrets.\n")
	}
	fmt.Fprintf(&b, "To replay this file: sim run FILE --seed %d\nThe SHA-256 of its trace was %s", rec.Seed, rec.Hash)
	b.WriteString("\nWith --format json, sim run prints that hash as traceSHA256.")
	return b.String()
}
