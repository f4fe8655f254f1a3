// Package handbook writes a handbook for teachers: a page to print, and slides with the questions and the runs of the lessons.
package handbook

import (
	"bytes"
	"context"
	"embed"
	"fmt"
	"html/template"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/workshop"
)

// Handbook is a handbook to be written.
type Handbook struct {
	Chapters []Chapter
	Language string
	Seed     uint64
}

// A course in parts.
type (
	Chapter = workshop.Chapter
	Lesson  = workshop.Lesson
)

// File is a file of the handbook.
type File struct {
	Name    string
	Content []byte
}

// Index is the name of the page.
const Index = "handbook.html"

// Each file begins with a mark that distinguishes it from the files of others.
const (
	pageMark = "<!doctype html>\n<!-- written by sim learn for teachers -->\n"
	svgMark  = "<!-- written by sim learn for teachers -->\n"
)

// MarkLength is how many bytes IsFile needs.
const MarkLength = len(pageMark)

// IsFile reports whether a file that begins like this is part of a handbook.
func IsFile(head []byte) bool {
	return bytes.HasPrefix(head, []byte(pageMark)) || bytes.HasPrefix(head, []byte(svgMark))
}

//go:embed parts
var parts embed.FS

// page is the data for the template.
type page struct {
	*Handbook
	Chapters []chapter
	Plan     plan
	Style    template.CSS
	Prepare  template.HTML
}

type chapter struct {
	Title   string
	Lessons []*lesson
}

// Files plays the lessons, and returns the page and the slides. progress is called before each lesson.
func (h *Handbook) Files(ctx context.Context, progress func(lesson, of int)) (files []File, err error) {
	p, all, number := &page{Handbook: h, Plan: h.plan()}, 0, 0
	for _, c := range h.Chapters {
		all += len(c.Lessons)
	}
	for _, c := range h.Chapters {
		part := chapter{Title: h.say(c.Title)}
		for _, l := range c.Lessons {
			number++
			progress(number, all)
			played, err := h.play(ctx, l, number)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", words.Printable(l.Name), err)
			}
			part.Lessons = append(part.Lessons, played)
			for _, picture := range played.Pictures {
				files = append(files, File{picture.Name, picture.SVG})
			}
		}
		p.Chapters = append(p.Chapters, part)
	}
	text, err := p.write()
	return append(files, File{Index, text}), err
}

func (p *page) write() ([]byte, error) {
	style, err := parts.ReadFile("parts/style.css")
	if err != nil {
		return nil, err
	}
	prepare, err := parts.ReadFile("parts/prepare." + p.Language + ".html")
	if err != nil {
		return nil, err
	}
	p.Style, p.Prepare = template.CSS(style), template.HTML(prepare)
	t, err := template.New("").Funcs(template.FuncMap{"digit": digit, "t": p.phrase}).ParseFS(parts, "parts/handbook.html")
	if err != nil {
		return nil, err
	}
	b := bytes.NewBufferString(pageMark)
	err = t.ExecuteTemplate(b, "handbook.html", p)
	return b.Bytes(), err
}

// say returns a text in the language of the handbook.
func (h *Handbook) say(t lang.Text) string { return words.Printable(t.In(h.Language)) }

// phrase returns a text of the handbook itself.
func (h *Handbook) phrase(name string) string { return phrases[name].In(h.Language) }
