//go:build (amd64 || arm64) && go1.26 && !go1.28 && !portable

package engine

import (
	"context"
	"testing"
	"time"
	_ "unsafe" // for linkname

	"github.com/stretchr/testify/require"
)

//go:linkname nanotime runtime.nanotime
func nanotime() int64

// shorten makes the clock continue soon, until the test ends.
func shorten(t *testing.T) {
	before := patience
	patience = int64(10 * time.Millisecond)
	t.Cleanup(func() { patience = before })
}

func TestTheClockStandsStillInABubble(t *testing.T) {
	require.NoError(t, Bubble(context.Background(), 1, func() {
		loop := NewLoop()
		before := nanotime()
		spin(20 * time.Millisecond)
		require.Equal(t, before, nanotime())
		loop.Settle()
		require.Equal(t, before, nanotime())
	}))
	before := nanotime()
	spin(time.Microsecond)
	require.Greater(t, nanotime(), before)
}

// If there is no step for longer than patience, the clock continues, and Bubble reports it.
func TestTheClockGoesOnWithoutAStep(t *testing.T) {
	t.Run("soon", func(t *testing.T) {
		shorten(t)
		require.ErrorIs(t, Bubble(context.Background(), 1, func() {
			before := nanotime()
			spin(30 * time.Millisecond)
			require.Greater(t, nanotime(), before)
		}), ErrDisturbed)
	})
	require.NoError(t, Bubble(context.Background(), 1, func() { NewLoop().Settle() }))
}

// Runnable goroutines do not preempt each other, however long one has the processor.
func TestNothingIsPreempted(t *testing.T) {
	for range 5 {
		worked := make(chan int, 6)
		require.NoError(t, Bubble(context.Background(), 1, func() {
			loop := NewLoop()
			for i := range 3 {
				go func() {
					worked <- i
					spin(15 * time.Millisecond)
					worked <- i
				}()
			}
			loop.Settle()
		}))
		for range 3 {
			require.Equal(t, <-worked, <-worked)
		}
	}
}
