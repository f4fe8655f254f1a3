package world

import (
	"context"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
)

// If a raft cluster splits into two, there are two writable primaries as soon as the second one has a leader.
func TestSplitRaft(t *testing.T) {
	s, err := scenarios.Parse("split.yaml", []byte("for: 70s\n"+head("OrderedReady", 3)+"- {at: 1s, heal: all}\n"), fstest.MapFS{})
	require.NoError(t, err)
	rec, err := runWith(context.Background(), s, Options{Seed: 3}, func(w *watched) {
		w.Loop.Push(40*time.Second, func() {
			for _, p := range w.MembersOf(w.setNamed("db")) {
				if p.Sandbox.Name() != "db-0" {
					w.startEmpty(p, true)
				}
			}
		})
	})
	require.NoError(t, err)
	require.NotEmpty(t, rec.SplitBrains)
	first := rec.SplitBrains[0]
	require.Equal(t, "db", first.Set)
	require.Len(t, first.Pods, 2)
	require.Greater(t, first.From, 40*time.Second)
	require.Equal(t, "become Peer", rec.Events[first.Because-1].Verb+" "+rec.Events[first.Because-1].Kind)
}
