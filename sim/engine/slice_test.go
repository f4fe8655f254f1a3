package engine

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// spin keeps the processor busy for a duration of the real clock. It calls functions, at which a goroutine can be
// preempted.
func spin(d time.Duration) {
	for until := realTime() + int64(d); realTime() < until; {
		for range 1 << 16 {
			call(make([]byte, 64))
		}
	}
}

//go:noinline
func call(b []byte) byte { return b[len(b)-1] }

func TestWhenASliceRunsOut(t *testing.T) {
	const ms = int64(time.Millisecond)
	var s timeSlice
	assert.False(t, s.ranOut(0, 9*ms), "the runtime preempts nothing so early")
	assert.True(t, s.ranOut(0, 10*ms))
	assert.True(t, s.ranOut(8*ms, 11*ms), "the others inherit what the loop has left of the slice")
	assert.False(t, s.ranOut(50*ms, 50*ms+ms/10), "only the loop was slow")
}

func TestALoopThatIsAloneIsNeverDisturbed(t *testing.T) {
	require.NoError(t, Bubble(t.Context(), 1, func() {
		loop := NewLoop()
		loop.Alone = true
		spin(2 * sliceLasts)
		loop.Sleep(time.Second)
		loop.Settle()
	}))
}

func TestASlowGoroutineDisturbsOnlyIfTheClockRuns(t *testing.T) {
	for name, wait := range map[string]func(*Loop){
		"Settle": (*Loop).Settle,
		"Wait":   (*Loop).Wait,
		"Sleep":  func(l *Loop) { l.Sleep(time.Second) },
	} {
		err := Bubble(t.Context(), 1, func() {
			loop := NewLoop()
			loop.Settle()
			go spin(2 * sliceLasts)
			wait(loop)
		})
		assert.Equal(t, preempts(), errors.Is(err, ErrDisturbed), "%s: %v", name, err)
	}
}

func TestTheSameTraceConfirmsADisturbedTry(t *testing.T) {
	var tries Tries
	assert.False(t, tries.Confirm("usual", true))
	assert.False(t, tries.Confirm("reordered", true))
	assert.True(t, tries.Confirm("usual", true))
	assert.True(t, new(Tries).Confirm("usual", false))
}
