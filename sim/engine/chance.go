package engine

import (
	"unsafe"
)

// The runtime makes random choices between the ready cases of a select, between timers of the same time, and for the start of a map
// iteration. It uses two generators in the m, its thread structure. Such choices affect raft's goroutines after slow disk operations, when
// several cases are ready at once. So the generators are set to values derived from the seed, at each step and after each disk operation. The
// runtime also draws for other purposes, so this alone does not guarantee repeatability; package raftnode leaves few random choices.
//
// Their position in an m differs between versions of Go, so it is found by using them. If they are not found, nothing is set. The race
// detector is turned off here, since it does not allow access to the runtime's memory.

// These functions are accessible to other packages (runtime/rand.go, runtime/proc.go).
//
//go:linkname getm runtime.getm
func getm() uintptr

//go:linkname cheaprand runtime.cheaprand
func cheaprand() uint32

//go:linkname fullrand runtime.rand
func fullrand() uint64

// chacha is the state of the stronger generator (internal/chacha8rand/chacha8.go). It returns buf[i] to buf[n-1], and then refills buf from
// seed and c.
type chacha struct {
	buf     [32]uint64
	seed    [4]uint64
	i, n, c uint32
}

// searched is how much of an m is searched, in 32-bit words. An m is at least that large.
const searched = 1792 / 4

// Choices is the state of one more cheap generator, which is set with the runtime's. Package simtest makes select and timers draw from it.
var Choices uint64

// chance sets the random generators of the bubble's thread.
type chance struct {
	seed   uint64
	turns  uint64
	usual  chacha
	before chacha // the original state

	cheap, full uintptr // their positions in an m; 0 if not found
	wide        bool    // the cheap one has 64 bits
}

// newChance finds the generators and sets them.
//
//go:norace
func newChance(seed uint64) *chance {
	c := &chance{seed: mix(seed ^ 0x63686f696365)}
	c.usual.n = uint32(len(c.usual.buf))
	for i := range c.usual.buf {
		c.usual.buf[i] = mix(c.seed + uint64(i))
	}
	copy(c.usual.seed[:], c.usual.buf[:])
	if c.findCheap(); c.cheap == 0 {
		c.findShifted()
	}
	c.findFull()
	c.turns = 1
	c.resume()
	return c
}

// resume saves the state that the rest of the process has left, and sets the generators for the present step.
//
//go:norace
func (c *chance) resume() {
	if c.full != 0 {
		c.before = *at[chacha](getm() + c.full)
	}
	c.set(c.turns)
}

// turn sets the generators for the next step.
func (c *chance) turn() {
	c.turns++
	c.set(c.turns)
}

// set sets the generators for the nth part of the run.
//
//go:norace
func (c *chance) set(n uint64) {
	m := getm()
	switch Choices = mix(c.seed + n); {
	case c.cheap == 0:
	case c.wide:
		*at[uint64](m + c.cheap) = Choices
	default:
		*at[uint32](m + c.cheap) = uint32(Choices)
	}
	if c.full == 0 {
		return
	}
	full := at[chacha](m + c.full)
	if full.c != c.usual.c || full.buf[0] != c.usual.buf[0] { // the buffer was used up, or this is another thread
		*full = c.usual
	}
	full.i = 0
}

// end restores the original state for the rest of the process.
//
//go:norace
func (c *chance) end() {
	if c.full != 0 {
		*at[chacha](getm() + c.full) = c.before
	}
}

// at returns a pointer to a value at an address.
func at[T any](address uintptr) *T { return *(**T)(unsafe.Pointer(&address)) }

// findCheap searches for the number that increases by the generator's step with each use. It has 64 bits, or 32 bits since Go 1.27. The
// runtime may also use it in the meantime.
//
//go:norace
func (c *chance) findCheap() {
	const narrowStep, wideStep = 0x53c5ca59, 0x78bd642f // the lower half of 0xa0761d6478bd642f
	m := at[[searched]uint32](getm())
	before := *m
	cheaprand()
	for i, was := range before {
		for used := uint32(1); used < 8; used++ {
			switch m[i] - was {
			case used * wideStep:
				c.cheap, c.wide = uintptr(i)*4, true
				return
			case used * narrowStep:
				c.cheap = uintptr(i) * 4
				return
			}
		}
	}
}

// findShifted searches for the cheap generator of machines without a wide multiplication, such as WebAssembly: two words, whose sum is the
// number that it has just returned (runtime/rand.go:cheaprand).
//
//go:norace
func (c *chance) findShifted() {
	m := at[[searched]uint32](getm())
	before := *m
	given := cheaprand()
	for i := range len(m) - 1 {
		if m[i] == before[i+1] && m[i]+m[i+1] == given {
			c.cheap, c.wide = uintptr(i)*4, true
			return
		}
	}
}

// findFull searches for the state with the number that the runtime returns next. It misses a state whose buffer was just used up, so a second
// search may be necessary.
//
//go:norace
func (c *chance) findFull() {
	for try := 0; try < 2 && c.full == 0; try++ {
		before := *at[[searched]uint32](getm())
		given := fullrand()
		for offset := uintptr(0); offset+unsafe.Sizeof(chacha{}) <= searched*4; offset += 8 {
			state := (*chacha)(unsafe.Pointer(&before[offset/4]))
			if state.i < state.n && state.n <= 32 && state.buf[state.i] == given {
				c.full = offset
			}
		}
	}
}
