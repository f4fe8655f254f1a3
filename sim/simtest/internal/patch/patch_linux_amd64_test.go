//go:build go1.26 && !go1.27 && !portable && !race

package patch

import (
	"crypto/rand"
	"maps"
	"os"
	"runtime"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var idleHooks = Hooks{Random: func([]byte) bool { return false }, MapSeed: func() uint64 { return 1 }}

// snapshot returns the state of all that Restore must take back.
func snapshot(t *testing.T) map[string]any {
	code := func(addresses ...uintptr) (all string) {
		for _, at := range addresses {
			all += string(memory(at, functionAlignment))
		}
		return all
	}
	standIns, err := netStandIns()
	require.NoError(t, err)
	uses, err := generatorUses()
	require.NoError(t, err)
	return map[string]any{
		"net":        code(slices.Sorted(maps.Keys(standIns))...),
		"select":     code(uses...),
		"maps":       code(mapsRandEntry()),
		"crypto":     rand.Reader,
		"GODEBUG":    os.Getenv("GODEBUG"),
		"processors": runtime.GOMAXPROCS(0),
	}
}

func TestEachModeChangesItsPartAndRestoresIt(t *testing.T) {
	before := snapshot(t)
	for mode, want := range map[Mode][]string{
		On:      {"net", "select", "maps", "crypto", "GODEBUG"},
		NetOnly: {"net"},
		Off:     nil,
	} {
		set := Apply(mode, idleHooks)
		during := snapshot(t)
		set.Restore()
		for name := range before {
			assert.Equal(t, slices.Contains(want, name), during[name] != before[name], "%s in mode %s", name, mode)
		}
		assert.Equal(t, mode != Off, set.Undiverted == nil, "%s: %v", mode, set.Undiverted)
		assert.Equal(t, mode == On, set.Unrepeatable == nil, "%s: %v", mode, set.Unrepeatable)
		require.Equal(t, before, snapshot(t), mode)
	}
}

func TestRestoreKeepsOtherSettings(t *testing.T) {
	t.Setenv("GODEBUG", "before=1")
	set := Apply(On, idleHooks)
	t.Setenv("GODEBUG", os.Getenv("GODEBUG")+",during=1")
	set.Restore()
	require.Equal(t, "before=1,during=1", os.Getenv("GODEBUG"))
}

// Parallel tests run the very code that Apply and Restore overwrite.
func TestPatchingBesideBusyGoroutines(t *testing.T) {
	var stop atomic.Bool
	var busy sync.WaitGroup
	for range 2 {
		busy.Go(func() {
			ready := make(chan struct{})
			close(ready)
			for !stop.Load() {
				numbers := map[string]int{}
				for i := range 100 {
					numbers[strconv.Itoa(i)] = i
					select {
					case <-ready:
					case <-t.Context().Done():
					}
				}
				runtime.Gosched()
				assert.Equal(t, 42, numbers["42"])
			}
		})
	}
	for range 50 {
		set := Apply(On, idleHooks)
		runtime.Gosched()
		set.Restore()
	}
	stop.Store(true)
	busy.Wait()
}

// A preempted goroutine may resume at any instruction after the short jump.
func TestPackageNetGetsOnlyShortJumps(t *testing.T) {
	standIns, err := netStandIns()
	require.NoError(t, err)
	afterJump := func(entry uintptr) string { return string(memory(entry, functionAlignment)[jumpSize:]) }
	before := map[uintptr]string{}
	for entry := range standIns {
		before[entry] = afterJump(entry)
	}
	set := Apply(NetOnly, idleHooks)
	defer set.Restore()
	require.NoError(t, set.Undiverted)
	for entry, want := range before {
		assert.Equal(t, want, afterJump(entry), runtime.FuncForPC(entry).Name())
	}
}
