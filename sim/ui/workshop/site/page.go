package site

import (
	"bytes"
	"cmp"
	"embed"
	"fmt"
	"html/template"
	"slices"
	"strings"
	"sync"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/report/html"
)

//go:embed parts
var parts embed.FS

// tags are the languages as browsers name them.
var tags = map[string]string{"en": "en", "zh": "zh-Hans"}

var templates = sync.OnceValue(func() *template.Template {
	return template.Must(template.New("").Funcs(template.FuncMap{
		"say": say, "phrase": phrase, "label": label, "shown": words.Printable, "lines": Printable, "clock": clock, "tag": func(language string) string { return tags[language] }, "add": func(a, b int) int { return a + b },
	}).ParseFS(parts, "parts/*.html"))
})

// say returns a text in all languages. The style sheet shows the one of the page.
func say(t lang.Text) template.HTML {
	first := Printable(t.In(lang.Languages[0]))
	alike := true
	var b strings.Builder
	for _, language := range lang.Languages {
		text := Printable(t.In(language))
		alike = alike && text == first
		fmt.Fprintf(&b, `<span lang="%s">%s</span>`, tags[language], template.HTMLEscapeString(text))
	}
	if alike {
		return template.HTML(template.HTMLEscapeString(first))
	}
	return template.HTML(b.String())
}

// phrase returns a text of the pages themselves.
func phrase(name string) (template.HTML, error) {
	t, known := phrases[name]
	if !known {
		return "", fmt.Errorf("there is no phrase %q", name)
	}
	return say(t), nil
}

// Printable escapes what is not printable, except for the ends of lines.
func Printable(text string) string {
	lines := strings.Split(text, "\n")
	for i := range lines {
		lines[i] = words.Printable(lines[i])
	}
	return strings.Join(lines, "\n")
}

// clock returns an instant of a run as a clock shows it.
func clock(at time.Duration) string {
	seconds := int(at.Seconds())
	if seconds >= 3600 {
		return fmt.Sprintf("%d:%02d:%02d", seconds/3600, seconds/60%60, seconds%60)
	}
	return fmt.Sprintf("%d:%02d", seconds/60, seconds%60)
}

// frame is what every page has.
type frame struct {
	Language string // the first one to show, as browsers name it
	Heading  lang.Text
	Tab      string // the heading in the first language
	Policy   string
	Style    template.CSS
	Script   template.JS
	Data     data
	Hosted   *hosted // nil if the page stands alone
}

// data is what scripts need.
type data struct {
	Language string               `json:"language"` // "" leaves it to the browser
	Words    map[string]lang.Text `json:"words"`    // the phrases that scripts use
	Key      string               `json:"key,omitempty"`
	File     string               `json:"file,omitempty"`
	Scenes   []*Scene             `json:"scenes,omitempty"`
	Task     *hostedTask          `json:"task,omitempty"`
}

// label returns the attributes of a control that has no text: scripts make its label of them.
func label(name string) (template.HTMLAttr, error) {
	t, known := phrases[name]
	if !known {
		return "", fmt.Errorf("there is no phrase %q", name)
	}
	var b strings.Builder
	for _, language := range lang.Languages {
		fmt.Fprintf(&b, ` data-%s="%s"`, language, template.HTMLEscapeString(t.In(language)))
	}
	return template.HTMLAttr(b.String()), nil
}

// scripts has the parts of the script of each kind of page.
var scripts = map[string][]string{"index": {"common.js", "index.js"}, "lesson": {"common.js", "theatre.js", "lesson.js", "present.js"}}

// assets returns the style sheet and the script of a kind of page.
func (s *Site) assets(kind string) (style, script string) {
	style, script = html.Picture()
	style += read("page.css", "theatre.css", "lesson.css", "present.css", "paper.css")
	script += read(scripts[kind]...)
	if s.Hosted {
		style, script = style+read("solve.css"), script+read(hostedScripts[kind]...)
	}
	return style, script
}

// write writes a page of a kind.
func (s *Site) write(kind string, f *frame, page any) ([]byte, error) {
	style, script := s.assets(kind)
	if s.Hosted {
		f.Hosted = hostedOf(kind)
	}
	first := cmp.Or(s.Language, lang.Languages[0])
	f.Language, f.Tab = tags[first], Printable(f.Heading.In(first))
	f.Policy, f.Style, f.Script = html.Policy(style, script), template.CSS(style), template.JS(script)
	f.Data.Language, f.Data.Words = s.Language, wordsOf(script, f.Data.Scenes)
	b := bytes.NewBufferString(Mark)
	err := templates().ExecuteTemplate(b, kind+".html", page)
	return b.Bytes(), err
}

// wordsOf returns the phrases that a script names, and those that pictures contain.
func wordsOf(script string, scenes []*Scene) map[string]lang.Text {
	used := map[string]lang.Text{}
	for name, text := range phrases {
		if strings.Contains(script, `"`+name+`"`) || slices.ContainsFunc(scenes, func(s *Scene) bool { return s.Film.Shows(name) }) {
			used[name] = text
		}
	}
	return used
}

// read concatenates parts.
func read(names ...string) string {
	var b strings.Builder
	for _, name := range names {
		text, err := parts.ReadFile("parts/" + name)
		if err != nil {
			panic(err) // the parts are embedded
		}
		b.Write(text)
	}
	return b.String()
}
