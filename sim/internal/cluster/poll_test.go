package cluster

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/trace"
)

// patient waits for something, and looks every second.
type patient struct {
	store.Key
	lazy    bool // it says when it is idle
	there   bool
	stirred []store.Key
	calls   int
	found   time.Time
}

func (p *patient) Keys(store.Change, *store.View) []store.Key { return nil }

func (p *patient) Reconcile(_ store.Key, _ *store.View, api *store.Client) (time.Duration, error) {
	p.calls++
	if !p.there {
		return time.Second, nil
	}
	p.found = api.Now
	return 0, nil
}

func (p *patient) Idle(store.Key, time.Time) time.Duration {
	if p.lazy && !p.there {
		return time.Hour
	}
	return 0
}

func (p *patient) Stirred() []store.Key {
	keys := p.stirred
	p.stirred = nil
	return keys
}

type nobody struct{ Observer }

func (nobody) Reconciles(string) {}

// await returns a reconciler that has waited until after something was there. The component is slow for a part of that time.
func await(t *testing.T, lazy bool, at time.Duration) *patient {
	p := &patient{Key: store.Key{Kind: store.Pod, Name: "a"}, lazy: lazy}
	require.NoError(t, engine.Bubble(context.Background(), 1, func() {
		run := core.New(&scenarios.Scenario{}, 1, func(trace.Event) int { return 0 })
		c := &Cluster{Run: run, Store: store.New(), observer: nobody{}}
		component := c.AddComponent("scheduler")
		component.Add("scheduler", func() Reconciler { return p })
		one := component.Controllers[0]
		one.Dirty(p.Key, 0, 0)
		c.Loop.Push(2500*time.Millisecond, func() {
			heal, err := c.SlowComponent("scheduler", 300*time.Millisecond)
			require.NoError(t, err)
			c.Loop.Push(9*time.Second, func() { heal() })
		})
		c.Loop.Push(at, func() {
			p.there, p.stirred = true, []store.Key{p.Key}
			one.stir()
		})
		for due, more := c.Loop.Head(); more; due, more = c.Loop.Head() {
			c.Loop.Sleep(due)
			c.Loop.Apply()
		}
	}))
	return p
}

// Leaving out the calls that would find nothing does not change when something is found.
func TestIdleCallsAreLeftOut(t *testing.T) {
	for at := 100 * time.Millisecond; at < 15*time.Second; at += 700 * time.Millisecond {
		all, few := await(t, false, at), await(t, true, at)
		require.Equal(t, all.found, few.found, "%v", at)
		require.LessOrEqual(t, few.calls, 4)
	}
}
