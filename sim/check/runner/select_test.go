package runner

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/repo"
)

const statefulSet = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: %[1]s}
spec:
  serviceName: %[1]s
  selector: {matchLabels: {app: %[1]s}}
  template:
    metadata: {labels: {app: %[1]s}}
    spec: {containers: [{name: db, image: "mysql:8.4"}]}
`

// twoWorkloads returns a directory with one StatefulSet of its own, and one in a subdirectory.
func twoWorkloads(t *testing.T) (*Runner, Target) {
	dir := t.TempDir()
	for name, in := range map[string]string{"shop": dir, "blog": filepath.Join(dir, "blog")} {
		require.NoError(t, os.MkdirAll(in, 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(in, "db.yaml"), fmt.Appendf(nil, statefulSet, name), 0o644))
	}
	repository, err := repo.Open(dir, repo.Options{})
	require.NoError(t, err)
	t.Cleanup(repository.Close)
	r := &Runner{Input: Input{Root: repository.Root}, Progress: func(string) {}}
	return r, Target{Repository: repository, Shape: repo.Tree, Path: dir}
}

// requireInterruptible checks that a selection takes the plain manifests, unless its context is cancelled.
func requireInterruptible(t *testing.T, selection func(context.Context) (Selection, error)) {
	t.Helper()
	ctx, interrupt := context.WithCancel(t.Context())
	selected, err := selection(ctx)
	interrupt()
	require.NoError(t, err)
	require.Equal(t, PlainManifests, selected.Scope)

	_, err = selection(ctx)
	require.Equal(t, &Interrupted{"while the manifests were read"}, err)
}

func TestAnInterruptionIsNotLostBeforeAComparisonWithFiles(t *testing.T) {
	r, target := twoWorkloads(t)
	r.Input.Against = []string{filepath.Join(target.Path, "db.yaml")}
	requireInterruptible(t, func(ctx context.Context) (Selection, error) { return r.Select(ctx, target) })
}

func TestAnInterruptionIsNotLostAfterRendering(t *testing.T) {
	r, target := twoWorkloads(t)
	target.NeedsOne = true
	_, found, err := r.render(t.Context(), target)
	require.NoError(t, err)
	requireInterruptible(t, func(ctx context.Context) (Selection, error) { return r.selectAmong(ctx, target, found) })
}
