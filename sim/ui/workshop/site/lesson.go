package site

import (
	"slices"
	"strings"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/view/narration"
)

// lessonPage is the data for the page of a lesson.
type lessonPage struct {
	frame
	*entry
	Played   *recorded
	Answers  []answer
	Number   *number // nil if there are answers to choose from
	Captions []caption
	Lost     int
	Outage   lang.Text
	Comment  lang.Text // the comment at the top of the task's file, which is followed by the starter
}

type answer struct {
	Says, Reply lang.Text
	Right       bool
}

type number struct {
	Is      float64
	Shown   string
	Unit    lang.Text
	Within  float64
	Missing bool // the run has no such number
}

type caption struct {
	At   time.Duration
	Says lang.Text
}

func (s *Site) lesson(e *entry, r *recorded) ([]byte, error) {
	l := e.Run.Lesson
	p := &lessonPage{entry: e, Played: r, Captions: captions(r.Showing)}
	p.Heading, p.Data = l.Title, data{Key: e.Key(), File: strings.TrimSuffix(e.File, ".html") + ".yaml", Scenes: r.Scenes}
	for i, a := range l.Answers {
		p.Answers = append(p.Answers, answer{a.Says, p.Filled(a.Reply), slices.Contains(r.Right(), i)})
	}
	if l.Number != nil {
		n, known := r.Showing.Number()
		p.Number = &number{n, narration.Value(n), l.Number.Unit, l.Number.Within, !known}
	}
	damage := r.Damage()
	p.Lost, p.Outage = damage.Lost, workshop.Length(damage.Outage)
	p.Comment = each(func(language string) string {
		return workshop.Heading(e.Run, language)
	})
	if s.Hosted {
		p.Data.Task = &hostedTask{e.Name, l.Task.Starter, l.Task.Change}
	}
	return s.write("lesson", &p.frame, p)
}

// Stages returns the names of the lesson's parts.
func (p *lessonPage) Stages() []string {
	return []string{"predict", "watch", "compare", "task", "debrief"}
}

// Filled returns a text with the figures at the end of the run.
func (p *lessonPage) Filled(t lang.Text) lang.Text {
	if len(t) == 0 {
		return nil
	}
	return each(func(language string) string { return p.Played.Text(t, language) })
}

// Wrong returns the changes that do not solve the task, apart from none.
func (p *lessonPage) Wrong() []try {
	return slices.DeleteFunc(slices.Clone(p.Played.Tries), func(t try) bool { return t.Solution || t.Changes == "" })
}

// Solution returns the change that solves the task.
func (p *lessonPage) Solution() try {
	return p.Played.Tries[slices.IndexFunc(p.Played.Tries, func(t try) bool { return t.Solution })]
}

// each returns a text that is made for each language.
func each(text func(language string) string) lang.Text {
	t := lang.Text{}
	for _, language := range lang.Languages {
		t[language] = text(language)
	}
	return t
}

func captions(s *workshop.Showing) (all []caption) {
	english, chinese := s.Stops("en"), s.Stops("zh")
	for i := range english {
		all = append(all, caption{english[i].At, lang.Text{"en": english[i].Says, "zh": chinese[i].Says}})
	}
	return all
}
