package simtest

import (
	"cmp"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"statefulsim/scenarios"
	"statefulsim/sim"
)

// Variables of the environment.
const (
	SeedVariable = "SIMTEST_SEED" // the seed of all clusters, whatever the tests say. Explore tries only this one
	DirVariable  = "SIMTEST_DIR"  // the directory for the scenarios of failed tests; by default a new temporary one, which is kept
	LogVariable  = "SIMTEST_LOG"  // how many lines of the log a failed test prints; by default 8
)

// Options describe a cluster. The zero value is a cluster of three nodes in three zones.
type Options struct {
	Seed uint64 // decides all that is random; 0 means 1

	// Scenario has more keys of the scenario language, as YAML: cluster, runs, clients, latencies, steps, expect and so on. It cannot have
	// for or manifests.
	Scenario string

	// InjectedDialer promises that programs and plays dial nothing, or only with the Dial of their rest.Config. They can
	// then run where package net is not patched (see PatchesVariable). Without the promise, Go and Play fail there.
	// A program that breaks the promise there, as with net.Dial to an IP address, can reach the real network.
	InjectedDialer bool
}

// setup is what the clusters of Explore and Search take over from the Options of the first.
type setup struct {
	scenario       *scenarios.Scenario
	injectedDialer bool
}

// Cluster is a simulated cluster that belongs to a test. If a method cannot do what it is asked, it ends the test as t.Fatal does, so only the
// test's goroutine may call them. Config and ConfigOf are the exceptions.
type Cluster struct {
	setup
	t     testing.TB
	seed  uint64
	world *world

	programs []*Program
	plays    []*play
	rules    []*rule
	shaking  *shaking
	judged   int // how many violations have been reported
	ended    bool
	explored bool // other clusters have taken its place

	disturbed atomic.Bool // there has been a fault or a command, or the scenario has steps
}

// Start starts a cluster with manifests, and ends it with the test. Each manifest is a file, a directory, or YAML of several lines.
// Subdirectories are not read, and kustomize is not run. A custom resource needs its definition among the manifests, and must fit its schema.
func Start(t testing.TB, manifests ...string) *Cluster {
	t.Helper()
	return Options{}.Start(t, manifests...)
}

// Start is the function Start with options.
func (o Options) Start(t testing.TB, manifests ...string) *Cluster {
	t.Helper()
	seed, err := chosenSeed()
	if err != nil {
		t.Fatalf("simtest: %v", err)
	}
	s, err := o.read(manifests)
	if err != nil {
		t.Fatalf("simtest: %v", err)
	}
	return start(t, setup{s, o.InjectedDialer}, cmp.Or(seed, o.Seed, 1), &shaking{})
}

func start(t testing.TB, s setup, seed uint64, faults *shaking) *Cluster {
	t.Helper()
	w, err := newWorld(t.Name(), s.scenario, seed)
	if err != nil {
		t.Fatalf("simtest: %v", err)
	}
	c := &Cluster{t: t, setup: s, seed: seed, world: w, shaking: faults}
	c.disturbed.Store(len(s.scenario.Steps) > 0)
	t.Cleanup(func() {
		t.Helper()
		c.End()
		c.report()
	})
	return c
}

// chosenSeed returns the seed that the environment asks for, or 0.
func chosenSeed() (uint64, error) {
	text := os.Getenv(SeedVariable)
	seed, err := strconv.ParseUint(text, 10, 64)
	if text != "" && (err != nil || seed == 0) {
		return 0, fmt.Errorf("%s=%q is not a seed: use a whole number of 1 or more", SeedVariable, text)
	}
	return seed, nil
}

// Seed returns the cluster's seed.
func (c *Cluster) Seed() uint64 { return c.seed }

// End stops the programs and the cluster, judges the run, and returns its recording. That is nil if the cluster got stuck. A test needs to call
// End only to read the recording, or to start another cluster.
func (c *Cluster) End() *sim.Recording {
	c.t.Helper()
	if c.ended {
		return c.world.rec
	}
	c.ended = true
	if err := c.world.end(); err != nil {
		c.t.Errorf("simtest: %v", err)
	}
	if rec := c.world.rec; rec != nil {
		c.judge(rec.Violations)
		for _, o := range rec.Expectations {
			if !o.Passed {
				c.t.Errorf("the expectation %q did not hold: %s", o.Name, cmp.Or(o.Message, "the test ended first"))
			}
		}
	}
	return c.world.rec
}

// call runs f inside. It ends the test if f fails, or if anything else has gone wrong in the cluster by then.
func (c *Cluster) call(f func() error) {
	c.t.Helper()
	if inBubble() {
		panic("simtest: a program called a method of its Cluster; only the test may do that")
	}
	var failed error
	var violations []sim.Violation
	err := c.world.call(func() { failed, violations = f(), c.world.live.Violations() })
	if err != nil {
		c.t.Fatalf("simtest: %v", err)
	}
	if c.judge(violations) {
		c.t.FailNow()
	}
	if failed != nil {
		c.t.Fatalf("at %s: %v", seconds(c.Now()), failed)
	}
}

// judge reports the failures of programs and the violations that are new, and whether there were any.
func (c *Cluster) judge(violations []sim.Violation) bool {
	c.t.Helper()
	failures := c.world.takeFailures()
	for _, v := range violations[min(c.judged, len(violations)):] {
		failures = append(failures, strings.TrimSpace(fmt.Sprintf("at %s: the invariant %s is violated: %s\n%s", seconds(v.At), v.Invariant, v.Message, v.Why)))
	}
	c.judged = len(violations)
	for _, text := range failures {
		c.t.Error(text)
	}
	return len(failures) > 0
}
