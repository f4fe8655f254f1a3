package launch

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/api"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim"
	"statefulsim/sim/ui/workshop"
)

// A learner sends the requests of kubectl later than the lesson's own run ends, and hands in the session.
func TestLessonJudgesASession(t *testing.T) {
	const name, objects = "on-call-with-kubectl", "/api/v1/namespaces/default/"
	lesson, err := lessons.Load(name)
	require.NoError(t, err)
	expand := api.Request{Method: "PATCH", Path: objects + "persistentvolumeclaims/data-db-0", Type: "application/merge-patch+json",
		Body: []byte(`{"spec": {"resources": {"requests": {"storage": "11Gi"}}}}`)}
	restart := api.Request{Method: "DELETE", Path: objects + "pods/db-0"}
	wipe := api.Request{Method: "DELETE", Path: expand.Path}
	for _, c := range []struct {
		requests []api.Request
		heals    bool
		mistake  string
	}{
		{requests: []api.Request{expand, restart}},
		{requests: []api.Request{wipe, restart}, mistake: "Delete the claim and the pod"},
		{requests: []api.Request{restart}, heals: true, mistake: "Restart the pod"},
	} {
		world, err := Source{Names: []string{name}}.Load()
		require.NoError(t, err)
		live, err := sim.Start(t.Context(), world, sim.LiveOptions{Seed: 1, Paused: true, Past: lesson.For + time.Minute})
		require.NoError(t, err)
		if c.heals {
			steps, err := scenarios.ParseStep(world, "{at: 1s, heal: all}")
			require.NoError(t, err)
			_, err = live.Do(steps[0])
			require.NoError(t, err)
		}
		for _, r := range c.requests {
			require.Equal(t, 200, live.Request("", r).Code)
		}
		require.NoError(t, live.Step(3*time.Minute))
		rec, err := live.End()
		require.NoError(t, err)
		file, err := Save(rec, filepath.Join(t.TempDir(), "session.yaml"))
		require.NoError(t, err)
		data, err := os.ReadFile(file)
		require.NoError(t, err)

		attempt, err := parser.Attempt(lesson, file, data, nil)
		require.NoError(t, err)
		assert.Equal(t, c.heals, len(attempt.Warnings) > 0, "%v", attempt.Warnings)
		verdict, err := workshop.Check(t.Context(), &lesson.Lesson.Task, attempt, workshop.Seeds, nil)
		require.NoError(t, err)
		require.Equal(t, c.mistake == "", verdict.Solved, "%v", verdict.Why)
		if !verdict.Solved {
			usual, err := workshop.Usual(t.Context(), &lesson.Lesson.Task, attempt, verdict)
			require.NoError(t, err)
			require.NotNil(t, usual, c.mistake)
			assert.Equal(t, c.mistake, usual.Says.In("en"))
		}
	}
}
