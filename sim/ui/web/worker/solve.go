package worker

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/validate"
	"statefulsim/sim/ui/workshop"
)

// solutionFile is the name of the learner's text. It differs from that of any lesson, so that problems tell the two apart.
const solutionFile = "solution.yaml"

// ofTask are the arguments of the calls about a lesson's task.
type ofTask struct {
	Lesson string `json:"lesson"`
	Text   string `json:"text"`
}

type (
	attempted struct {
		Problems []problem `json:"problems"`
		Warnings []problem `json:"warnings"`
	}
	judged struct {
		Solved    bool             `json:"solved"`
		RunFailed bool             `json:"runFailed"`
		Headline  lang.Text        `json:"headline"`
		Points    []workshop.Point `json:"points"`
		Drills    []string         `json:"drills"`
		Usual     *usual           `json:"usual"`
		Replay    *replay          `json:"replay"`
	}
	usual struct {
		Says  lang.Text `json:"says"`
		Reply lang.Text `json:"reply"`
	}
	// replay is a spec.
	replay struct {
		Files map[string]string `json:"files"`
		Main  string            `json:"main"`
		Seed  seed              `json:"seed"`
	}
)

// lastLesson saves parsing a lesson, with all its wrong solutions, after each pause in typing.
var lastLesson *scenarios.Scenario

func lessonNamed(name string) (lesson *scenarios.Scenario, err error) {
	if names := lessons.Names(); !slices.Contains(names, name) { // Load would look on the disk
		return nil, fmt.Errorf("no lesson is named %s: %s", words.Quoted(name), words.DidYouMean(name, names))
	}
	if lastLesson == nil || lastLesson.File != name+".yaml" {
		lastLesson, err = lessons.Load(name)
	}
	return lastLesson, err
}

// exercise is a learner's text as the scenario of a task.
type exercise struct {
	title    string // of the lesson
	task     *lang.Task
	solution *scenarios.Scenario // nil if the text cannot be read
	found    validate.Findings
	folder   *folder
}

func (args ofTask) read() (*exercise, error) {
	lesson, err := lessonNamed(args.Lesson)
	if err != nil {
		return nil, err
	}
	e := &exercise{title: lesson.Lesson.Title.In("en"), task: &lesson.Lesson.Task}
	if e.folder, err = folderOf(map[string]string{solutionFile: args.Text}); err != nil {
		return nil, err
	}
	if e.solution, err = parser.Attempt(lesson, solutionFile, []byte(args.Text), e.folder); err == nil {
		e.found = validate.Findings{Problems: validate.Runs([]*scenarios.Scenario{e.solution}).Problems, Warnings: e.solution.Warnings}
	} else if !errors.As(err, &e.found.Problems) {
		return nil, err
	}
	return e, nil
}

// attempt finds the mistakes in a learner's text, and the changes that do not count.
func attempt(args ofTask, _ func(any)) (*attempted, error) {
	e, err := args.read()
	if err != nil {
		return nil, err
	}
	return &attempted{e.folder.placed(e.found.Problems), e.folder.placed(e.found.Warnings)}, nil
}

// solve checks a learner's text, as sim learn --check does.
func solve(args ofTask, tell func(any)) (*judged, error) {
	e, err := args.read()
	if err != nil {
		return nil, err
	}
	if len(e.found.Problems) > 0 {
		return nil, mistakes{e.found.Problems, e.folder}
	}
	ctx := context.Background() // the page stops a call by ending the worker
	j, err := workshop.Judge(ctx, e.task, e.solution, func(s workshop.Stage) { tell(s) })
	if err != nil {
		return nil, err
	}
	answer := &judged{
		Solved: j.Solved, RunFailed: j.Failed != nil || j.Found != "", Headline: j.Headline(), Points: list(j.Points()), Drills: list(j.Drills),
	}
	if j.Usual != nil {
		answer.Usual = &usual{j.Usual.Says, j.Usual.Reply}
	}
	e.solution.Title = e.title + " (your run)"
	if text, with, err := j.Replay(ctx); err == nil { // manifests without a workload have a verdict, but no drill to watch
		answer.Replay = &replay{map[string]string{solutionFile: text}, solutionFile, seed(with)}
	}
	return answer, nil
}
