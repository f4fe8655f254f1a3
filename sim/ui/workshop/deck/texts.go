package deck

import (
	"embed"
	"fmt"
	"sync"

	"go.yaml.in/yaml/v3"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/view/story"
)

//go:embed parts
var parts embed.FS

func read(name string) string {
	text, err := parts.ReadFile("parts/" + name)
	if err != nil {
		panic(err) // the parts are embedded
	}
	return string(text)
}

// script is what a deck says beyond its lessons.
type script struct {
	Phrases      map[string]lang.Text
	Topics       map[string]topic // by lesson
	Introduction []struct {
		Title, Caption, Note, Code lang.Text
		Table                      [][]lang.Text
		Until                      string // the expectation of tour.yaml up to which the slide plays
		Subject                    story.Subject
	}
}

// topic is what the deck adds to a core lesson.
type topic struct{ Name, Watch, Takeaway lang.Text }

func topicOf(l *workshop.Lesson) (topic, bool) {
	t, known := texts().Topics[l.Name]
	return t, known && !l.Own
}

var texts = sync.OnceValue(func() *script {
	var s script
	if err := yaml.Unmarshal([]byte(read("phrases.yaml")+read("introduction.yaml")), &s); err != nil {
		panic(err) // the files are embedded, and a test reads them
	}
	return &s
})

// phrase returns a text of the deck itself.
func (d *Deck) phrase(name string, args ...any) string {
	text, known := texts().Phrases[name]
	if !known {
		panic("the deck has no phrase " + name)
	}
	return fmt.Sprintf(text.In(d.Language), args...)
}

// advice returns a phrase as a speaker note.
func (d *Deck) advice(name string) []note { return []note{{Text: d.phrase(name)}} }
