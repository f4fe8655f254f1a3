package html

import (
	"statefulsim/scenarios/lang"
	"statefulsim/sim/story"
)

// filmSubject is a picture that the reader can choose.
type filmSubject struct {
	Name  story.Subject `json:"name"`
	Title lang.Text     `json:"title"`
}

// addSubjects adds the pictures that apply to a run, and says which one a page shows first.
func (f *Film) addSubjects(s *story.Story) {
	f.Subject = s.Subject()
	for _, subject := range s.Subjects() {
		f.Subjects = append(f.Subjects, filmSubject{subject, subject.Title()})
	}
}
