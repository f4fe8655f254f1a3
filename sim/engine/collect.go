package engine

import (
	"runtime"
	"runtime/metrics"
	"strings"
	"sync"
)

// heapBound is how many bytes the heap of a small world may grow before it is collected. It keeps the whole process well under 150 MB.
const heapBound = 80 << 20

// collectEvery is how many calls of Collect there are between two checks of the heap.
const collectEvery = 512

// Collector runs the garbage collector while the bubble is quiet. Automatic collection is off during a run, since it wakes goroutines in an
// order that does not depend on the seed.
type Collector struct {
	calls  int
	live   uint64 // bytes that survived the last collection
	sample [1]metrics.Sample
}

// Collect must be called when the bubble has settled. Most calls cost nothing.
func (c *Collector) Collect() {
	if c.calls++; c.calls%collectEvery == 0 {
		c.collectNow()
	}
}

// collectNow collects if the heap has grown enough.
func (c *Collector) collectNow() {
	heap := c.heap()
	if c.live = min(c.live, heap); heap < c.live+growth(c.live) {
		return
	}
	rest(func() {
		if !sparing { // it maps new memory even if the heap has enough in small gaps
			useLargePages(int(growth(heap)))
		}
		runtime.GC()
	})
	c.live = c.heap()
}

// growth returns by how many bytes a heap may grow before it is collected: at first by as much as there is, and later by less, since the memory
// of a large world has its limits, too.
func growth(live uint64) uint64 {
	if sparing {
		return max(heapBound, live/3)
	}
	return max(heapBound, min(live, 3*heapBound), live/3)
}

// sparing is set by Bubble if the process collects sooner than Go's default, because memory matters more to it than time.
var sparing bool

// firstPages prepares the heap of the process for its first run.
var firstPages = sync.OnceFunc(func() {
	if !sparing {
		useLargePages(heapBound)
	}
	// What survives a collection decides when the next automatic one is due. Without ballast that would be right after a short run,
	// most of whose memory is still in use.
	var ballast strings.Builder
	ballast.Grow(heapBound / 10) // unlike make, this never writes to it
	runtime.GC()
	runtime.KeepAlive(ballast.String())
})

func (c *Collector) heap() uint64 {
	c.sample[0].Name = "/memory/classes/heap/objects:bytes"
	metrics.Read(c.sample[:])
	return c.sample[0].Value.Uint64()
}
