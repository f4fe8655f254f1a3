package html

import (
	"slices"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/story"
)

// filmSubject is a picture that the reader can choose.
type filmSubject struct {
	Name  story.Subject `json:"name"`
	Title lang.Text     `json:"title"`
}

// addSubjects adds the pictures that apply to a run, and says which one a page shows first.
func (f *Film) addSubjects(w *story.World) {
	f.Subject = w.Stories[0].Subject()
	for _, s := range w.Stories {
		for _, subject := range s.Subjects() {
			if !slices.ContainsFunc(f.Subjects, func(known filmSubject) bool { return known.Name == subject }) {
				f.Subjects = append(f.Subjects, filmSubject{subject, subject.Title()})
			}
		}
	}
	// A film cannot follow the instant, so it opens on an update that the user has started.
	if first := w.Stories[0]; !w.Several() && first.Rec.Scenario.OpenEnded() {
		for _, step := range first.Rec.Steps {
			if step.Began && first.SubjectAt(step.From+time.Second) == story.Update {
				f.Subject = story.Update
			}
		}
	}
}
