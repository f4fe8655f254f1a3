package world

import (
	"bytes"
	"context"
	"net/http"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/engine"
)

func TestLivePanicKeepsTheSession(t *testing.T) {
	plant := func(c *watched) {
		changed := c.Store.OnChange
		c.Store.OnChange = func(change store.Change) {
			if change.Key().Name == "fatal" {
				panic("planted")
			}
			changed(change)
		}
	}
	l := started(t, servedWorld(t, head("Parallel", 3)), LiveOptions{Seed: 7, Paused: true, Past: 40 * time.Second})
	require.NoError(t, l.look(func(s *session) { plant(s.w.clusters[0]) }))
	require.NoError(t, l.Request("", newMap("a")).Err())

	answer := l.Request("", newMap("fatal"))
	assert.Equal(t, http.StatusInternalServerError, answer.Code)
	assert.Regexp(t, `this is a bug in sim, not in your request: .*planted$`, answer.Err().Error())
	<-l.Done()
	assert.Equal(t, http.StatusServiceUnavailable, l.Request("", newMap("b")).Code)

	rec, err := l.End()
	var panicked *engine.Panic
	require.ErrorAs(t, err, &panicked)
	assert.Contains(t, string(panicked.Stack), "api.Do")
	assert.EqualValues(t, 7, rec.Seed)

	var file bytes.Buffer
	require.NoError(t, scenarios.Write(&file, rec.Scenario))
	saved, err := scenarios.Parse("live.yaml", file.Bytes(), fstest.MapFS{})
	require.NoError(t, err)
	assert.Len(t, saved.Steps, 2)
	_, err = runWith(context.Background(), saved, Options{Seed: rec.Seed}, plant)
	assert.ErrorContains(t, err, "planted", "the file shows the bug again")
}
