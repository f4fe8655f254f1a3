package workshop_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/workshop"
)

// A usual wrong solution is recognised in a learner's file, under other names and at other times.
func TestRecognisesUsualMistakes(t *testing.T) {
	lesson, err := lessons.Load("../../../tui/learn/testdata/disk-of-a-dead-node.yaml") // the course may change
	require.NoError(t, err)
	task := &lesson.Lesson.Task
	usual := func(step string) string {
		file := strings.Replace(task.Starter, "\nlinks:", "", 1)
		file = strings.Replace(file, "\nsteps:\n", "\nsteps:\n  - "+step+"\n", 1)
		solution, err := parser.Attempt(lesson, "mine.yaml", []byte(file), fstest.MapFS{})
		require.NoError(t, err)
		v, err := workshop.CheckSeed(t.Context(), solution, 1)
		require.NoError(t, err)
		require.False(t, v.Solved)
		found, err := workshop.Usual(t.Context(), task, solution, v)
		require.NoError(t, err)
		if found == nil {
			return ""
		}
		return found.Says.In("en")
	}
	require.Equal(t, "Delete the pod again", usual("{name: mine, at: 170s, kubectl: delete pod db-0 --force --grace-period=0}"))
	require.Empty(t, usual("{name: mine, at: 170s, kubectl: cordon small}"))
}

// A probe can be written in many ways, so the lesson has patterns for its mistakes.
func TestRecognisesAMistakeInOtherWords(t *testing.T) {
	lesson, err := lessons.Load("../../../scenarios/lessons/yellow-turns-red.yaml")
	require.NoError(t, err)
	const probe, url = "curl --fail localhost:9200/_cluster/health", "localhost:9200/_cluster/health?wait_for_status=green&timeout=1s"
	task := &lesson.Lesson.Task
	for says, change := range map[string][2]string{
		"Call curl without --fail":          {probe, "test -f /tmp/ok || { curl -s '" + url + "' && touch /tmp/ok; }"},
		"Leave the URL without quotes":      {probe, "test -f /tmp/ok || { curl -sf " + url + " && touch /tmp/ok; }"},
		"Slow it down with minReadySeconds": {"replicas: 3\n", "replicas: 3\n      minReadySeconds: 60\n"},
	} {
		solution, err := parser.Attempt(lesson, "mine.yaml", []byte(strings.Replace(task.Starter, change[0], change[1], 1)), fstest.MapFS{})
		require.NoError(t, err)
		v, err := workshop.CheckSeed(t.Context(), solution, 1)
		require.NoError(t, err)
		found, err := workshop.Usual(t.Context(), task, solution, v)
		require.NoError(t, err)
		require.NotNil(t, found, says)
		require.Equal(t, says, found.Says.In("en"))
	}
}

// The lesson writes its mistakes as additions, and a learner changes what is there.
func TestRecognisesAMistakeMadeInPlace(t *testing.T) {
	for _, c := range []struct{ lesson, old, typed, says string }{
		{"which-alert-comes-first", "for: 1m", "for: 0s", "Let the rule on mysql_up fire at once"},
		{"which-alert-comes-first", "        for: 1m\n", "", "Let the rule on mysql_up fire at once"},
		{"which-alert-comes-first", "for: 10m", "for: 0s", "Fire as soon as a pod is not Ready"},
		{"which-alert-comes-first", "for: 10m", "for: 6m", ""},
		{"your-turn", "periodSeconds: 5", "periodSeconds: 10", "Let the livenessProbe ask half as often"},
	} {
		lesson, err := lessons.Load(c.lesson)
		require.NoError(t, err)
		task := &lesson.Lesson.Task
		solution, err := parser.Attempt(lesson, "mine.yaml", []byte(strings.Replace(task.Starter, c.old, c.typed, 1)), fstest.MapFS{})
		require.NoError(t, err)
		j, err := workshop.Judge(t.Context(), task, solution, func(workshop.Stage) {})
		require.NoError(t, err)
		require.False(t, j.Solved, c)
		says := ""
		if j.Usual != nil {
			says = j.Usual.Says.In("en")
		}
		assert.Equal(t, c.says, says, c)
	}
}
