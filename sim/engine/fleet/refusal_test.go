package fleet

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/engine/defect"
)

// The error of a worker reaches the caller of Run, including whether it is a bug in the program.
func TestRefusalTravels(t *testing.T) {
	ask := func(answer any, err error) error {
		var out bytes.Buffer
		require.NoError(t, Serve(context.Background(), strings.NewReader("1\n"), &out, func(context.Context, uint64) (any, error) { return answer, err }))
		return refused(out.Bytes())
	}
	require.NoError(t, ask(map[string]any{"seed": 1}, nil))
	require.EqualError(t, ask(nil, errors.New("no space")), "no space")
	var panicked *defect.Bug
	require.ErrorAs(t, ask(nil, fmt.Errorf("seed 1: %w", &defect.Panic{Value: "boom", Stack: []byte("goroutine 1")})), &panicked)
	require.Equal(t, &defect.Bug{Message: "panic: boom", Stack: "goroutine 1"}, panicked)
}
