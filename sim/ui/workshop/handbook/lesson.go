package handbook

import (
	"context"
	"fmt"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/ui/workshop/site"
	"statefulsim/sim/view/narration"
)

// lesson is a lesson that was played, with everything that its pages say.
type lesson struct {
	Lesson
	*Handbook
	showing *workshop.Showing
	Number  int
	Scene   int // its index in the page's data
	Stops   []workshop.Stop

	Title, Aim, Damage string
	Right              *said  // nil: the question asks for a number
	Others             []said // the wrong answers
	Figure             string // the right number
	Answers            []string
	Mistakes           []mistake
}

// said is an answer, or a wrong solution, and what to reply.
type said struct{ Digit, Says, Reply string }

type mistake struct {
	said
	Changes string
	Check   []string // what the check says
}

// play runs a lesson, and its usual wrong solutions.
func (h *Handbook) play(ctx context.Context, of Lesson, number int) (*lesson, error) {
	showing, err := workshop.Show(ctx, of.Run, h.Seed)
	if err == nil {
		err = ctx.Err()
	}
	if err != nil {
		return nil, err
	}
	l := &lesson{Lesson: of, Handbook: h, showing: showing, Number: number, Title: h.say(of.Run.Lesson.Title)}
	l.Aim = words.Printable(showing.Aim(h.Language))
	damage := showing.Damage()
	l.Damage = fmt.Sprintf("%s %d  ·  %s %.0f %s", h.phrase("lost"), damage.Lost, h.phrase("outage"), damage.Outage.Seconds(), h.phrase("seconds"))
	l.answers()
	l.Stops = showing.Stops(h.Language)
	return l, l.mistakes(ctx)
}

// answers finds the right answer as the run gives it, and the others.
func (l *lesson) answers() {
	about := l.Run.Lesson
	if about.Number != nil {
		n, _ := l.showing.Number()
		l.Figure = strings.TrimSpace(narration.Value(n) + " " + l.say(about.Number.Unit))
		return
	}
	right := map[int]bool{}
	for _, i := range l.showing.Right() {
		right[i] = true
	}
	for i, a := range about.Answers {
		is := said{digit(i), l.text(a.Says), l.text(a.Reply)}
		l.Answers = append(l.Answers, is.Says)
		if right[i] {
			l.Right = &is
		} else {
			l.Others = append(l.Others, is)
		}
	}
}

// mistakes finds out what the check says about each wrong solution.
func (l *lesson) mistakes(ctx context.Context) error {
	for _, w := range l.Run.Lesson.Task.Wrong {
		v, err := workshop.CheckSeed(ctx, w.Run, l.Seed)
		if err == nil {
			err = ctx.Err()
		}
		if err != nil {
			return err
		}
		m := mistake{said: said{"", l.text(w.Says), l.text(w.Reply)}, Changes: w.Changes}
		for _, f := range v.Why[:min(len(v.Why), 2)] { // the others follow from these
			said := workshop.Named(w.Run, f.What, l.Language)
			if why := f.Plain().In(l.Language); why != "" {
				said += ": " + why
			}
			m.Check = append(m.Check, words.Printable(said))
		}
		l.Mistakes = append(l.Mistakes, m)
	}
	return nil
}

// text returns a text of the lesson with its figures.
func (l *lesson) text(t lang.Text) string {
	return site.Printable(l.showing.Text(t, l.Language))
}

// Texts returns texts of the lesson with their figures.
func (l *lesson) Texts(all []lang.Text) (texts []string) {
	for _, t := range all {
		texts = append(texts, l.text(t))
	}
	return texts
}

// Text is text, for the template.
func (l *lesson) Text(t lang.Text) string { return l.text(t) }

// Changes lists the keys that learners may change.
func (l *lesson) Changes() string { return strings.Join(l.Run.Lesson.Task.Change, ", ") }
