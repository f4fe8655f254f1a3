package web

import (
	"slices"

	"statefulsim/sim/ui/web/internal/manual"
	"statefulsim/sim/ui/workshop/site"
)

// AddCourse puts a hosted course into the site. lessons are its pages, which take long to make, so the caller may spread them over processes.
func (s *Site) AddCourse(course *site.Site, lessons []site.Page) error {
	index, err := course.Contents()
	if err != nil {
		return err
	}
	for _, p := range slices.Concat(lessons, course.Shared(), []site.Page{*index}) {
		s.Add("learn/"+p.Name, p.Content)
	}
	return nil
}

// AddManual puts the manual into the site.
func (s *Site) AddManual() error {
	files, err := manual.Files(s.address.Repository)
	if err != nil {
		return err
	}
	for name, content := range files {
		s.Add("docs/"+name, content)
	}
	return nil
}
