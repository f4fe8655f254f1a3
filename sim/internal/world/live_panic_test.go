package world_test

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
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/world"
	"statefulsim/sim/internal/world/live"
)

func TestLivePanicKeepsTheSession(t *testing.T) {
	plant := func(c *cluster.Cluster) {
		changed := c.Store.OnChange
		c.Store.OnChange = func(change store.Change) {
			if change.Key().Name == "fatal" {
				panic("planted")
			}
			changed(change)
		}
	}
	o := live.Options{Seed: 7, Paused: true, Past: 40 * time.Second}
	l, err := live.StartWith(t.Context(), servedWorld(t, world.Head("Parallel", 3)), o, plant)
	require.NoError(t, err)
	t.Cleanup(func() { _, _ = l.End() })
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
	_, err = world.RunWithBug(context.Background(), saved, world.Options{Seed: rec.Seed}, plant)
	assert.ErrorContains(t, err, "planted", "the file shows the bug again")
}
