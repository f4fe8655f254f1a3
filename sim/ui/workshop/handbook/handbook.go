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
	"statefulsim/sim"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/ui/workshop/deck"
	"statefulsim/sim/ui/workshop/site"
)

// Handbook is a handbook to be written.
type Handbook struct {
	Chapters []Chapter
	Language string
	Seed     uint64
	Start    int // of the time plans, in minutes since midnight
	Sketch   func(*sim.Recording) Sketch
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

// The names of the page to print, and of the deck. All other files are SVG slides.
const (
	Index  = "handbook.html"
	Slides = "slides.html"
)

// Each file begins with a mark that distinguishes it from the files of others.
const (
	pageMark = deck.Mark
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
	Plan     plans
	site.Pictures
	Prepare template.HTML
	scenes  []*site.Scene
}

type chapter struct {
	Title   string
	Lessons []*lesson
}

// Files plays the lessons, and returns the page and the slides. progress is called before each lesson.
func (h *Handbook) Files(ctx context.Context, progress func(lesson, of int)) (files []File, err error) {
	p, all, number := &page{Handbook: h, Plan: h.plans()}, 0, 0
	slides := deck.Deck{Language: h.Language}
	for _, c := range h.Chapters {
		all += len(c.Lessons)
	}
	for _, c := range h.Chapters {
		part := chapter{Title: h.say(c.Title)}
		for _, l := range c.Lessons {
			number++
			progress(number, all)
			played, err := h.play(ctx, l, number)
			if err == nil {
				err = slides.AddLesson(ctx, &l, number, played.showing)
			}
			if err != nil {
				return nil, fmt.Errorf("%s: %w", words.Printable(l.Name), err)
			}
			part.Lessons = append(part.Lessons, played)
			played.Scene, p.scenes = len(p.scenes), append(p.scenes, site.SceneOf(played.showing.Rec))
			files = append(files, played.sheets()...)
		}
		p.Chapters = append(p.Chapters, part)
	}
	var b bytes.Buffer
	if err := slides.Write(&b); err != nil {
		return nil, err
	}
	text, err := p.write()
	return append(files, File{Slides, b.Bytes()}, File{Index, text}), err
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
	script, err := parts.ReadFile("parts/figures.js")
	if err != nil {
		return nil, err
	}
	p.Pictures, p.Prepare = site.PicturesOf(p.scenes, p.Language, string(style), string(script)), template.HTML(prepare)
	funcs := template.FuncMap{"digit": digit, "clock": clock, "shown": site.Printable, "t": p.phrase}
	t, err := template.New("").Funcs(funcs).ParseFS(parts, "parts/handbook.html")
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
