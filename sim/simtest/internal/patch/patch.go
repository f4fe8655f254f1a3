package patch

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/netip"
	"runtime"
	"slices"
	"sync/atomic"

	"statefulsim/sim/engine"
)

// Mode says which patches to apply.
type Mode string

// The positions of the switch.
const (
	On      Mode = "on"  // all that fit the build
	NetOnly Mode = "net" // only those of package net
	Off     Mode = "off" // none
)

// ErrOff is the reason for a patch that the Mode leaves out.
var ErrOff = errors.New("the patches are turned off")

var errRace = errors.New("the race detector is on")

// Hooks are what the patched code calls. Any goroutine of the process may call them, even shortly after Restore.
type Hooks struct {
	// Dial takes the place of net.Dialer.DialContext.
	Dial func(d *net.Dialer, ctx context.Context, network, address string) (net.Conn, error)
	// LookupHost answers all lookups of addresses.
	LookupHost func(ctx context.Context, host string) ([]string, error)
	// CheckSocket returns why a socket of the machine must not connect, bind or send to an address, or nil.
	CheckSocket func(netip.AddrPort) error
	// Random fills p for crypto/rand, or returns false to leave that to the original reader.
	Random func(p []byte) bool
	// MapSeed returns the number that decides the order of a new map or iteration. It must not use a map or a lock.
	MapSeed func() uint64
}

// hooks are those of the latest Apply. Restore keeps them, since a call may be under way.
var hooks atomic.Pointer[Hooks]

// Set is the patches that are in place.
type Set struct {
	Undiverted   error // why package net still reaches the real network; nil if it does not
	Unrepeatable error // why one seed can give different runs; nil if all patches against that are in place

	undo []func()
}

// Apply patches the process. The Set of an earlier call must have been restored.
func Apply(mode Mode, h Hooks) *Set {
	s := &Set{Undiverted: ErrOff, Unrepeatable: ErrOff}
	if mode == Off {
		return s
	}
	hooks.Store(&h)
	onOneProcessor(func() {
		s.Undiverted = s.divertNet()
		switch {
		case mode == NetOnly:
		case raceDetector: // it shuffles goroutines anyway, and would report the write to crypto/rand.Reader
			s.Unrepeatable = errRace
		default:
			s.seedCrypto()
			s.Unrepeatable = cmp.Or(s.seedSelect(), s.seedMaps())
		}
	})
	return s
}

// Restore takes the patches back, except for the hash functions of maps.
func (s *Set) Restore() {
	if len(s.undo) == 0 {
		return
	}
	onOneProcessor(func() {
		for _, undo := range slices.Backward(s.undo) {
			undo()
		}
	})
	s.undo = nil
}

func (s *Set) onRestore(undo func()) { s.undo = append(s.undo, undo) }

// onOneProcessor keeps other threads from running an instruction that f has half written. It waits for the
// simulation of a parallel test, which also sets and restores the number of processors.
func onOneProcessor(f func()) {
	engine.BetweenRuns(func() {
		defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
		f()
	})
}
