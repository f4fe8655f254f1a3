package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"runtime"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/controller/words"
	"statefulsim/sim/engine/fleet"
	"statefulsim/sim/ui/workshop/course"
	"statefulsim/sim/ui/workshop/site"
)

// writeSite writes lessons as web pages. It writes nothing until all pages are complete.
func (l *learning) writeSite(cmd *cobra.Command, names []string) error {
	s := site.Site{Seed: 1}
	if cmd.Flags().Changed("lang") {
		s.Language = l.language
	}
	var err error
	if s.Chapters, err = course.Chapters(names); err != nil {
		return err
	}
	if l.worker {
		return playForSite(cmd, &s)
	}
	into := output.Folder{Flag: "site", Dir: l.site, Holds: "a page of such a site", Is: site.IsPage}
	if err := into.Look(); err != nil {
		return err
	}
	ctx, stop := interruptible(cmd.Context())
	defer stop()
	pages, err := playAll(ctx, &s)
	switch {
	case ctx.Err() != nil:
		return interrupted("after %d of %s; nothing was written", len(pages), counted(s.Len(), "lesson"))
	case err != nil:
		return blamed(err, os.Args[1:])
	}
	index, err := s.Contents()
	if err != nil {
		return err
	}
	pages = append(pages, *index)
	err = into.Fill(func(yield func(string, []byte) bool) {
		for i := 0; i < len(pages) && yield(pages[i].Name, pages[i].Content); i++ {
		}
	})
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(cmd.OutOrStdout(), "%s written; open %s in a browser\n", counted(s.Len(), "lesson"), harmless(filepath.Join(l.site, site.Index)))
	return err
}

// playAll lets worker processes play the lessons, and returns their pages.
func playAll(ctx context.Context, s *site.Site) ([]site.Page, error) {
	defer clearLine()
	progress := countTo(s.Len(), words.Plural(s.Len(), "lesson", "lessons"))
	return fleet.Collect[site.Page](ctx, workers(runtime.NumCPU()).AtMost(s.Len()), fleet.Numbers(s.Len()), progress)
}

// playForSite is the work of a worker process.
func playForSite(cmd *cobra.Command, s *site.Site) error {
	makeRepeatable(cmd)
	ctx, stop := workerContext(cmd.Context())
	defer stop()
	return serveTasks(ctx, fleet.Indexed(s.Lesson))
}
