// Package lessons has the lessons that come with the command, and the order of their course.
package lessons

import (
	"embed"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

//go:embed *.yaml
var files embed.FS

// Chapter is a part of the course that can be taken alone.
type Chapter struct {
	Name    string    `yaml:"name"`
	Title   lang.Text `yaml:"title"`
	Lessons []string  `yaml:"lessons"` // by name, in order
}

// Course returns the chapters that have lessons, in order.
var Course = sync.OnceValue(func() []Chapter {
	var all []Chapter
	text, err := files.ReadFile("course.yaml")
	if err == nil {
		err = yaml.Unmarshal(text, &all)
	}
	if err != nil {
		panic(err) // the file is embedded, and a test reads it
	}
	return slices.DeleteFunc(all, func(c Chapter) bool { return len(c.Lessons) == 0 })
})

// Load reads the lesson in a file, or the one of that name that comes with the command. An error in the file has type scenarios.Problems.
func Load(name string) (*scenarios.Scenario, error) {
	data, err := files.ReadFile(name + ".yaml")
	if err != nil && path.Ext(name) == "" && !strings.ContainsAny(name, `/\`) {
		if s, err := whole(scenarios.Single(scenarios.Load(name, scenarios.Choice{}))); err == nil {
			return s, nil
		}
		return nil, scenarios.Problems{{Pos: scenarios.Pos{File: name}, What: "there is no lesson of this name", Cure: words.DidYouMean(name, Names())}}
	}
	if err != nil {
		return whole(scenarios.Single(scenarios.Load(name, scenarios.Choice{})))
	}
	return whole(scenarios.Parse(name+".yaml", data, files))
}

// whole returns an error for a scenario that is not a lesson.
func whole(s *scenarios.Scenario, err error) (*scenarios.Scenario, error) {
	if err != nil {
		return nil, err
	}
	if s.Lesson == nil {
		return nil, scenarios.Problems{{Pos: scenarios.Pos{File: s.File}, What: "this scenario is not a lesson: it has no key lesson",
			Cure: fmt.Sprintf("sim tui %s shows it; sim learn --new shows the form of a lesson", words.Printable(s.File))}}
	}
	return s, nil
}

// Names returns the names of the lessons of the course, in order.
func Names() (names []string) {
	for _, c := range Course() {
		names = append(names, c.Lessons...)
	}
	return names
}
