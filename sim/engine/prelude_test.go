package engine_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/engine"
)

func TestAfterAPreludeTheTimeIsZeroAndItsEventsGoOn(t *testing.T) {
	var order []time.Duration
	var took time.Duration
	var early, start, late time.Time
	require.NoError(t, inAnyOrder(t, func() {
		l := engine.NewLoop()
		note := func() { order = append(order, l.Now()) }
		start = l.Time(0)
		l.Push(2*time.Second, note)
		took = l.Prelude(func() {
			l.Push(time.Minute+time.Second, note)
			l.Push(time.Hour, note).Cancel()
			l.Sleep(time.Minute)
			early = l.Time(l.Now())
		})
		late = l.Time(l.Now())
		for at, ok := l.Head(); ok; at, ok = l.Head() {
			l.Sleep(at)
			l.Apply()
		}
	}))
	assert.Equal(t, time.Minute, took)
	assert.Equal(t, []time.Duration{time.Second, 2 * time.Second}, order)
	assert.True(t, early.Before(start))
	assert.Equal(t, start, late)
}
