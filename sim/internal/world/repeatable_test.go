package world

import (
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/engine"
	"statefulsim/sim/record"
)

// After each slow write, several cases of a select in Raft are ready at once. This run has another trace almost every
// time unless the engine seeds the runtime's random generators.
func TestRepeatableWithSlowDisks(t *testing.T) {
	text := strings.Replace(head("Parallel", 1), "steps:\n", `
- {name: reads, reads: db-primary, rate: 54, from: 15s}
- {name: writes, writes: db-primary, rate: 15, from: 15s}
steps:
- {name: slow0, at: 10s, for: 19s, optional: true, disk: {target: a replica of db, fault: slow, by: 1917ms}}
- {name: slow1, at: 3s, for: 18s, optional: true, disk: {target: db-0, fault: slow, by: 1908ms}}
- {name: slow2, at: 6s, for: 10s, optional: true, disk: {target: db-0, fault: slow, by: 1502ms}}
for: 40s
`, 1)
	s, err := scenarios.Parse("slow-disks.yaml", []byte(text), fstest.MapFS{})
	require.NoError(t, err)
	first := run(t, s, 1)
	for range 3 {
		requireSameTrace(t, first, run(t, s, 1))
	}
}

// On a busy host this run sometimes has another trace unless the engine stops the runtime's clock. Where it cannot,
// a second try confirms the trace, although that try is held up too.
func TestRepeatableOnABusyHost(t *testing.T) {
	s := load(t, "search-ground")
	var before time.Duration
	holdUp := func(now time.Duration, _ *record.Frame) bool {
		if half := s.For / 2; before < half && half <= now {
			go func() {
				for took := engine.Stopwatch(); took() < 30*time.Millisecond; {
				}
			}()
		}
		before = now
		return false
	}
	held, err := Run(t.Context(), s, Options{Seed: 1, Enough: holdUp})
	require.NoError(t, err)
	requireSameTrace(t, run(t, s, 1), held)
	require.False(t, held.Disturbed)
	require.Equal(t, engine.StopsClock(), held.Tries == 1, "%d tries", held.Tries)
}
