// Package inspect describes the things in a run at an instant, and the rules of Kubernetes and raft that apply to them. Everything that shows or
// judges runs uses it. Package why finds what is stuck.
package inspect

import (
	"strings"

	"statefulsim/sim/view/story"
)

// Thing identifies something that can be selected in the world. Its kind is Kubernetes' word in lower case. Its name is that of the story, prefixed
// with the namespace unless that is "default".
type Thing struct {
	Kind string // "pod", "node", "zone", "volume" (a claim), "service", "statefulset", "client", "fault", "component", or "" for nothing
	Name string
}

// Facts describe a thing at an instant, with the rules that apply to it.
type Facts struct {
	State story.State
	Lines []Fact
	Rules []Rule
}

// Fact is a line of text with a label.
type Fact struct{ What, Text string }

// asked is a thing to describe, at an instant of a story.
type asked struct {
	Thing
	story *story.Story
	scene *story.Scene
}

// About describes a thing at an instant of a story, or returns nil if the thing does not exist then.
func About(s *story.Story, scene *story.Scene, t Thing) *Facts {
	of := map[string]func(*asked) *Facts{
		"pod": (*asked).podFacts, "node": (*asked).nodeFacts, "zone": (*asked).zoneFacts, "volume": (*asked).volumeFacts, "service": (*asked).serviceFacts,
		"statefulset": (*asked).setFacts, "client": (*asked).clientFacts, "fault": (*asked).faultFacts, "component": (*asked).componentFacts,
	}[t.Kind]
	if of == nil {
		return nil
	}
	return of(&asked{t, s, scene})
}

// adding adds a line with the names, if there are any.
func adding(f *Facts, what string, names []string) *Facts {
	if len(names) > 0 {
		f.Lines = append(f.Lines, Fact{what, strings.Join(names, ", ")})
	}
	return f
}
