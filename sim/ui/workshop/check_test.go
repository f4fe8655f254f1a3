package workshop_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/workshop"
)

// TestEachReasonOnce checks a solution that loses dozens of orders: the learner reads once that orders are lost, not for each of them.
func TestEachReasonOnce(t *testing.T) {
	s, err := lessons.Load("old-data-comes-back")
	require.NoError(t, err)
	v, err := workshop.CheckSeed(t.Context(), s.Lesson.Task.Trap, 1)
	require.NoError(t, err)
	times := map[string]int{}
	for _, f := range v.Why {
		times[f.What]++
	}
	assert.Equal(t, 1, times["no-acknowledged-write-lost"])
	for what, n := range times {
		assert.Equal(t, 1, n, what)
	}
}
