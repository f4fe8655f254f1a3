package workshop

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/printer"
)

// The kinds of stages, in the order of a check.
const (
	Seeded   = "seed"   // the solution runs with a seed
	Searched = "search" // random faults strike it
	Drilled  = "drill"  // its manifests go through a drill
	Advised  = "advice" // advice on its manifests is tried
)

// Stage is a piece of the work of a check.
type Stage struct {
	Kind   string `json:"kind"`
	Number int    `json:"number"` // among those of its kind, from 1
	Of     int    `json:"of"`
}

// Run returns the number of the stage among all runs of the solution, and how many there are. Both are 0 for the drills and their advice.
func (s Stage) Run(task *lang.Task) (run, of int) {
	switch {
	case s.Kind == Searched:
		return s.Of + s.Number, 2 * s.Of
	case s.Kind != Seeded:
		return 0, 0
	case len(task.Search) > 0:
		return s.Number, 2 * s.Of
	}
	return s.Number, s.Of
}

// Judgement is all that a learner is told about a solution.
type Judgement struct {
	*Verdict
	Solution *scenarios.Scenario
	Usual    *lang.Attempt // the usual wrong solution that it is an example of, or nil
}

// Judge checks a learner's solution, and finds out whether it makes a usual mistake. progress is called before each stage. If ctx ends, the error is
// that of ctx.
func Judge(ctx context.Context, task *lang.Task, solution *scenarios.Scenario, progress func(Stage)) (*Judgement, error) {
	v, err := assess(ctx, task, solution, Seeds, progress)
	j := &Judgement{Verdict: v, Solution: solution}
	if err == nil {
		j.Usual, err = Usual(ctx, task, solution, v)
	}
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return j, err
}

// Headline says in one line how the check ended.
func (j *Judgement) Headline() lang.Text {
	switch {
	case j.Solved && j.unmeasured:
		return lang.Text{
			"en": "solved, but downtime and lost writes were not measured: no Service routes clients to the database",
			"zh": "解决了，但没有测量中断时间和丢失的写入：没有 Service 把客户端引到数据库",
		}
	case j.Solved:
		return lang.Text{"en": "solved: everything held in " + words.Count(j.Seeds, "run"), "zh": fmt.Sprintf("解决了：%d 次运行全部通过", j.Seeds)}
	case j.Found != "":
		return lang.Text{
			"en": fmt.Sprintf("not yet: the task's expectations hold, but not when something else goes wrong too (run %d)", j.Seeds),
			"zh": fmt.Sprintf("还没解决：题目的要求都满足了，但再出一个别的故障就不行（第 %d 次运行）", j.Seeds),
		}
	case j.drill != nil:
		return lang.Text{"en": "not yet: the database does not survive every drill", "zh": "还没解决：数据库没有通过全部演练"}
	case j.Failed == nil:
		return lang.Text{"en": "not yet: the manifests have a mistake", "zh": "还没解决：清单还有问题"}
	}
	return lang.Text{"en": fmt.Sprintf("not yet: something does not hold in run %d", j.Seeds), "zh": fmt.Sprintf("还没解决：第 %d 次运行没有通过", j.Seeds)}
}

// Point is something that a task asks for, and what became of it.
type Point struct {
	Name  lang.Text `json:"name"`
	Holds bool      `json:"holds"`
	Why   string    `json:"why,omitempty"` // it does not hold
	Try   []string  `json:"try,omitempty"` // lines of YAML that sim check advises

	Reason lang.Text `json:"reason,omitempty"` // Why in each language
	Open   bool      `json:"open,omitempty"`   // what failed says nothing about this goal
}

// Sign returns the mark in front of the point.
func (p Point) Sign() string {
	switch {
	case p.Holds:
		return "✓"
	case p.Open:
		return "?"
	}
	return "✗"
}

var notJudged = lang.Text{"en": "Not checked until the problem above is fixed.", "zh": "先解决上面的问题，才能检查这一条。"}

// Points returns what does not hold, and then the other goals. Only those that were seen to hold are ticked.
func (j *Judgement) Points() (all []Point) {
	named := func(name string) lang.Text {
		t := lang.Text{}
		for _, language := range lang.Languages {
			t[language] = Named(j.Solution, name, language)
		}
		return t
	}
	failed := map[string]bool{}
	for _, f := range j.Why {
		failed[f.What] = true
		all = append(all, Point{Name: named(f.What), Why: f.Plain().In("en"), Try: f.Try, Reason: f.Plain()})
	}
	for i := range j.Solution.Expect {
		switch name := j.Solution.Expect[i].Name; {
		case failed[name]:
		case slices.Contains(j.met, name):
			all = append(all, Point{Name: named(name), Holds: true})
		default:
			all = append(all, Point{Name: named(name), Open: true, Why: notJudged.In("en"), Reason: notJudged})
		}
	}
	return all
}

// Replay returns the run that decided the check, as a scenario with its seed: the run or the drill that failed, or else the first run. Unlike the
// learner's file, it has the lesson's own faults and expectations.
func (j *Judgement) Replay(ctx context.Context) (scenario string, seed uint64, err error) {
	switch {
	case j.Found != "":
		return j.Found, j.seed, nil
	case j.drill != nil:
		return j.drill(ctx)
	}
	var b strings.Builder
	err = printer.WriteExactly(&b, j.Solution)
	return b.String(), max(j.seed, 1), err
}
