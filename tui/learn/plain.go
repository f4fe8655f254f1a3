package learn

import (
	"fmt"
	"strconv"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/workshop"
)

// Course returns the course as plain text, for what is not a terminal.
func Course(p *workshop.Progress, language string) string {
	var b strings.Builder
	c := newCourse(lessons.Course())
	fmt.Fprintf(&b, "%s (%s)\n", in(language, theCourse), in(language, solvedOf, c.solved(p), len(c.lessons)))
	for _, chapter := range c.chapters {
		fmt.Fprintf(&b, "\n%s\n", chapter.Title.In(language))
		for _, name := range chapter.Lessons {
			mark := " "
			if r := p.Lessons[name]; r != nil && !r.Solved.IsZero() {
				mark = "✓"
			}
			o := c.outlines[name]
			fmt.Fprintf(&b, "%s %-34s %s · %s\n", mark, name, o.Title.In(language), in(language, minutes, o.Minutes))
		}
	}
	return b.String() + "\n" + in(language, plainCourse) + "\n"
}

// Lesson returns a lesson as plain text, for what is not a terminal: the story, the question, and the task. It is also the learner's file, so the text
// is in comments. It does not say what happens. name is how the learner opens the lesson.
func Lesson(showing *workshop.Showing, name, language string) string {
	var b strings.Builder
	add := func(text string) {
		for _, line := range workshop.Wrap(text, 98) {
			b.WriteString(strings.TrimRight("# "+words.Printable(line), " ") + "\n")
		}
	}
	l := showing.Lesson
	add(l.Title.In(language) + "\n\n" + l.Story.In(language) + "\n\n" + in(language, plainQuestion) + ": " + l.Question.In(language))
	for i, answer := range l.Answers {
		add("  " + strconv.Itoa(i+1) + ". " + answer.Says.In(language))
	}
	add("\n" + in(language, plainLesson, name, name) + "\n\n" + in(language, yourTask) + ":")
	b.WriteString(showing.Asks(language) + "#\n")
	add(in(language, plainTask, name))
	return b.String() + "\n" + l.Task.Starter
}
