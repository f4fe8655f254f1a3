package engine

import (
	"math/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestReserveWarnsOnceIfItFails(t *testing.T) {
	if !inProcess(t) {
		return
	}
	stderr, err := os.Create(filepath.Join(t.TempDir(), "stderr"))
	require.NoError(t, err)
	defer stderr.Close()
	os.Stderr = stderr
	globalGenerator = func() func() *rand.Rand { return nil }

	for range 2 {
		release, ok := Reserve("statefulsim/sim/engine", 1)
		release()
		require.False(t, ok)
	}
	said, err := os.ReadFile(stderr.Name())
	require.NoError(t, err)
	require.Equal(t, 1, strings.Count(string(said), "warning: sessions with Raft may not replay exactly"))
}
