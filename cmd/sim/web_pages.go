package main

import (
	"context"

	"statefulsim/sim/ui/web"
	"statefulsim/sim/ui/workshop/course"
	"statefulsim/sim/ui/workshop/site"
)

// hostedCourse returns the whole course as a part of the site.
func hostedCourse() (*site.Site, error) {
	chapters, err := course.Chapters(nil)
	return &site.Site{Chapters: chapters, Seed: 1, Hosted: true}, err
}

// addCourse lets worker processes play the lessons, and puts their pages into a site.
func addCourse(ctx context.Context, to *web.Site) error {
	hosted, err := hostedCourse()
	if err != nil {
		return err
	}
	pages, err := playAll(ctx, hosted)
	if err != nil {
		return err
	}
	return to.AddCourse(hosted, pages)
}
