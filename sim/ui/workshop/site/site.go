// Package site writes lessons as web pages. They work offline, opened from a disk, so everything that a page shows was recorded when it was written.
package site

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"unicode"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/ui/workshop"
)

// A course in parts.
type (
	Chapter = workshop.Chapter
	Lesson  = workshop.Lesson
)

// Site is a folder of pages.
type Site struct {
	Chapters []Chapter
	Language string // which one pages show first; "" leaves that to the browser
	Seed     uint64

	// Hosted says that the folder is in that of the simulator for the browser. Its pages then check the reader's own solutions, and share the files
	// of Shared. They have no Content-Security-Policy, because they get that of the whole site. Only lessons of the course can be hosted.
	Hosted bool
}

// Page is a file of the site.
type Page struct {
	Name    string
	Content []byte
}

// Index is the name of the page that lists the lessons.
const Index = "index.html"

// Mark is how each page begins. It distinguishes the files of a site from others.
const Mark = "<!doctype html>\n<!-- written by sim learn --site -->\n"

// entry is a lesson with its place in the site.
type entry struct {
	Lesson
	File    string
	Chapter lang.Text
	Next    *entry // nil after the last one
}

// Title returns the title of the lesson.
func (e *entry) Title() lang.Text { return e.Run.Lesson.Title }

// Minutes returns how long the lesson takes.
func (e *entry) Minutes() int { return e.Run.Lesson.Minutes }

// Key returns the name under which browsers keep what the reader has done.
func (e *entry) Key() string { return "sim-learn:" + strings.TrimSuffix(e.File, ".html") }

// Len returns the number of lessons.
func (s *Site) Len() int {
	_, all := s.entries()
	return len(all)
}

// Lesson plays a lesson, and returns its page. Lessons count from 0.
func (s *Site) Lesson(ctx context.Context, number int) (*Page, error) {
	_, all := s.entries()
	e := all[number]
	r, err := record(ctx, e.Run, s.Seed)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", words.Printable(e.Name), err)
	}
	page, err := s.lesson(e, r)
	return &Page{e.File, page}, err
}

// Contents returns the page that lists the lessons.
func (s *Site) Contents() (*Page, error) {
	chapters, _ := s.entries()
	page, err := s.index(chapters)
	return &Page{Index, page}, err
}

// entries gives each lesson its place.
func (s *Site) entries() (chapters []chapter, all []*entry) {
	taken := map[string]bool{Index: true}
	for _, c := range s.Chapters {
		part := chapter{Title: c.Title}
		for _, l := range c.Lessons {
			e := &entry{Lesson: l, Chapter: c.Title, File: fileOf(l.Name, taken)}
			if len(all) > 0 {
				all[len(all)-1].Next = e
			}
			all, part.Lessons = append(all, e), append(part.Lessons, e)
		}
		chapters = append(chapters, part)
	}
	return chapters, all
}

// fileOf returns a name for the page of a lesson that is not taken, and that needs no escaping in an address.
func fileOf(lesson string, taken map[string]bool) string {
	plain := strings.Map(func(r rune) rune {
		if r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return '-'
	}, lesson)
	name := plain + ".html"
	for i := 2; taken[strings.ToLower(name)]; i++ { // some file systems ignore case
		name = fmt.Sprintf("%s-%d.html", plain, i)
	}
	taken[strings.ToLower(name)] = true
	return name
}

// IsPage reports whether a file was written as a page of a site.
func IsPage(content []byte) bool { return bytes.HasPrefix(content, []byte(Mark)) }
