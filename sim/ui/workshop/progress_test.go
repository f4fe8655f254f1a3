package workshop_test

import (
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/ui/workshop"
)

// Programs that run at the same time keep each other's records.
func TestKeepsWhatOthersWrote(t *testing.T) {
	file := filepath.Join(t.TempDir(), "sim-learn", workshop.ProgressFile)
	var all sync.WaitGroup
	for i := range 8 {
		all.Go(func() {
			for range 10 {
				_, err := workshop.Keep(file, "Ada", "lesson-"+strconv.Itoa(i%4), func(r *workshop.Record) { r.Checks++ })
				assert.NoError(t, err)
			}
		})
	}
	all.Wait()
	p, err := workshop.ReadProgress(file)
	require.NoError(t, err)
	require.Equal(t, "Ada", p.Name)
	for i := range 4 {
		require.Equal(t, 20, p.Lesson("lesson-"+strconv.Itoa(i)).Checks)
	}
}

// A file of something else is reported, and stays as it is.
func TestForeignProgressFileStays(t *testing.T) {
	for _, text := range []string{"shopping: [milk]\n", "lessons: 7\n", "{", "\x00\x01"} {
		file := filepath.Join(t.TempDir(), workshop.ProgressFile)
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
		_, err := workshop.Keep(file, "", "a", func(r *workshop.Record) { r.Checks++ })
		require.ErrorContains(t, err, "this is not a progress file", text)
		kept, err := os.ReadFile(file)
		require.NoError(t, err)
		require.Equal(t, text, string(kept))
	}
}

func TestEmptyProgressFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), workshop.ProgressFile)
	require.NoError(t, os.WriteFile(file, nil, 0o644))
	p, err := workshop.ReadProgress(file)
	require.NoError(t, err)
	require.Empty(t, p.Lessons)
}

// A learner's file is written once.
func TestLearnersFileIsNeverOverwritten(t *testing.T) {
	file := filepath.Join(t.TempDir(), "new", "task.yaml")
	require.NoError(t, workshop.WriteFile(file, "first"))
	require.NoError(t, workshop.WriteFile(file, "second"))
	kept, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, "first", string(kept))
}
