package patch

import (
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"statefulsim/sim/engine"
)

// A parallel test may call sim.Run while a cluster starts or ends. Both save, set and restore the number of processors.
func TestPatchingBesideASimulation(t *testing.T) {
	const processors = 2
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(processors))
	var simulation sync.WaitGroup
	started, patched := make(chan struct{}), make(chan struct{})
	inBubble := 0
	onOneProcessor(func() {
		simulation.Go(func() {
			_ = engine.Bubble(t.Context(), 1, func() { // a busy machine may disturb it, which does not matter here
				close(started)
				<-patched
				inBubble = runtime.GOMAXPROCS(0)
			})
		})
		select {
		case <-started:
		case <-time.After(50 * time.Millisecond):
		}
	})
	close(patched)
	simulation.Wait()
	assert.Equal(t, 1, inBubble, "in the simulation")
	assert.Equal(t, processors, runtime.GOMAXPROCS(0), "afterwards")
}
