package world

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/cluster"
)

// refusing is a reconciler that fails until it is told to succeed.
type refusing struct {
	at   []time.Duration
	w    *watched
	stop int
}

func (r *refusing) Keys(store.Change, *store.View) []store.Key { return nil }

func (r *refusing) Reconcile(store.Key, *store.View, *store.Client) (time.Duration, error) {
	r.at = append(r.at, r.w.Now())
	if len(r.at) == r.stop {
		return 0, nil
	}
	return 0, errors.New("refused")
}

// play runs the reconciler until it succeeds.
func (r *refusing) play(s *scenarios.Scenario) {
	r.w = New(s, Options{Seed: 1}, nil).clusters[0]
	i := r.w.AddComponent("test")
	i.Add("failing", func() cluster.Reconciler { return r })
	c := i.Controllers[0]
	c.Dirty(store.Key{Kind: store.Pod, Name: "a"}, time.Second, 0)
	for len(c.Work) > 0 {
		at, _ := r.w.Loop.Head()
		r.w.Loop.Sleep(at)
		r.w.Loop.Apply()
	}
}

// The delay after a failure is 5 ms, 10 ms, 20 ms and so on, up to 1000 s. A success resets it.
func TestRetriesBackOff(t *testing.T) {
	require.Equal(t, 5*time.Millisecond, cluster.RetryAfter(0))
	require.Equal(t, 655360*time.Millisecond, cluster.RetryAfter(17))
	require.Equal(t, 1000*time.Second, cluster.RetryAfter(18))
	require.Equal(t, 1000*time.Second, cluster.RetryAfter(1000))
	failing := &refusing{stop: 6}
	s := load(t, "ordered-start")
	require.NoError(t, engine.Bubble(context.Background(), 1, func() { failing.play(s) }))
	var waits []time.Duration
	for n := 1; n < len(failing.at); n++ {
		waits = append(waits, (failing.at[n] - failing.at[n-1]).Round(time.Millisecond))
	}
	const ms = time.Millisecond
	require.Equal(t, []time.Duration{5 * ms, 10 * ms, 20 * ms, 40 * ms, 80 * ms}, waits)
}
