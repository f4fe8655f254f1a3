package world

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/workload"
	"statefulsim/volume"
)

// Replicas repeat a mistake: what was deleted is gone on all of them. Later writes stay.
func TestDropTable(t *testing.T) {
	rec := run(t, replicatedWorld(t, "replication: async", "60s", "- {at: 40s, dropTable: the primary of db}", "- {at: 45s, kill: the primary of db}",
		"- {at: 50s, optional: true, dropTable: {target: pods with role=replica, table: k1}}"), 1)
	require.Greater(t, len(rec.Lost), 30)
	for _, lost := range rec.Lost {
		require.Less(t, lost.At, 41*time.Second)
	}
	require.Empty(t, rec.Violations)
	for _, f := range rec.Failovers {
		require.Zero(t, f.LostWrites, "somebody deleted them")
	}
	require.Contains(t, details(rec, "Dropped"), "all tables")
	require.Len(t, details(rec, "Dropped"), 1, "a replica refuses")
}

// An object store answers after the time of the transfer. If it does not answer, the caller gets an error.
func TestObjectStore(t *testing.T) {
	answers := map[string]error{}
	took := map[string]time.Duration{}
	_, err := runWith(t.Context(), replicatedWorld(t, "replication: async", "5m", "- {at: 60s, for: 30s, objectStore: {fault: away, bucket: b}}",
		"- {at: 160s, for: 30s, objectStore: {fault: denied}}", "- {at: 200s, for: 30s, objectStore: {fault: slow, by: 20s}}"), Options{Seed: 1}, func(w *watched) {
		put := func(name string, store workload.ObjectStore, at time.Duration) {
			w.Loop.Push(at, func() {
				store.Put(volume.Object{Bucket: "b", Key: name, Size: 500 << 20}, []byte(name), func(err error) {
					answers[name], took[name] = err, w.Now()-at
				})
			})
		}
		put("well", w.ObjectStore(), 30*time.Second)
		put("away", w.ObjectStore(), 70*time.Second)
		put("denied", w.ObjectStore(), 170*time.Second)
		put("slow", w.ObjectStore(), 210*time.Second)
		w.Loop.Push(4*time.Minute, func() {
			w.ObjectStore().List("b", "", func(found []volume.Object, err error) {
				require.NoError(t, err)
				require.Len(t, found, 2)
				require.InDelta(t, 35*time.Second, found[1].Written, float64(time.Second))
			})
			w.ObjectStore().Get("b", "slow", func(f volume.Object, content []byte, err error) {
				require.Equal(t, "slow", string(content))
				answers["read"], took["read"] = err, w.Now()-4*time.Minute
			})
		})
	})
	require.NoError(t, err)
	require.Equal(t, map[string]error{"well": nil, "away": workload.ErrTimeout, "denied": volume.ErrDenied, "slow": nil, "read": nil}, answers)
	for name, want := range map[string]time.Duration{"well": 5 * time.Second, "away": 65 * time.Second, "denied": 0, "slow": 25 * time.Second, "read": 5 * time.Second} {
		require.InDelta(t, want, took[name], float64(time.Second), name)
	}
}
