package worker

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/ui/workshop"
)

// solving is what the page gets from a call about a task.
type solving struct {
	Value struct {
		judged
		attempted
	}
	Error  *failure
	stages []workshop.Stage
}

func askOfTask(t *testing.T, call, lesson, text string) (s solving) {
	t.Helper()
	require.NoError(t, json.Unmarshal(Call(call, marshalled(ofTask{lesson, text}), func(news []byte) {
		var stage workshop.Stage
		require.NoError(t, json.Unmarshal(news, &stage))
		s.stages = append(s.stages, stage)
	}), &s))
	return s
}

func (s *solving) kinds() (all []string) {
	for _, stage := range s.stages {
		if stage.Number == 1 {
			all = append(all, stage.Kind)
		}
	}
	return all
}

func taskOf(t *testing.T, lesson string) *lang.Task {
	s, err := lessons.Load(lesson)
	require.NoError(t, err)
	return &s.Lesson.Task
}

func fileOfRun(t *testing.T, s *scenarios.Scenario) string {
	var b strings.Builder
	require.NoError(t, scenarios.Write(&b, s))
	return b.String()
}

// replayed plays the run that the page links to.
func replayed(t *testing.T, r *replay) (summary struct{ Pass bool }) {
	t.Helper()
	require.NotNil(t, r)
	var answer struct{ Value, Error json.RawMessage }
	require.NoError(t, json.Unmarshal(Call("summary", marshalled(map[string]any{"spec": r}), nil), &answer))
	require.Empty(t, string(answer.Error))
	require.NoError(t, json.Unmarshal(answer.Value, &summary))
	return summary
}

// One lesson for each way to judge. TestLessons of sim/ui/workshop has them all.
func TestSolveAcceptsSolutionsAndRepliesToUsualMistakes(t *testing.T) {
	for lesson, kinds := range map[string][]string{
		"disk-of-a-dead-node":          {workshop.Seeded},
		"which-alert-comes-first":      {workshop.Seeded},
		"data-dies-with-the-container": {workshop.Seeded, workshop.Searched},
		"find-the-weak-spots":          {workshop.Seeded, workshop.Drilled, workshop.Advised},
	} {
		t.Run(lesson, func(t *testing.T) {
			task := taskOf(t, lesson)
			right := askOfTask(t, "solve", lesson, fileOfRun(t, task.Solution))
			require.Nil(t, right.Error)
			assert.True(t, right.Value.Solved, right.Value.Points)
			assert.Equal(t, kinds, right.kinds())
			assert.Equal(t, workshop.Stage{Kind: workshop.Seeded, Number: 5, Of: 5}, right.stages[4])
			assert.Equal(t, len(task.Drills) > 0, len(right.Value.Drills) > 0)
			assert.Empty(t, right.Value.Headline.Lacks())

			wrong := askOfTask(t, "solve", lesson, fileOfRun(t, task.Wrong[0].Run))
			require.Nil(t, wrong.Error)
			assert.False(t, wrong.Value.Solved)
			assert.Equal(t, &usual{task.Wrong[0].Says, task.Wrong[0].Reply}, wrong.Value.Usual)
			assert.False(t, wrong.Value.Points[0].Holds)
			assert.False(t, replayed(t, wrong.Value.Replay).Pass)
		})
	}
}

// The learner's file would pass by itself. The run to watch is the one that was judged.
func TestSolveKeepsTheFault(t *testing.T) {
	const lesson = "disk-of-a-dead-node"
	starter := taskOf(t, lesson).Starter
	world, _, _ := strings.Cut(starter, "\nsteps:")
	text := world + "\nsteps: []\n"
	warnings := askOfTask(t, "attempt", lesson, text).Value.Warnings
	require.Len(t, warnings, 1)
	assert.Equal(t, "this change of steps does not count", warnings[0].What)
	s := askOfTask(t, "solve", lesson, text)
	assert.False(t, s.Value.Solved)
	assert.True(t, s.Value.RunFailed)
	assert.Equal(t, "not yet: something does not hold in run 1", s.Value.Headline["en"])
	assert.False(t, replayed(t, s.Value.Replay).Pass)
	assert.Regexp(t, `(?m)^title: .+ \(your run\)`, s.Value.Replay.Files[solutionFile])
}

// A learner may paste their manifests in place of the task's file.
func TestSolveLinksToTheDrillThatFailed(t *testing.T) {
	s := askOfTask(t, "solve", "your-turn", `
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: postgres, image: "postgres:17", livenessProbe: {tcpSocket: {port: 5432}, periodSeconds: 5}}]}
`)
	require.Nil(t, s.Error)
	assert.False(t, s.Value.Solved)
	assert.False(t, s.Value.RunFailed)
	assert.Equal(t, "not yet: the database does not survive every drill", s.Value.Headline["en"])
	drill, named := strings.CutPrefix(s.Value.Points[0].Name["en"], "sim check: the drill ")
	require.True(t, named, s.Value.Points)
	assert.Contains(t, s.Value.Replay.Files[solutionFile], "name: check-"+drill)
	replayed(t, s.Value.Replay)
}

func TestAttemptPlacesMistakes(t *testing.T) {
	const lesson = "disk-of-a-dead-node"
	text := "# 数据库\nsteps:\n  - {at: 90s, kubctl: get pods}\n"
	s := askOfTask(t, "attempt", lesson, text)
	require.Len(t, s.Value.Problems, 2) // the step has no action, and a key that does not exist
	p := s.Value.Problems[1]
	require.NotNil(t, p.Fix)
	assert.Equal(t, solutionFile, p.File)
	assert.Equal(t, "kubctl", string([]rune(text)[p.Start.Offset:p.End.Offset]))
	assert.Equal(t, "kubectl", p.Fix.Text)

	refused := askOfTask(t, "solve", lesson, text)
	assert.Equal(t, s.Value.Problems, refused.Error.Problems)
	assert.Empty(t, refused.stages)
	assert.Contains(t, askOfTask(t, "attempt", "canery", "").Error.What, `did you mean "canary"?`)
	assert.Contains(t, askOfTask(t, "attempt", "../lessons/canary.yaml", "").Error.What, "no lesson is named")
}

// The editor must not greet a learner with mistakes.
func TestStartersHaveNoMistakes(t *testing.T) {
	for i, lesson := range lessons.Names() {
		if heavy.Sample(i) {
			s := askOfTask(t, "attempt", lesson, taskOf(t, lesson).Starter)
			assert.Nil(t, s.Error, lesson)
			assert.Empty(t, s.Value.Problems, lesson)
		}
	}
}

func TestCommandsOtherThanKubectlCount(t *testing.T) {
	const lesson = "blue-keeps-the-orders"
	s := askOfTask(t, "attempt", lesson, strings.Replace(taskOf(t, lesson).Starter, "\nsteps:\n", "\nsteps:\n  - {at: 100s, demote: blue}\n", 1))
	assert.Empty(t, s.Value.Problems)
	assert.Empty(t, s.Value.Warnings)
}
