package engine

import (
	"context"
	"math"
	"math/rand"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const ms = time.Millisecond

func allows(t *testing.T, allowed, wait time.Duration) func(time.Duration, time.Duration) {
	return func(gotAllowed, gotWait time.Duration) {
		t.Helper()
		assert.Equal(t, [2]time.Duration{allowed, wait}, [2]time.Duration{gotAllowed, gotWait})
	}
}

func TestThrottleSleepsUntilTheNextEvent(t *testing.T) {
	th := Throttle{Speed: 10}
	allows(t, time.Second, 900*ms)(th.Allow(0, 10*time.Second, 100*ms, false))
	allows(t, 10*time.Second, 0)(th.Allow(time.Second, 10*time.Second, time.Second, false))
}

func TestThrottlePausedRushes(t *testing.T) {
	var th Throttle
	allows(t, 0, longestWait)(th.Allow(0, time.Hour, ms, false))
	th.Rush(time.Minute)
	allows(t, time.Minute, 0)(th.Allow(0, time.Hour, ms, false))
	allows(t, time.Minute, longestWait)(th.Allow(time.Minute, time.Hour, ms, false))
}

func TestThrottleMakesUpOnlyAtRealSpeed(t *testing.T) {
	real, fast := Throttle{Speed: 1}, Throttle{Speed: 100}
	real.Allow(0, ms, time.Minute, false)
	fast.Allow(0, ms, time.Minute, false)
	assert.Equal(t, time.Minute, real.Due(time.Minute))
	assert.Equal(t, ms, fast.Due(time.Minute))
}

func TestThrottleIsPatient(t *testing.T) {
	for _, speed := range []float64{100, math.Inf(1)} {
		th := Throttle{Speed: speed, Patience: 20 * ms}
		th.Touch(time.Second)
		allows(t, 7, 15*ms)(th.Allow(7, time.Hour, time.Second+5*ms, true))
		allowed, _ := th.Allow(7, time.Hour, time.Second+30*ms, false)
		assert.Greater(t, allowed, time.Second)
	}
}

func TestThrottleOutlastsClientsThatNeverPause(t *testing.T) {
	for _, every := range []time.Duration{ms, 30 * ms} {
		th := Throttle{Speed: 100, Patience: 20 * ms}
		var now time.Duration
		for at := time.Second; at < 4*time.Second; at += every {
			th.Touch(at)
			now, _ = th.Allow(now, time.Hour, at, false)
		}
		assert.Greater(t, now, time.Second, every)
	}
}

func TestUnusedAvoidsCancelledEvents(t *testing.T) {
	q := Queue{spent: map[time.Duration]bool{}}
	first := q.Push(5, func() {})
	q.Push(5, func() {})
	first.Cancel()
	assert.Equal(t, time.Duration(7), q.Unused(5))
}

func TestReserveKeepsDrawsApart(t *testing.T) {
	draws := func(others int) (own [2]int64) {
		require.NoError(t, Bubble(context.Background(), 1, func() {
			release, ok := Reserve("statefulsim/sim/engine", 1)
			defer release()
			assert.True(t, ok, "math/rand of this version of Go has no globalRand")
			for i := range own {
				for range others {
					rand.Float64()
				}
				own[i] = rand.Int63()
			}
		}))
		return own
	}
	assert.Equal(t, draws(0), draws(3))
}
