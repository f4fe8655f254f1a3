// Package film writes the screens of a terminal as a film: an animated SVG, which a README or a chat can show directly, or a recording for
// asciinema's players.
package film

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"
)

// Film is a sequence of terminal screens.
type Film struct {
	Width, Height int // in cells
	Title         string
	Frames        []Frame
}

// Frame is a screen, and how long it is shown.
type Frame struct {
	Screen string // lines with escape sequences for colours
	For    time.Duration
}

// Length returns the duration of the film.
func (f *Film) Length() (all time.Duration) {
	for i := range f.Frames {
		all += f.Frames[i].For
	}
	return all
}

// Write writes the film in the format that the file name asks for.
func (f *Film) Write(w io.Writer, name string) error {
	if strings.HasSuffix(name, ".svg") {
		return f.SVG(w)
	}
	return f.Cast(w)
}

// Cast writes the film as an asciicast, version 2 (docs.asciinema.org/manual/asciicast/v2).
func (f *Film) Cast(w io.Writer) error {
	header, err := json.Marshal(map[string]any{"version": 2, "width": f.Width, "height": f.Height, "title": f.Title, "env": map[string]string{"TERM": "xterm-256color"}})
	if err != nil {
		return err
	}
	if _, err := fmt.Fprintf(w, "%s\n", header); err != nil {
		return err
	}
	at, before := time.Duration(0), []string(nil)
	for i := range f.Frames {
		lines := strings.Split(f.Frames[i].Screen, "\n")
		text, err := json.Marshal(changed(before, lines))
		if err != nil {
			return err
		}
		if _, err := fmt.Fprintf(w, "[%.3f, \"o\", %s]\n", at.Seconds(), text); err != nil {
			return err
		}
		at, before = at+f.Frames[i].For, lines
	}
	_, err = fmt.Fprintf(w, "[%.3f, \"o\", \"\"]\n", at.Seconds())
	return err
}

// changed draws only the lines that differ from the previous screen.
func changed(before, lines []string) string {
	var b strings.Builder
	if before == nil {
		b.WriteString("\x1b[?25l\x1b[2J")
	}
	for y, line := range lines {
		if y >= len(before) || before[y] != line {
			fmt.Fprintf(&b, "\x1b[%d;1H\x1b[2K%s\x1b[0m", y+1, line)
		}
	}
	return b.String()
}
