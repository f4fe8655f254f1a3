//go:build !js

package course

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/workshop"
)

// classTexts are the texts of the table of a class.
var classTexts = map[string]lang.Text{
	"legend":   {"en": "✓ solved   ~ solved after looking at the solution   o begun   · not begun", "zh": "✓ 已解决   ~ 看过答案后解决   o 学习中   · 未开始"},
	"counts":   {"en": "The figures are the lessons solved in each chapter.", "zh": "数字是每章已解决的课数。"},
	"chapters": {"en": "Chapters", "zh": "各章"},
	"complete": {"en": "%s: %d of %d have solved every lesson that the class has started", "zh": "%s：%d/%d 人解决了已开始的全部课"},
	"others":   {"en": "Other lessons", "zh": "其他课"},
	"next":     {"en": "Talk about next", "zh": "接下来重点讲"},
	"none":     {"en": "Nobody has predicted wrongly or needed help yet.", "zh": "目前还没有人猜错，也没有人需要提示。"},
	"wrong":    {"en": "%d of %d predicted something else", "zh": "%[2]d 人中 %[1]d 人猜错"},
	"most":     {"en": ", %d of them %s", "zh": "，其中 %d 人选了%s"},
	"only":     {"en": ": %s", "zh": "，选的是%s"},
	"helped":   {"en": "%d needed hints or the solution", "zh": "%d 人看了提示或答案"},
	"unsolved": {"en": "%d have not solved the task", "zh": "%d 人还没完成练习"},
}

// classTable shows how far a class has got.
type classTable struct {
	strings.Builder
	learners []*workshop.Progress
	chapters []takenChapter
	language string
	width    int // of the terminal; 0: unlimited
}

// ClassReport says how far the learners of a class have got, and what to talk about next. A width of 0 is unlimited.
func ClassReport(class []*workshop.Progress, language string, width int) string {
	t := &classTable{learners: class, chapters: taken(class), language: language, width: width}
	t.table()
	t.byChapter()
	t.next()
	return t.String()
}

// takenChapter has only the lessons that a class has begun.
type takenChapter struct {
	lessons.Chapter
	number int // in the course
}

// taken returns the lessons that anybody in the class has begun, in the chapters of the course and a last one for
// other lessons. A class that was taught five lessons is counted out of five.
func taken(class []*workshop.Progress) (chapters []takenChapter) {
	known := lessons.Names()
	var others []string
	for _, p := range class {
		for name := range p.Lessons {
			if !slices.Contains(known, name) && !slices.Contains(others, name) {
				others = append(others, name)
			}
		}
	}
	all := slices.Clone(lessons.Course())
	if len(others) > 0 {
		slices.Sort(others)
		all = append(all, lessons.Chapter{Title: classTexts["others"], Lessons: others})
	}
	nobodyBegan := func(name string) bool {
		return !slices.ContainsFunc(class, func(p *workshop.Progress) bool { return p.Lessons[name].Begun() })
	}
	for i, c := range all {
		if c.Lessons = slices.DeleteFunc(slices.Clone(c.Lessons), nobodyBegan); len(c.Lessons) > 0 {
			chapters = append(chapters, takenChapter{c, i + 1})
		}
	}
	return chapters
}

func (t *classTable) say(name string, args ...any) string {
	return fmt.Sprintf(classTexts[name].In(t.language), args...)
}

// table has a row for each learner, with a sign for each lesson or, on a narrow terminal, a figure for each chapter.
func (t *classTable) table() {
	const count, least = 7, 12
	names, marks := 0, 0
	for _, p := range t.learners {
		names = max(names, ansi.StringWidth(words.Printable(p.Name)))
	}
	for _, c := range t.chapters {
		marks += max(len(c.Lessons), 2) + 1
	}
	narrow := t.width > 0 && least+marks+count > t.width
	if narrow {
		marks = 3 * len(t.chapters)
	}
	if t.width > 0 {
		names = max(min(names, t.width-marks-count), least)
	}
	head := strings.Repeat(" ", names)
	for _, c := range t.chapters {
		head += fmt.Sprintf(" %-*d", cellWidth(&c, narrow), c.number)
	}
	t.WriteString(strings.TrimRight(head, " ") + "\n")
	for _, p := range t.learners {
		name := ansi.Truncate(words.Printable(p.Name), names, "…")
		t.WriteString(name + strings.Repeat(" ", names-ansi.StringWidth(name)))
		done, all := 0, 0
		for _, c := range t.chapters {
			signs, solved := signsOf(p, &c)
			done, all = done+solved, all+len(c.Lessons)
			if narrow {
				signs = strconv.Itoa(solved)
			}
			t.WriteString(" " + signs + strings.Repeat(" ", cellWidth(&c, narrow)-len([]rune(signs))))
		}
		fmt.Fprintf(t, " %*s\n", count-2, fmt.Sprintf("%d/%d", done, all))
	}
	t.WriteString("\n" + t.say(map[bool]string{true: "counts", false: "legend"}[narrow]) + "\n")
}

func cellWidth(c *takenChapter, narrow bool) int {
	if narrow {
		return 2
	}
	return max(len(c.Lessons), 2)
}

// signsOf returns a sign for each lesson of a chapter, and how many are solved.
func signsOf(p *workshop.Progress, c *takenChapter) (signs string, solved int) {
	for _, name := range c.Lessons {
		switch r := p.Lessons[name]; {
		case !r.Begun():
			signs += "·"
		case r.Solved.IsZero():
			signs += "o"
		case r.Peeked:
			signs, solved = signs+"~", solved+1
		default:
			signs, solved = signs+"✓", solved+1
		}
	}
	return signs, solved
}

// byChapter names the chapters, with how many learners have completed each.
func (t *classTable) byChapter() {
	fmt.Fprintf(t, "\n%s\n", t.say("chapters"))
	for _, c := range t.chapters {
		complete := 0
		for _, p := range t.learners {
			if _, solved := signsOf(p, &c); solved == len(c.Lessons) {
				complete++
			}
		}
		t.lines(fmt.Sprintf("%4d  ", c.number), t.say("complete", c.Title.In(t.language), complete, len(t.learners)))
	}
}

// next names the lessons that were hard for most, so that the teacher talks about them.
func (t *classTable) next() {
	const most = 5
	var names []string
	for _, c := range t.chapters {
		names = append(names, c.Lessons...)
	}
	fmt.Fprintf(t, "\n%s\n", t.say("next"))
	troubles := workshop.Troubles(t.learners, names)
	if len(troubles) == 0 {
		t.lines("  ", t.say("none"))
	}
	for _, one := range troubles[:min(most, len(troubles))] {
		title, answer := t.about(&one)
		t.lines("  ", title)
		if one.Wrong > 0 {
			said := t.say("wrong", one.Wrong, one.Began)
			if one.Chose > 1 && one.Chose < one.Wrong {
				said += t.say("most", one.Chose, answer)
			} else if one.Chose == one.Wrong {
				said += t.say("only", answer)
			}
			t.lines("      ", said)
		}
		if one.Helped > 0 {
			t.lines("      ", t.say("helped", one.Helped))
		}
		if one.Unsolved > 0 {
			t.lines("      ", t.say("unsolved", one.Unsolved))
		}
	}
}

// about returns the title of a lesson, and the text of the answer that most people got wrong. A lesson that is not in the course has only its name.
func (t *classTable) about(one *workshop.Trouble) (title, answer string) {
	if !slices.Contains(lessons.Names(), one.Lesson) {
		return words.Printable(one.Lesson), words.Quoted(one.Answer)
	}
	s, err := lessons.Load(one.Lesson)
	if err != nil {
		return one.Lesson, words.Quoted(one.Answer)
	}
	answer = one.Answer
	if n, err := strconv.Atoi(one.Answer); err == nil && n >= 1 && n <= len(s.Lesson.Answers) {
		answer = s.Lesson.Answers[n-1].Says.In(t.language)
	}
	if t.language == "zh" {
		return s.Lesson.Title.In(t.language), "“" + words.Printable(answer) + "”"
	}
	return s.Lesson.Title.In(t.language), words.Quoted(answer)
}

// lines writes a text after a mark, in the width of the terminal.
func (t *classTable) lines(mark, text string) {
	all := []string{text}
	if t.width > 0 {
		all = workshop.Wrap(text, t.width-len(mark))
	}
	for i, line := range all {
		if i == 1 {
			mark = strings.Repeat(" ", len(mark))
		}
		t.WriteString(mark + words.Printable(line) + "\n")
	}
}
