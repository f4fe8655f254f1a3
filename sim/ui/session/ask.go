package session

import (
	"strings"
	"time"

	"statefulsim/sim/record"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/describe"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why"
)

// Answer returns the text of Look.
func Answer(rec *record.Recording, at time.Duration, r *command.Request) []string {
	return Look(rec, at, r).Text()
}

// Look answers a question about an instant, and changes nothing. It has no answer to why: that is a Trouble.
func Look(rec *record.Recording, at time.Duration, r *command.Request) describe.Output {
	switch {
	case r.Word == "logs" && r.Logs.Selector != nil:
		return r.Logs.Selected(rec, at)
	case r.Word == "logs":
		return r.Logs.Of(rec, at, r.About.Name)
	case r.Kubectl.Do == nil && r.Word == "events":
		return describe.Output{Lines: describe.Events(rec, at, r.About)}
	case r.Kubectl.Do == nil:
		return describe.Output{}
	case r.Narrow:
		return describe.Kubectl(rec, at, r.Kubectl).Narrowed()
	case r.Word == "describe" && r.About.Kind != "":
		if lines := describe.Object(rec, at, r.About); lines != nil {
			return describe.Output{Lines: lines}
		}
	}
	return describe.Kubectl(rec, at, r.Kubectl)
}

// Trouble is what is stuck about a thing at an instant of a story. It can be the key of a map.
type Trouble struct {
	Story *story.Story
	At    time.Duration
	About inspect.Thing // the zero value means everything that is stuck
	All   bool          // try every fix, instead of stopping at the first that helps and does no harm
}

// Why returns what the question "why?" means at an instant: the selected thing if it is stuck, and otherwise everything. A wait counts as stuck only
// after a while. So if nothing is stuck yet, Why looks a little ahead, but not as far as the next moment.
func Why(s *story.Story, told *narration.Narration, at time.Duration, selected inspect.Thing) Trouble {
	last := s.Rec.Virtual
	if next, ok := told.Next(at, false); ok {
		last = next.At - 1
	}
	for _, ahead := range []time.Duration{0, 15 * time.Second, time.Minute, 5 * time.Minute} {
		t := Trouble{Story: s, At: max(at, min(at+ahead, last)), About: selected, All: true}
		if found := why.At(s.Rec, t.At); len(found) > 0 {
			if len(t.Among(found)) == 0 {
				t.About = inspect.Thing{}
			}
			return t
		}
	}
	return Trouble{Story: s, At: at, All: true}
}

// objects maps the kinds of things to the Kubernetes kinds that findings use.
var objects = map[string]string{"pod": "Pod", "node": "Node", "volume": "PersistentVolumeClaim", "statefulset": "StatefulSet"}

// Among returns those of the findings of its instant (why.At) that belong to the trouble.
func (t Trouble) Among(all []why.Finding) (found []why.Finding) {
	if t.About.Kind == "" {
		return all
	}
	for _, f := range all {
		if kind := objects[t.About.Kind]; kind != "" && f.About(kind+" "+t.About.Name) {
			found = append(found, f)
		}
	}
	return found
}

// NotSimulated returns what the run does not cover of the trouble.
func (t Trouble) NotSimulated() inventory.List {
	name := ""
	if kind := objects[t.About.Kind]; kind != "" {
		name = kind + " " + t.About.Name
	}
	return why.NotSimulated(t.Story.Rec, t.At, name).Until(t.At)
}

// Fine returns the sentences for a trouble without findings.
func (t Trouble) Fine() string {
	if doubts := t.NotSimulated(); len(doubts) > 0 {
		statement := "Nothing is stuck"
		if t.About.Kind != "" {
			statement = t.About.Kind + " " + t.About.Name + " is not stuck"
		}
		return doubts.Qualify(statement) + ". " + strings.Join(doubts.Sentences(), " ")
	}
	if t.About.Kind == "" {
		return "Nothing is stuck."
	}
	if about, err := why.Named(t.Story.Rec, t.At, t.About.Kind+"/"+t.About.Name); err == nil {
		return about.Fine()
	}
	return t.About.Kind + " " + t.About.Name + " is not stuck."
}
