package deck

import (
	"html/template"
	"io"

	"statefulsim/sim/ui/workshop/site"
)

// Mark is how a deck begins, and a handbook's page too.
const Mark = "<!doctype html>\n<!-- written by sim learn for teachers -->\n"

// Write writes the deck as one page.
func (d *Deck) Write(w io.Writer) error {
	funcs := template.FuncMap{"t": d.phrase, "shown": site.Printable}
	page, err := template.New("deck").Funcs(funcs).Parse(read("deck.html"))
	if err != nil {
		return err
	}
	script := site.Theatre() + read("slides.js") + read("speaker.js") + read("paper.js") + read("keys.js")
	if _, err := io.WriteString(w, Mark); err != nil {
		return err
	}
	return page.Execute(w, struct {
		site.Pictures
		Slides []slide
	}{site.PicturesOf(d.scenes, d.Language, read("deck.css"), script), d.slides})
}
