package lang

import (
	"cmp"
	"regexp"
	"slices"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/source"
)

// Lesson is what a scenario file says about the lesson that it teaches: the question that comes before the run, the captions of the run, and
// the task that comes after it.
type Lesson struct {
	Title   Text
	Minutes int // how long it takes people

	Story    Text // what there is to know before the question
	Question Text
	Answers  []Answer // to choose from; none if the answer is a number
	Number   *Number  // nil if there are answers to choose from

	Pauses  []Pause // in order
	Rule    Text    // what the run has shown
	Debrief Text    // where it happened, and what to take home
	Discuss []Text  // what a teacher can ask
	Sources []string
	Task    Task
	Last    int    // which note has the figures at the end of the run
	File    []byte // the content of its file

	Pos    source.Pos
	Advice []source.Problem // what is allowed, but makes the lesson worse
}

// Text is a text by language, with "" for one that is the same in all. Between braces it has expressions, which are replaced by their values.
type Text map[string]string

// Languages are the languages of lessons. The first is used where a text lacks another one.
var Languages = []string{"en", "zh"}

// In returns the text in a language, or in another one if it lacks that.
func (t Text) In(language string) string {
	return cmp.Or(t[language], t[""], t[Languages[0]], t[Languages[1]])
}

// Answer is a possible answer to the question of a lesson.
type Answer struct {
	Says  Text
	Reply Text // to a learner who chose it
	Note  int  // which note of the run says whether it is right
}

// Number is a question whose answer is a number that the run yields.
type Number struct {
	Is     *condition.Value
	Unit   Text
	Within float64 // how far from it an answer may be, in percent
}

// Pause is an instant at which the run stops for a caption.
type Pause struct {
	Says Text
	Note int // which note of the run has the instant
}

// Task is what the learner does at the end of a lesson.
type Task struct {
	Asks   Text
	Change []string // the keys of the file that the learner may change
	Search []string // the kinds of faults that must not break the result either; see package explore
	Drills []string // the drills of "sim check" that the manifests must survive
	Hints  []Text

	Starter  string    // the file from which the learner starts
	Trap     *Scenario // … as a run
	Solution *Scenario
	Pos      source.Pos // of the solution
	Changes  string     // the solution, as changes to the file
	Wrong    []Attempt  // usual wrong solutions
}

// Attempt is a wrong solution of a task.
type Attempt struct {
	Says    Text           // what people do
	Reply   Text           // why that does not solve the task
	Like    *regexp.Regexp // finds it in a line that a learner has added; nil: only the same lines count
	Run     *Scenario
	Pos     source.Pos
	Changes string // as changes to the file
}

// Note is something to find out in a run: whether and when a condition holds, and what some expressions are at that instant. Unlike an
// Expectation, it is not judged.
type Note struct {
	Expectation
	Follows bool // it is checked from when the note before it holds
	Shows   []*condition.Value
}

// Changeable are the keys of a scenario that a task can let the learner change.
var Changeable = []string{"manifests", "runs", "clients", "cluster", "steps", "kubernetes", "drill", "alerts", "alertmanager"}

// InBraces matches the expressions in the texts of lessons.
var InBraces = lazy.Regexp(`\{([^{}]+)\}`)

// Drawable returns the kinds of faults that can strike at random, by the keys of steps. "kubectl" stands for commands.
func Drawable() []string {
	known := []string{"kubectl"}
	for _, kind := range Actions() {
		if kind.Key != "heal" && !kind.NeedsClusters() { // everything is healed at the end anyway
			known = append(known, kind.Key)
		}
	}
	return known
}

// aTranslation is a text, or one for each language.
var aTranslation = either(aText, refTo("translation"))

// TranslationForm has the languages of a text.
var TranslationForm = Form{"a text by language", []Entry{
	{"en", "The text in English.", aText},
	{"zh", "The text in Chinese.", aText},
}, nil}

// LessonForm has the keys of a lesson.
var LessonForm = Form{"a lesson", []Entry{
	{"title", "One line, for listings.", aTranslation},
	{"minutes", "How long the lesson takes people.", whole(1, 120)},
	{"story", "What there is to know before the question.", aTranslation},
	{"question", "What the learner predicts.", aTranslation},
	{"answers", "The answers to choose from. The run says which one is right.", listOf(refTo("answer"))},
	{"number", "Instead of answers: the number to predict.", refTo("lessonNumber")},
	{"watch", "The captions of the run, in order. It pauses at each.", listOf(refTo("pause"))},
	{"rule", "The rule that the run has shown.", aTranslation},
	{"task", "What the learner changes so that it goes well.", refTo("task")},
	{"debrief", "Where it happened to people, and what to take home.", aTranslation},
	{"discuss", "Questions that a teacher can ask afterwards.", listOf(aTranslation)},
	{"sources", "Where the rule is documented.", listOf(&JSONSchema{Type: "string", Pattern: "^https://"})},
}, []string{"title", "question", "watch", "rule", "task"}}

// AnswerForm has the keys of an answer: those of an expectation, and its texts.
var AnswerForm = Form{"an answer", append([]Entry{
	{"says", "The answer.", aTranslation},
	{"reply", "What a learner reads who chose it.", aTranslation},
}, without(ExpectationForm.Fields, "name")...), []string{"says"}}

// NumberForm has the keys of a number to predict.
var NumberForm = Form{"a number to predict", []Entry{
	{"is", "An expression for the number, which is evaluated when the run ends.", aCondition},
	{"unit", "What the number counts.", aTranslation},
	{"within", "How far from it an answer may be, in percent; by default 25.", aNumber},
}, []string{"is"}}

// PauseForm has the keys of a pause.
var PauseForm = Form{"a caption", []Entry{
	{"at", "The instant.", aDuration},
	{"step", "Instead of at: the step that begins then.", aStepName},
	{"when", "Instead of at: the condition that becomes true then, after the caption before it.", aCondition},
	{"says", "The sentence.", aTranslation},
}, []string{"says"}}

// TaskForm has the keys of a task.
var TaskForm = Form{"a task", []Entry{
	{"asks", "What the learner is to achieve.", aTranslation},
	{"change", "The keys of the file that the learner may change. Of steps, only the commands change.", listOf(oneOf(Changeable...))},
	{"expect", "What must be true of the result, with each seed. A task with drills can do without.", listOf(refTo("expectation"))},
	{"search", "Faults that must not break the result either, by the keys of steps. They strike at random times.", listOf(aText)},
	{"drills", "Drills of sim check that the manifests must survive, too, by the names that sim check --list has.", listOf(aText)},
	{"hints", "Hints, which the learner opens one by one.", listOf(aTranslation)},
	{"solution", "The changes that solve the task, written as a variant.", refTo("variant")},
	{"wrong", "Usual wrong solutions.", listOf(refTo("attempt"))},
}, []string{"asks", "change", "solution"}}

// AttemptForm has the keys of a wrong solution.
var AttemptForm = Form{"a wrong solution", []Entry{
	{"says", "What people do.", aTranslation},
	{"reply", "Why that does not solve the task.", aTranslation},
	{"like", "A regular expression for a line that makes the same mistake in other words. Without it, a learner gets the reply only for the very same changes. An alerting rule also counts as the line `EXPR for 1m0s`.", aText},
	{"change", "The changes, written as a variant.", refTo("variant")},
}, []string{"says", "reply", "change"}}

// lessonForms are the definitions that lessons add to the schema.
var lessonForms = map[string]*Form{
	"lesson": &LessonForm, "translation": &TranslationForm, "answer": &AnswerForm, "lessonNumber": &NumberForm, "pause": &PauseForm, "task": &TaskForm, "attempt": &AttemptForm,
}

// Lacks returns the languages that a text lacks. No text at all lacks none.
func (t Text) Lacks() (languages []string) {
	if len(t) == 0 || t[""] != "" {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(Languages), func(l string) bool { return t[l] != "" })
}
