package workshop_test

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/workshop"
)

// TestDrills puts a manifest through the drills of a task: it names the drill that is not survived, and the change that helps.
func TestDrills(t *testing.T) {
	s, err := lessons.Load("your-turn")
	require.NoError(t, err)
	trap := *s.Lesson.Task.Trap
	trap.Survives = []string{"slow-start"}
	v, err := workshop.CheckSeed(t.Context(), &trap, 1)
	require.NoError(t, err)
	assert.False(t, v.Solved)
	advised := false
	for _, f := range v.Why {
		advised = advised || slices.Contains(f.Try, "startupProbe:")
	}
	assert.Equal(t, "sim check: the drill slow-start", v.Why[0].What)
	assert.True(t, advised, "%+v", v.Why)

	trap.Survives = []string{"slowstart"}
	_, err = workshop.CheckSeed(t.Context(), &trap, 1)
	assert.ErrorContains(t, err, "slow-start")
}

func TestDrillsWithoutClientsSayWhatTheyDidNotMeasure(t *testing.T) {
	lesson, err := lessons.Load("your-turn")
	require.NoError(t, err)
	text := []byte(`{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {serviceName: db, selector: {matchLabels: {app: db}},
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "shop:1", readinessProbe: {tcpSocket: {port: 80}}}]}}}}`)
	solution, err := parser.Attempt(lesson, "mine.yaml", text, fstest.MapFS{"mine.yaml": {Data: text}})
	require.NoError(t, err)
	solution.Survives = []string{"kill"}
	j, err := workshop.Judge(t.Context(), &lesson.Lesson.Task, solution, func(workshop.Stage) {})
	require.NoError(t, err)
	require.True(t, j.Solved, j.Why)
	assert.Contains(t, j.Headline().In("en"), "downtime and lost writes were not measured: no Service")
	assert.Regexp(t, `(?s)had no clients.*add the Service.*\? means unknown`, strings.Join(strings.Fields(strings.Join(j.Drills, " ")), " "))
}
