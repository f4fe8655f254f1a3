package main

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/sim"
	"statefulsim/sim/ui/workshop/course"
	"statefulsim/sim/ui/workshop/handbook"
	"statefulsim/tui"
)

// writeHandbook writes the handbook for teachers, with its slides. It writes nothing until everything is complete.
func (l *learning) writeHandbook(cmd *cobra.Command, names []string) error {
	start, err := startMinute(l.start)
	if err != nil {
		return flagError(cmd, err)
	}
	into := output.Folder{Flag: "handbook", Dir: l.handbook, Holds: "a file of a handbook", Is: handbook.IsFile}
	if err := into.Look(); err != nil {
		return err
	}
	chapters, err := course.Chapters(names)
	if err != nil {
		return err
	}
	h := handbook.Handbook{Seed: 1, Language: l.language, Chapters: chapters, Start: start}
	h.Sketch = func(rec *sim.Recording) handbook.Sketch {
		return tui.NewPicture(rec, tui.Look{Chinese: l.language == "zh"}).Draw
	}
	makeRepeatable(cmd)
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	played, all := 0, 0
	files, err := h.Files(ctx, func(lesson, of int) {
		played, all = lesson-1, of
		progressLine(fmt.Sprintf("lesson %d of %d", lesson, of))
	})
	clearLine()
	switch {
	case ctx.Err() != nil:
		return interrupted("after %d of %s; nothing was written", played, counted(all, "lesson"))
	case err != nil:
		return blamed(err, os.Args[1:])
	}
	err = into.Fill(func(yield func(string, []byte) bool) {
		for i := 0; i < len(files) && yield(files[i].Name, files[i].Content); i++ {
		}
	})
	if err != nil {
		return err
	}
	const pages = 2 // the other files are slides
	_, err = fmt.Fprintf(cmd.OutOrStdout(), "%s and %s written; open %s in a browser and print it\npresent with %s\n",
		counted(all, "lesson"), counted(len(files)-pages, "slide"),
		harmless(filepath.Join(l.handbook, handbook.Index)), harmless(filepath.Join(l.handbook, handbook.Slides)))
	return err
}
