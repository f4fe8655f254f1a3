package simtest

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"statefulsim/scenarios"
	"statefulsim/sim/explore/schedule"
	"statefulsim/sim/serve/search"
)

// Explore runs test with so many seeds, beginning with the cluster's. It ends c, and gives each run a new cluster with the same options,
// manifests, plays and running programs. Nothing else that was done to c is repeated.
//
// If test calls Shake, each seed draws other faults. At the first seed that fails, Explore removes and shortens faults as long as the test still
// fails. It then runs the smallest case as the real test, and ends that. test must report to the t that it is given.
func (c *Cluster) Explore(seeds int, test func(t testing.TB, c *Cluster)) {
	c.t.Helper()
	if seeds < 1 {
		c.t.Fatalf("simtest: Explore needs at least one seed, not %d", seeds)
	}
	if c.End(); c.t.Failed() {
		c.t.FailNow()
	}
	c.explored = true
	if chosen, _ := chosenSeed(); chosen != 0 {
		seeds = 1
	}
	for seed := c.seed; seed < c.seed+uint64(seeds); seed++ {
		drawn := &shaking{}
		if first := c.try(seed, drawn, test); first.Failed() {
			c.showSmallest(seed, drawn.steps, first, test)
		}
	}
}

const whyUnsteady = `A program or the test depends on something besides the seed. Mostly that is the order of a map, in which informers resync and caches list.
The failure did happen, and its scenario replays it, but it may not need the steps that Explore kept. It said:`

// showSmallest shrinks the faults of a seed that has failed, and ends the test with the smallest case.
func (c *Cluster) showSmallest(seed uint64, drawn []scenarios.Step, failed *trial, test func(testing.TB, *Cluster)) {
	c.t.Helper()
	faults := &shaking{} // Shake draws again if it drew nothing, since its refusal may be the failure
	if len(drawn) > 0 {
		faults.given = true
		faults.steps = schedule.Shrink(&scenarios.Scenario{Steps: drawn}, func(s *scenarios.Scenario) bool {
			smaller := c.try(seed, &shaking{steps: s.Steps, given: true}, test)
			if smaller.Failed() {
				failed = smaller
			}
			return smaller.Failed()
		}).Steps
	}
	c.t.Logf("seed %d fails, %s", seed, needed(faults.steps, len(drawn)))
	if times := c.replays(); times > 0 {
		replays := search.Replays{Tried: times}
		for range times {
			if c.try(seed, &shaking{steps: faults.steps, given: faults.given}, test).Failed() {
				replays.Shown++
			}
		}
		c.t.Logf("the failure %s", replays)
	}
	again := start(c.t, c.setup, seed, faults).runLike(c)
	test(c.t, again)
	if again.End(); !c.t.Failed() {
		again.explored = true
		c.t.Errorf("seed %d passed when it was repeated.\n%s\n%s", seed, whyUnsteady, strings.Join(failed.errors, "\n"))
		if failed.cluster != nil {
			c.t.Log(failed.cluster.account())
		}
	}
	c.t.FailNow()
}

// needed describes the faults that are left of so many.
func needed(left []scenarios.Step, drawn int) string {
	if drawn == 0 {
		return "before any fault was drawn"
	} else if len(left) == 0 {
		return "even without drawn faults"
	}
	text := fmt.Sprintf("and needs %d of the %d steps that Shake drew:", len(left), drawn)
	for _, step := range left {
		step.Name, step.When, step.Follows, step.Optional, step.At, step.After = "", nil, nil, false, step.After, 0
		text += "\n  " + step.String()
	}
	return text
}

// runLike starts the plays and programs that ran in another cluster, and returns c.
func (c *Cluster) runLike(other *Cluster) *Cluster {
	c.t.Helper()
	for _, p := range other.plays {
		c.play(p)
	}
	for _, p := range other.programs {
		if !p.stopped {
			c.Go(p.name, p.run)
		}
	}
	return c
}

// try runs test without failing the real one.
func (c *Cluster) try(seed uint64, faults *shaking, test func(testing.TB, *Cluster)) *trial {
	t := &trial{TB: c.t}
	t.whole(func() {
		t.cluster = start(t, c.setup, seed, faults)
		test(t, t.cluster.runLike(c))
	})
	return t
}

// trial is a test whose failure is only noted.
type trial struct {
	testing.TB
	cluster *Cluster // nil if it did not start

	mu       sync.Mutex
	failed   bool
	errors   []string
	cleanups []func()
}

// whole calls f, and then the functions of Cleanup.
func (t *trial) whole(f func()) {
	t.run(f)
	for _, cleanup := range slices.Backward(t.cleanups) {
		t.run(cleanup)
	}
}

// run calls f on a goroutine that FailNow can end.
func (t *trial) run(f func()) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer func() {
			if value := recover(); value != nil {
				t.Errorf("panic: %v", value)
			}
		}()
		f()
	}()
	<-done
}

func (t *trial) Error(args ...any) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.failed, t.errors = true, append(t.errors, fmt.Sprint(args...))
}

func (t *trial) Failed() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.failed
}

func (t *trial) Cleanup(f func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.cleanups = append(t.cleanups, f)
}

func (t *trial) Errorf(format string, args ...any) { t.Error(fmt.Sprintf(format, args...)) }
func (t *trial) Fail()                             { t.Error() }
func (t *trial) FailNow()                          { t.Fatal() }
func (t *trial) Fatal(args ...any)                 { t.Error(args...); runtime.Goexit() }
func (t *trial) Fatalf(format string, args ...any) { t.Fatal(fmt.Sprintf(format, args...)) }
func (t *trial) Log(...any)                        {}
func (t *trial) Logf(string, ...any)               {}
func (t *trial) Skip(...any)                       { runtime.Goexit() }
func (t *trial) SkipNow()                          { runtime.Goexit() }
func (t *trial) Skipf(string, ...any)              { runtime.Goexit() }
