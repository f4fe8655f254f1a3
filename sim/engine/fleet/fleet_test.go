package fleet

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// workerKind is an environment variable that makes a process of this test a worker, and sets its behaviour.
const workerKind = "FLEET_TEST_WORKER"

// Even if some tasks end their worker, each of the other tasks is answered once.
func TestFleetSurvivesItsWorkers(t *testing.T) {
	if kind := os.Getenv(workerKind); kind != "" {
		deadly, _ := strconv.ParseUint(kind, 10, 64)
		err := Serve(context.Background(), os.Stdin, os.Stdout, func(_ context.Context, task uint64) (any, error) {
			if task%deadly == deadly-1 {
				os.Exit(2)
			}
			return task * task, nil
		})
		require.NoError(t, err)
		os.Exit(0)
	}
	answers := map[uint64]string{}
	fleet := func(deadly uint64) *Fleet {
		return &Fleet{Workers: 2, Command: func(ctx context.Context) *exec.Cmd {
			cmd := exec.CommandContext(ctx, os.Args[0], "-test.run=TestFleetSurvivesItsWorkers$")
			cmd.Env = append(os.Environ(), fmt.Sprint(workerKind, "=", deadly))
			return cmd
		}}
	}
	take := func(task uint64, answer []byte) error {
		answers[task] = string(answer)
		return nil
	}
	one := fleet(5)
	require.ErrorContains(t, one.Run(context.Background(), slices.Values([]uint64{0, 1, 2, 3, 4, 5}), take), "ended with exit status 2")

	clear(answers)
	one.Failed = func(task uint64, _ error) error { return take(task, []byte("lost")) }
	require.NoError(t, one.Run(context.Background(), Numbers(12), take))
	require.Len(t, answers, 12)
	for task, answer := range answers {
		want := fmt.Sprintln(task * task)
		if task%5 == 4 {
			want = "lost"
		}
		require.Equal(t, want, answer)
	}

	// Each round is made of what the last one came to, and no worker is started again for it.
	started, sums := 0, []uint64{}
	rounds := fleet(1000)
	start := rounds.Command
	rounds.Command = func(ctx context.Context) *exec.Cmd {
		started++ // in the goroutines of the workers, of which there is one
		return start(ctx)
	}
	rounds.Workers = 1
	sum := uint64(0)
	require.NoError(t, rounds.Rounds(context.Background(), func() []uint64 {
		sums = append(sums, sum)
		return [][]uint64{{1, 2}, {sum, 3}, nil}[len(sums)-1]
	}, func(_ uint64, answer []byte) error {
		square, err := strconv.ParseUint(strings.TrimSpace(string(answer)), 10, 64)
		sum += square
		return err
	}))
	require.Equal(t, []uint64{0, 5, 39}, sums)
	require.Equal(t, 1, started)

	none := fleet(1)
	none.Failed = one.Failed
	require.ErrorContains(t, none.Run(context.Background(), Numbers(12), take), "ended with exit status 2", "every worker ends")

	clear(answers)
	none.Persistent = true
	require.NoError(t, none.Run(t.Context(), Numbers(6), take))
	require.Len(t, answers, 6)

	panics := func(uint64, []byte) error { panic("boom") }
	require.ErrorContains(t, fleet(1000).Run(t.Context(), Numbers(1), panics), "boom")
}
