package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/engine"
	"statefulsim/sim/engine/fleet"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/ui/workshop/site"
)

// writeSite writes lessons as web pages. It writes nothing until all pages are complete.
func (l *learning) writeSite(cmd *cobra.Command, names []string) error {
	s := site.Site{Seed: 1}
	if cmd.Flags().Changed("lang") {
		s.Language = l.language
	}
	var err error
	if s.Chapters, err = chaptersOf(names); err != nil {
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
func playAll(ctx context.Context, s *site.Site) (pages []site.Page, err error) {
	workers := fleet.Fleet{Command: workerCommand, Workers: min(runtime.NumCPU(), s.Len())}
	err = workers.Run(ctx, func(yield func(uint64) bool) {
		for i := range s.Len() {
			if !yield(uint64(i)) {
				return
			}
		}
	}, func(_ uint64, answer []byte) error {
		var p site.Page
		if err := json.Unmarshal(answer, &p); err != nil {
			return err
		}
		pages = append(pages, p)
		progressLine(fmt.Sprintf("%d of %s", len(pages), counted(s.Len(), "lesson")))
		return nil
	})
	clearLine()
	return pages, err
}

// playForSite is the work of a worker process.
func playForSite(cmd *cobra.Command, s *site.Site) error {
	if err := engine.StartAgain(os.Environ()); err != nil {
		cmd.PrintErrf("warning: runs may not repeat exactly: %v\n", err)
	}
	ctx, stop := workerContext(cmd.Context())
	defer stop()
	return serveTasks(ctx, func(ctx context.Context, i uint64) (any, error) { return s.Lesson(ctx, int(i)) })
}

// lessonOf loads a lesson of the course, or a file.
func lessonOf(name string) (workshop.Lesson, error) {
	run, err := lessons.Load(name)
	file := filepath.Base(name)
	command := quoted([]string{"sim", "learn", file})
	return workshop.Lesson{
		Name: strings.TrimSuffix(file, filepath.Ext(file)), Command: command, Run: run,
		Own: !slices.Contains(lessons.Names(), name),
	}, err
}

// chaptersOf returns the named lessons, or the whole course. Lessons of the course stay in their chapters, and files follow in the given order.
func chaptersOf(names []string) (all []workshop.Chapter, err error) {
	wanted := map[string]bool{}
	for _, name := range names {
		wanted[name] = true
	}
	add := func(c *workshop.Chapter, name string) error {
		lesson, err := lessonOf(name)
		c.Lessons = append(c.Lessons, lesson)
		return err
	}
	for _, chapter := range lessons.Course() {
		c := workshop.Chapter{Title: chapter.Title}
		for _, name := range chapter.Lessons {
			if len(names) > 0 && !wanted[name] {
				continue
			}
			delete(wanted, name)
			if err := add(&c, name); err != nil {
				return nil, err
			}
		}
		if len(c.Lessons) > 0 {
			all = append(all, c)
		}
	}
	var own workshop.Chapter
	for _, name := range names {
		if wanted[name] {
			delete(wanted, name)
			if err := add(&own, name); err != nil {
				return nil, err
			}
		}
	}
	if len(own.Lessons) > 0 {
		all = append(all, own)
	}
	return all, nil
}
