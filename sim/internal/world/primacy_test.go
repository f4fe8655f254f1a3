package world

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// The recording has the primaries of a set with their periods for each kind of database.
func TestPrimaries(t *testing.T) {
	raft, err := scenarios.Parse("raft.yaml", []byte(head("Parallel", 3)+killPrimary+"\nfor: 90s\n"), fstest.MapFS{})
	require.NoError(t, err)
	for _, s := range []*scenarios.Scenario{raft, replicatedWorld(t, "replication: async", "90s", killPrimary)} {
		rec := run(t, s, 1)
		require.Len(t, rec.Failovers, 1)
		lost := rec.Failovers[0]
		require.Len(t, rec.Primaries, 2)
		before, after := rec.Primaries[0], rec.Primaries[1]
		require.Equal(t, []string{"db", lost.OldPrimary, lost.NewPrimary}, []string{before.Set, before.Pod, after.Pod})
		require.Equal(t, lost.At, before.Until)
		require.Less(t, before.Until, after.From)
		require.Equal(t, rec.Virtual, after.Until)
		require.Equal(t, after.From, rec.Events[after.Because-1].At)
	}
}

// An error about a missing file contains the directory of the run, which differs between runs. The trace omits it.
func TestErrorsAboutFilesRepeat(t *testing.T) {
	s := replicatedWorld(t, "replication: async", "10s")
	look := func(w *watched) {
		w.Loop.Push(5*time.Second, func() {
			_, err := os.ReadFile(filepath.Join(w.Disks.Path("data"), "file"))
			w.Tell(trace.Event{Verb: "fail", Kind: "Program", Reason: "Missing", Detail: err.Error()})
		})
	}
	first, err := runWith(context.Background(), s, Options{Seed: 1}, look)
	require.NoError(t, err)
	again, err := runWith(context.Background(), s, Options{Seed: 1}, look)
	require.NoError(t, err)
	requireSameTrace(t, first, again)
	require.Equal(t, []string{"open " + filepath.FromSlash("/volumes/data/file") + ": no such file or directory"}, details(first, "Missing"))
}
