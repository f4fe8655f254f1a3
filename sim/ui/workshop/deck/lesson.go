package deck

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/view/narration"
)

// played is a lesson with its run.
type played struct {
	*Deck
	item
	showing *workshop.Showing
	about   *lang.Lesson
}

func (d *Deck) lessonTitle(l *workshop.Lesson) string {
	title := l.Run.Lesson.Title.In(d.Language)
	if topic, known := topicOf(l); known {
		return d.phrase("pair", topic.Name.In(d.Language), title)
	}
	return title
}

// lesson returns the slides of a lesson: predict, watch, learn the rule, and solve the task.
func (d *Deck) lesson(ctx context.Context, it item, showing *workshop.Showing) ([]slide, error) {
	if err := ctx.Err(); err != nil {
		return nil, err // the run is incomplete
	}
	p := played{d, it, showing, showing.Lesson}
	takeaway := showing.Aim(d.Language)
	if topic, known := topicOf(it.lesson); known {
		takeaway = topic.Takeaway.In(d.Language)
	}
	d.takeaways = append(d.takeaways, takeaway)
	slides := slices.Concat([]slide{p.question()}, p.run(), []slide{p.rule(), p.task()})
	if it.kind == demonstration {
		return slides, nil
	}
	solved, err := workshop.Show(ctx, p.about.Task.Solution, seed)
	if err != nil {
		return nil, err
	}
	return slices.Concat(slides, p.solution(solved), p.debrief()), ctx.Err()
}

// text returns a text of the lesson with its figures.
func (p played) text(t lang.Text) string { return p.showing.Text(t, p.Language) }

// rightAnswer returns the answer that the run gave.
func (p played) rightAnswer() string {
	if n, known := p.showing.Number(); known {
		return strings.TrimSpace(narration.Value(n) + " " + p.text(p.about.Number.Unit))
	}
	var right []string
	for _, i := range p.showing.Right() {
		right = append(right, p.text(p.about.Answers[i].Says))
	}
	return strings.Join(right, " / ")
}

func (p played) question() slide {
	s := slide{Title: p.text(p.about.Title), Text: p.text(p.about.Story), Question: p.text(p.about.Question), weight: 5}
	for _, a := range p.about.Answers {
		s.Answers = append(s.Answers, answer{Says: p.text(a.Says)})
	}
	if s.Notes = p.advice("vote-note"); p.about.Number != nil {
		s.Notes, s.Caption = p.advice("guess-note"), "? "+p.text(p.about.Number.Unit)
	}
	s.Notes = append(s.Notes, note{Label: p.phrase("answer"), Text: p.rightAnswer()})
	return s
}

// run has a slide for each caption, which plays the run from the caption before.
func (p played) run() (slides []slide) {
	scene, stops := p.film(p.showing.Rec), p.showing.Stops(p.Language)
	var from time.Duration
	for i, stop := range stops {
		s := slide{Clip: &clip{Scene: scene, From: from, Until: stop.At}, Caption: stop.Says, weight: 1}
		if s.Notes = p.advice("watch-note"); i == len(stops)-1 {
			s.Notes = p.advice("last-note")
		}
		if topic, known := topicOf(p.item.lesson); known {
			s.Notes = append(s.Notes, note{Label: p.phrase("point"), Text: topic.Watch.In(p.Language)})
		}
		s.Notes = append(s.Notes, note{Label: p.phrase("leads"), Text: p.text(p.about.Rule)})
		slides, from = append(slides, s), stop.At
	}
	return slides
}

func (p played) rule() slide {
	s := slide{Title: p.text(p.about.Question), Caption: p.text(p.about.Rule), Notes: p.advice("rule-note"), weight: 3}
	if p.about.Number != nil {
		s.Question = p.rightAnswer()
	}
	for i, a := range p.about.Answers {
		isRight := slices.Contains(p.showing.Right(), i)
		s.Answers = append(s.Answers, answer{p.text(a.Says), isRight, !isRight})
		if reply := p.text(a.Reply); reply != "" {
			s.Notes = append(s.Notes, note{Label: p.phrase("reply", p.text(a.Says)), Text: reply})
		}
	}
	return s
}

func (p played) task() slide {
	task, opens := &p.about.Task, p.command(p.item.lesson.Command)
	file := fmt.Sprintf("task-%d.yaml", p.number)
	edit := p.phrase("edit", file, strings.Join(task.Change, ", "))
	s := slide{
		Title: p.phrase("task"), Text: p.text(task.Asks), Aside: p.phrase("guided", opens),
		Code:  fmt.Sprintf("%s > %s\n# %s\n%[1]s --check %[2]s", opens, file, edit),
		Notes: p.advice("task-note"), Timed: true, weight: 19,
	}
	if p.kind == demonstration {
		s.Title, s.Notes, s.Timed, s.weight = p.phrase("homework"), p.advice("homework-note"), false, 1
	}
	for i := range task.Solution.Expect {
		s.Points = append(s.Points, p.phrase("goal", task.Solution.Expect[i].In(p.Language)))
	}
	for i, hint := range task.Hints {
		s.Notes = append(s.Notes, note{Label: p.phrase("hint", i+1), Text: p.text(hint)})
	}
	s.Notes = append(append(s.Notes, p.mistakes()...), note{Label: p.phrase("solution"), Code: task.Changes})
	return s
}

func (p played) mistakes() (notes []note) {
	for _, w := range p.about.Task.Wrong {
		notes = append(notes, note{Label: p.phrase("mistake", p.text(w.Says)), Text: p.text(w.Reply)})
	}
	return notes
}

func (p played) solution(solved *workshop.Showing) []slide {
	change := slide{
		Title: p.phrase("solution"), Code: p.about.Task.Changes, Aside: p.phrase("only-changes"),
		Notes: append(p.advice("solution-note"), p.mistakes()...), weight: 2,
	}
	run := slide{
		Clip:    &clip{Scene: p.film(solved.Rec), Until: solved.Rec.Virtual},
		Caption: p.phrase("solved"), Notes: p.advice("solved-note"), weight: 1,
	}
	before, after := p.showing.Damage(), solved.Damage()
	if before.Lost+after.Lost > 0 {
		run.Caption += " " + p.phrase("lost", before.Lost, after.Lost)
	}
	if before.Outage+after.Outage > 0 {
		run.Caption += " " + p.phrase("outage", p.length(before.Outage), p.length(after.Outage))
	}
	return []slide{change, run}
}

func (p played) debrief() []slide {
	s := slide{Title: p.phrase("debrief"), Text: p.text(p.about.Debrief), Notes: p.advice("debrief-note"), weight: 3}
	for _, question := range p.about.Discuss {
		s.Points = append(s.Points, p.text(question))
	}
	if s.Text == "" && s.Points == nil {
		return nil
	}
	if links := slices.Concat(p.item.lesson.Run.Links, p.about.Sources); len(links) > 0 {
		s.Notes = append(s.Notes, note{Label: p.phrase("sources"), Text: strings.Join(links, "\n")})
	}
	return []slide{s}
}

func (d *Deck) length(of time.Duration) string {
	if of == 0 {
		return d.phrase("none")
	}
	return workshop.Length(of).In(d.Language)
}
