package defect

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/volume"
)

func TestIsolateKeepsOnlyBugs(t *testing.T) {
	var bugs List
	isolate := func(item string, err error) error { return bugs.Isolate(item, func() error { return err }) }
	plain, fullDisk := errors.New("wrong"), &volume.RootError{}
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()

	bugs.Do("c", func() { panic("boom") })
	bugs.Do("c", func() { panic("again") })
	require.NoError(t, isolate("b", fmt.Errorf("seed 1: %w", &Panic{Value: "in a run"})))
	require.NoError(t, isolate("a", Unexpected(t.Context(), plain)))
	require.NoError(t, isolate("fine", Unexpected(t.Context(), nil)))
	require.Same(t, plain, isolate("input", plain))
	require.Same(t, plain, isolate("interrupted", Unexpected(cancelled, plain)))
	require.Same(t, fullDisk, isolate("host", Unexpected(t.Context(), fullDisk)))

	require.Equal(t, []string{"a: wrong", "b: panic: in a run", "c: panic: boom"}, bugs.Entries())
	require.Contains(t, bugs[2].Stack, "TestIsolateKeepsOnlyBugs")
}

func TestPanicWithoutAListEndsTheEnclosingItem(t *testing.T) {
	var outer List
	outer.Do("drill", func() { (*List)(nil).Do("rule", func() { panic("boom") }) })
	require.Equal(t, []string{"drill: panic: boom"}, outer.Entries())
}
