package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/controller/words"
	"statefulsim/sim/ui/workshop/course"
	"statefulsim/sim/ui/workshop/deck"
)

// writeWorkshop writes a workshop as one HTML file, and prints its timetable.
func (l *learning) writeWorkshop(cmd *cobra.Command, names []string) error {
	// Without this check, a forgotten file name would make a lesson's name or file the output.
	if !slices.Contains([]string{".html", ".htm"}, strings.ToLower(filepath.Ext(l.workshop))) {
		return flagError(cmd, fmt.Errorf("--workshop takes the HTML file to write, such as workshop.html, not %s",
			words.Quoted(l.workshop)))
	}
	start, badStart := startMinute(l.start)
	length, badLength := lengthMinutes(l.length)
	if err := cmp.Or(badStart, badLength); err != nil {
		return flagError(cmd, err)
	}
	taught, err := course.Lessons(names)
	if err != nil {
		return err
	}
	agenda, err := deck.Plan(taught, length)
	if err != nil {
		return fmt.Errorf("--length %s: %w", l.length, err)
	}
	makeRepeatable(cmd)
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	out, err := output.New("--workshop", l.workshop)
	if err != nil {
		return err
	}
	defer out.Discard()
	d := &deck.Deck{Language: l.language, Start: start}
	err = d.AddWorkshop(ctx, agenda, func(part, of int) { progressLine(fmt.Sprintf("part %d of %d", part, of)) })
	clearLine()
	switch {
	case ctx.Err() != nil:
		return interrupted("before the workshop was complete; nothing was written")
	case err != nil:
		return blamed(err, os.Args[1:])
	}
	if err := out.Finish(d.Write); err != nil {
		return err
	}
	var b strings.Builder
	for _, entry := range d.Timetable(agenda) {
		fmt.Fprintf(&b, "%s  %s\n", entry.From, words.Printable(entry.Title))
	}
	fmt.Fprintf(&b, "\n%s written; open %s in a browser, and press S for the speaker notes\n",
		counted(d.Len(), "slide"), harmless(l.workshop))
	_, err = io.WriteString(cmd.OutOrStdout(), b.String())
	return err
}

// unusedPlanFlag reports a flag of the time plan in a command that writes no such plan.
func unusedPlanFlag(cmd *cobra.Command) error {
	switch given := cmd.Flags().Changed; {
	case given("length") && !given("workshop"):
		return errors.New("--length is the length of a workshop; add --workshop workshop.html")
	case given("start") && !given("workshop") && !given("handbook"):
		return errors.New("--start is when a time plan begins; add --workshop workshop.html or --handbook DIRECTORY")
	}
	return nil
}

// startMinute reads --start as minutes since midnight.
func startMinute(text string) (int, error) {
	at, err := time.Parse("15:04", cmp.Or(text, "00:00"))
	if err != nil {
		return 0, fmt.Errorf("--start takes a time of day, such as 09:30 or 14:00, not %s", words.Quoted(text))
	}
	return at.Hour()*60 + at.Minute(), nil
}

// lengthMinutes reads --length. A number without a unit counts minutes.
func lengthMinutes(text string) (int, error) {
	length, err := time.ParseDuration(text)
	if err != nil {
		length, err = time.ParseDuration(strings.TrimSuffix(text, "min") + "m")
	}
	switch {
	case err != nil || length <= 0 || length%time.Minute != 0:
		return 0, fmt.Errorf("--length takes whole minutes or hours, such as 90m or 2h30m, not %s", words.Quoted(text))
	case length > deck.Longest*time.Minute:
		return 0, fmt.Errorf("--length %s: a workshop lasts at most %dh; write one for each day, and name its lessons",
			text, deck.Longest/60)
	}
	return int(length / time.Minute), nil
}
