package parser

import (
	"slices"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// readLesson reads what a scenario says about its lesson, once everything that conditions can name is known. The runs of its task are read
// later: see tasks.
func (r *reader) readLesson(n *source.Node) {
	if n == nil || !r.fits(n, &lang.LessonForm) {
		return
	}
	for _, key := range []string{"title", "question", "watch", "rule", "task"} {
		if n.Get(key) == nil {
			r.Wrong(n, "the lesson has no "+key, "add "+key+": …")
		}
	}
	l := &lang.Lesson{Pos: n.Pos(), Minutes: 10, Title: r.translated(n.Get("title")), Story: r.translated(n.Get("story")), Question: r.translated(n.Get("question"))}
	r.scenario.Lesson = l
	if r.scenario.Title == "" {
		r.scenario.Title = l.Title.In(lang.Languages[0])
	}
	if v := n.Get("minutes"); v != nil {
		l.Minutes = int(r.Int(v, 1, 120))
	}
	l.Rule, l.Debrief = r.translated(n.Get("rule")), r.translated(n.Get("debrief"))
	for _, item := range r.List(n.Get("sources"), "sources") {
		l.Sources = append(l.Sources, r.link(item))
	}
	for _, item := range r.List(n.Get("discuss"), "questions") {
		l.Discuss = append(l.Discuss, r.translated(item))
	}
	r.readAnswers(n, l)
	l.Pauses = r.pauses(n.Get("watch"), "watch")
	r.readTask(n.Get("task"), l)
	l.Last = r.note(lang.Note{Expectation: r.holding(lang.Finally, n)}, slices.Concat([]lang.Text{l.Rule, l.Debrief, l.Task.Asks}, l.Discuss, replies(l))...)
	if l.Number != nil {
		last := &r.scenario.Notes[l.Last]
		last.Shows = append(last.Shows, l.Number.Is)
	}
	l.Advice = advice(n, l)
}

func replies(l *lang.Lesson) (texts []lang.Text) {
	for _, a := range l.Answers {
		texts = append(texts, a.Reply)
	}
	return texts
}

// translated reads a text, or one for each language.
func (r *reader) translated(n *source.Node) lang.Text {
	switch {
	case n == nil:
		return nil
	case n.Kind != source.Mapping:
		return lang.Text{"": r.checkFigures(n, r.prose(n))}
	case r.cutByComma(n) || r.otherName(n) || !r.fits(n, &lang.TranslationForm):
		return nil
	}
	t := lang.Text{}
	for i, k := range n.Keys {
		t[k.Name] = r.checkFigures(n.Values[i], r.prose(n.Values[i]))
	}
	return t
}

// lineEnd matches a space that Chinese does not have: where YAML has joined two lines.
var lineEnd = lazy.Regexp(`([\x{3000}-\x{303f}\x{ff00}-\x{ffef}]) +| +([\x{3000}-\x{303f}\x{ff00}-\x{ffef}])|(\p{Han}) +(\p{Han})`)

func (r *reader) prose(n *source.Node) string {
	return lineEnd.ReplaceAllString(r.Paragraphs(n), "$1$2$3$4")
}

// checkFigures reports expressions of a text that are wrong.
func (r *reader) checkFigures(n *source.Node, text string) string {
	for _, m := range lang.InBraces.FindAllStringSubmatch(text, -1) {
		r.figure(n, m[1])
	}
	return text
}

// figure compiles an expression whose value is shown. It is nil if the expression is wrong.
func (r *reader) figure(n *source.Node, text string) *condition.Value {
	v := condition.CompileValue(text, r.fact, func(_, _ int, what string, cure words.Cure) {
		if cure == "" {
			cure = "braces are for expressions, such as {client.NAME.lost}; in other texts, write ( ) instead"
		}
		r.Wrong(n, "in {"+words.Printable(text)+"}: "+what, cure)
	})
	if v != nil {
		r.figures[text] = v
	}
	return v
}

// note adds a note to the run, with the expressions of the texts that are shown with it, and returns its number.
func (r *reader) note(what lang.Note, texts ...lang.Text) int {
	for _, t := range texts {
		for _, language := range append([]string{""}, lang.Languages...) {
			for _, m := range lang.InBraces.FindAllStringSubmatch(t[language], -1) {
				if v := r.figures[m[1]]; v != nil && !slices.Contains(what.Shows, v) {
					what.Shows = append(what.Shows, v)
				}
			}
		}
	}
	r.scenario.Notes = append(r.scenario.Notes, what)
	return len(r.scenario.Notes) - 1
}

// holding returns an expectation of that kind that holds as soon as it is checked.
func (r *reader) holding(mode lang.Mode, n *source.Node) lang.Expectation {
	that, err := condition.New("true")
	if err != nil {
		panic(err) // it is constant
	}
	return lang.Expectation{Mode: mode, That: that, Pos: n.Pos()}
}

// readAnswers reads the possible answers, or the number to predict.
func (r *reader) readAnswers(n *source.Node, l *lang.Lesson) {
	number, answers := n.Get("number"), r.List(n.Get("answers"), "answers")
	switch {
	case number != nil && len(answers) > 0:
		r.Wrong(number, "the question has both answers and a number", "use only one")
	case number == nil && len(answers) < 2:
		r.Wrong(n, "the question needs at least two answers", "answers: [{says: It waits., finally: CONDITION}, …], or number: {is: EXPRESSION}")
	case number != nil && r.fits(number, &lang.NumberForm) && r.Required(number, "the number", "is", "is: client.writer.lost") != nil:
		l.Number = &lang.Number{Is: r.figure(number.Get("is"), r.Verbatim(number.Get("is"))), Unit: r.translated(number.Get("unit")), Within: 25}
		if l.Number.Is != nil && !l.Number.Is.Number {
			r.Wrong(number.Get("is"), "the value of the expression is not a number", "for example: client.writer.lost")
		}
		if v := number.Get("within"); v != nil {
			l.Number.Within = r.Float(v, 0, 1000)
		}
	}
	for _, item := range answers {
		if r.fits(item, &lang.AnswerForm) {
			r.readAnswer(item, l)
		}
	}
}

func (r *reader) readAnswer(n *source.Node, l *lang.Lesson) {
	if n.Without("says", "reply", "after", "within", "at", "from", "until", "by").Keys == nil {
		r.Wrong(n, "the answer has no condition that says whether it is right", "add finally: CONDITION, which holds at the end of the run if the answer is right")
		return
	}
	a := lang.Answer{Says: r.translated(r.Required(n, "the answer", "says", "says: It waits.")), Reply: r.translated(n.Get("reply"))}
	a.Note = r.note(lang.Note{Expectation: r.expectation(n.Without("says", "reply"))})
	l.Answers = append(l.Answers, a)
}

// pauses reads the captions of a run: the moments of a scenario, or what a lesson watches.
func (r *reader) pauses(n *source.Node, key string) (all []lang.Pause) {
	for i, item := range r.List(n, key) {
		if !r.fits(item, &lang.PauseForm) {
			continue
		}
		at, step, when := item.Get("at"), item.Get("step"), item.Get("when")
		if given := slices.DeleteFunc([]*source.Node{at, step, when}, func(n *source.Node) bool { return n == nil }); len(given) != 1 {
			r.Wrong(item, "a caption needs exactly one of at, step and when", "{at: 60s, says: Three pods are running.}")
			continue
		}
		note := lang.Note{Expectation: r.holding(lang.Eventually, item)}
		switch {
		case at != nil:
			note.From = r.judgedAt(at)
		case step != nil:
			for _, p := range r.stepsNamed(step) {
				for _, s := range p.steps {
					note.After = append(note.After, r.scenario.Steps[s].Name)
				}
			}
		default:
			note.That = r.duringTheRun(when, r.expr(when), "no caption can wait for them", `use at or step; the caption can show {told("mysql")}`)
			note.Follows = i > 0
		}
		r.tooEarly(when, item.Get("says"))
		p := lang.Pause{Says: r.translated(r.Required(item, "the caption", "says", "says: Three pods are running."))}
		p.Note = r.note(note, p.Says)
		all = append(all, p)
	}
	return all
}
