package workshop

import (
	"slices"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// Texts returns all texts of a lesson that learners and teachers read. They read what a task expects, too, so a plain name lacks a translation.
func Texts(l *lang.Lesson) []lang.Text {
	all := []lang.Text{l.Title, l.Story, l.Question, l.Rule, l.Debrief, l.Task.Asks}
	if l.Number != nil {
		all = append(all, l.Number.Unit)
	}
	for _, a := range l.Answers {
		all = append(all, a.Says, a.Reply)
	}
	for _, p := range l.Pauses {
		all = append(all, p.Says)
	}
	for _, w := range l.Task.Wrong {
		all = append(all, w.Says, w.Reply)
	}
	if l.Task.Solution != nil {
		for i := range l.Task.Solution.Expect {
			e := &l.Task.Solution.Expect[i]
			all = append(all, lang.Text{"en": e.Name, "zh": e.Named["zh"]})
		}
	}
	return slices.Concat(all, l.Task.Hints, l.Discuss)
}

// Named returns the name of an expectation in a language. Anything else, such as an invariant, keeps its name.
func Named(s *scenarios.Scenario, name, language string) string {
	if name == OnDisk.In("en") {
		return OnDisk.In(language)
	}
	for i := range s.Expect {
		if s.Expect[i].Name == name {
			return s.Expect[i].In(language)
		}
	}
	return name
}
