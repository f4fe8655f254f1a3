package story

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/simtest/heavy"
)

func lengthened(t testing.TB, s *scenarios.Scenario, length time.Duration, logs bool) *sim.Recording {
	long := *s
	long.For = max(s.For, length)
	long.Clients = slices.Clone(s.Clients)
	for i := range long.Clients {
		long.Clients[i].Until = long.For
	}
	rec, err := sim.Run(t.Context(), &long, sim.Options{Seed: 1, Logs: logs})
	require.NoError(t, err)
	return rec
}

// A write is in a log before its client hears of it, however long the run is.
func TestLogsAreFreshInLongRuns(t *testing.T) {
	runs, err := scenarios.Find("databases-side-by-side")
	require.NoError(t, err)
	raft, err := scenarios.Find("split-vote")
	require.NoError(t, err)
	runs = append(runs, raft[0])
	for i, run := range runs {
		if !heavy.Sample(i) {
			continue
		}
		t.Run(run.Variant, func(t *testing.T) {
			length := 5 * time.Minute
			if heavy.All() {
				length = time.Hour
			}
			rec := lengthened(t, run, length, true)
			writes := Ledgers(rec)[0].Writes
			require.Greater(t, writes[len(writes)-1].Landed, length-5*time.Second)
			for _, w := range writes {
				require.LessOrEqual(t, w.Landed, w.Confirmed)
			}
			require.GreaterOrEqual(t, len(writes), rec.Clients[0].Acknowledged)
		})
	}
}

func BenchmarkAnHourOfLogs(b *testing.B) {
	runs, err := scenarios.Find("primary-crash")
	require.NoError(b, err)
	b.Run("run without logs", func(b *testing.B) {
		for b.Loop() {
			lengthened(b, runs[0], time.Hour, false)
		}
	})
	b.Run("run with logs", func(b *testing.B) {
		for b.Loop() {
			lengthened(b, runs[0], time.Hour, true)
		}
	})
	b.Run("ledgers", func(b *testing.B) {
		rec := lengthened(b, runs[0], time.Hour, true)
		for b.Loop() {
			Ledgers(rec)
		}
	})
}
