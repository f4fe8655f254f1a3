package main

import (
	"context"
	"path"

	"statefulsim/sim/web"
	"statefulsim/sim/web/manual"
	"statefulsim/sim/workshop/site"
)

// hostedCourse returns the whole course as a part of the site.
func hostedCourse() (*site.Site, error) {
	chapters, err := chaptersOf(nil)
	return &site.Site{Chapters: chapters, Seed: 1, Hosted: true}, err
}

// addCourse lets worker processes play the lessons, and puts their pages into a site.
func addCourse(ctx context.Context, to *web.Site) error {
	course, err := hostedCourse()
	if err != nil {
		return err
	}
	pages, err := playAll(ctx, course)
	if err != nil {
		return err
	}
	index, err := course.Contents()
	if err != nil {
		return err
	}
	for _, p := range append(append(pages, *index), course.Shared()...) {
		to.Add(path.Join(web.CourseDir, p.Name), p.Content)
	}
	return nil
}

func addManual(to *web.Site) error {
	files, err := manual.Files()
	for name, content := range files {
		to.Add(path.Join(web.ManualDir, name), content)
	}
	return err
}
