package world

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/network"
	"statefulsim/sim/internal/workload"
)

// A copy that is taken in again brings back the writes up to the copy. The later ones are lost, on all instances.
func TestCopyOfADatabase(t *testing.T) {
	var taken workload.Copy
	from := network.Place{Client: "backup"}
	rec, err := runWith(t.Context(), replicatedWorld(t, "replication: sync", "90s"), Options{Seed: 1}, func(w *watched) {
		ask := func(pod string, request any, done func(any)) {
			i := w.Members[0]
			for _, p := range w.Members {
				if p.Sandbox.Pod.Name == pod {
					i = p
				}
			}
			w.Request(from, i.Sandbox.IP(), "copy", request, time.Minute, func(answer any, err error) {
				require.NoError(t, err)
				done(answer)
			})
		}
		w.Loop.Push(40*time.Second, func() {
			ask("db-1", workload.TakeCopy{}, func(answer any) { taken = answer.(workload.Copy) })
		})
		w.Loop.Push(50*time.Second, func() {
			ask("db-1", workload.ReadCopy{Copy: taken, Bytes: taken.Bytes}, func(any) { require.Greater(t, w.Now(), 55*time.Second) })
		})
		w.Loop.Push(60*time.Second, func() { ask("db-0", workload.LoadCopy{Copy: taken}, func(any) {}) })
		w.Loop.Push(80*time.Second, func() {
			ask("db-2", workload.TakeCopy{}, func(answer any) {
				for key, values := range answer.(workload.Copy).Rows {
					require.Equal(t, taken.Rows[key], values[:len(taken.Rows[key])])
				}
			})
		})
	})
	require.NoError(t, err)
	require.Equal(t, "db-1", taken.Pod)
	require.InDelta(t, taken.At, taken.Position.Until, float64(time.Second))
	require.NotEmpty(t, rec.Lost)
	for _, lost := range rec.Lost {
		require.Greater(t, lost.At, 39*time.Second)
		require.Less(t, lost.At, 70*time.Second)
	}
	require.Empty(t, rec.Violations, "the database is not to blame")
}
