package simtest

import (
	"fmt"
	"time"

	"statefulsim/scenarios/condition"
	"statefulsim/sim"
	"statefulsim/sim/trace"
)

// How often checks are called, in virtual time. Eventually asks more often at first.
const (
	checkEvery = time.Second
	firstCheck = 100 * time.Millisecond
)

// rule is a check of Always.
type rule struct {
	grace   time.Duration
	check   func() error
	failing bool
	since   time.Duration
}

// Now returns the virtual time since the cluster began. For programs it began at midnight UTC on 2000-01-01.
func (c *Cluster) Now() time.Duration { return time.Duration(c.world.now.Load()) }

// Run lets virtual time pass.
func (c *Cluster) Run(d time.Duration) {
	c.t.Helper()
	if d < 0 || d >= sim.LongestSession-c.Now() {
		c.t.Fatalf("simtest: cannot let %v pass: time only goes forward, and a cluster lives for less than ten years", d)
	}
	for end := c.Now() + d; c.Now() < end; {
		part := end - c.Now()
		if len(c.rules) > 0 {
			part = min(part, checkEvery)
		}
		c.call(func() error {
			c.world.sleep(part)
			return nil
		})
		c.checkRules()
	}
}

// Eventually lets time pass until check returns nil, and ends the test with check's last error if that takes longer than within. It calls
// check on the test's goroutine, while the cluster stands still: at once, and then at least every virtual second.
func (c *Cluster) Eventually(within time.Duration, check func() error) {
	c.t.Helper()
	end := c.Now() + within
	for pause := firstCheck; ; pause = min(2*pause, checkEvery) {
		err := check()
		if err == nil {
			return
		}
		if c.Now() >= end {
			c.t.Fatalf("at %s, after waiting for %v: %v", seconds(c.Now()), within, err)
		}
		c.Run(min(pause, end-c.Now()))
	}
}

// Always calls check every virtual second from now on, as Eventually does. It ends the test if check keeps failing for grace, which is the time
// that an operator may take to react. With 0 the first error counts.
func (c *Cluster) Always(grace time.Duration, check func() error) {
	c.t.Helper()
	c.rules = append(c.rules, &rule{grace: grace, check: check})
	c.checkRules()
}

func (c *Cluster) checkRules() {
	c.t.Helper()
	for _, r := range c.rules {
		err := r.check()
		if !r.failing {
			r.since = c.Now()
		}
		if r.failing = err != nil; r.failing && c.Now()-r.since >= r.grace {
			c.t.Fatalf("at %s, and since %s: %v", seconds(c.Now()), seconds(r.since), err)
		}
	}
}

// That returns a check for a condition of the scenario language, such as "pods.all(p, p.ready)". docs/conditions.md describes them.
func (c *Cluster) That(text string) func() error {
	c.t.Helper()
	expr, err := condition.New(text)
	if err != nil {
		c.t.Fatalf("simtest: the condition %s: %v", text, err)
	}
	return func() error {
		c.t.Helper()
		var holds bool
		var saw string
		c.call(func() (err error) {
			holds, saw, err = c.world.live.Holds(expr)
			return err
		})
		if !holds {
			return fmt.Errorf("%s does not hold: %s", text, saw)
		}
		return nil
	}
}

func seconds(d time.Duration) string { return trace.Seconds(d) }
