package main

import (
	"context"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/term"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
)

// patience is how long a run may take before its progress is shown.
const patience = 1500 * time.Millisecond

// judge is simulate for commands that show alerts. The rules were checked when the scenario was loaded.
func judge(ctx context.Context, s *scenarios.Scenario, o sim.Options) (*sim.Recording, error) {
	rec, err := simulate(ctx, s, o)
	if err == nil {
		err = alerts.Attach(ctx, rec, o)
	}
	return rec, err
}

// simulate runs a scenario, and shows on a terminal how far a long run is.
func simulate(ctx context.Context, s *scenarios.Scenario, o sim.Options) (*sim.Recording, error) {
	if !term.IsTerminal(int(os.Stderr.Fd())) || o.Enough != nil {
		return sim.Run(ctx, s, o)
	}
	var now atomic.Int64
	o.Enough = func(at time.Duration, _ *sim.Frame) bool {
		now.Store(int64(at))
		return false
	}
	ended := make(chan struct{})
	var showing sync.WaitGroup
	showing.Go(func() { // the time of the run itself is virtual
		next := time.NewTimer(patience)
		defer next.Stop()
		for long := false; ; long = true {
			select {
			case <-ended:
				if long { // otherwise the line is the caller's
					clearLine()
				}
				return
			case <-next.C:
				progressLine(howFar(time.Duration(now.Load()), s.For))
				next.Reset(250 * time.Millisecond)
			}
		}
	})
	rec, err := sim.Run(ctx, s, o)
	close(ended)
	showing.Wait()
	return rec, err
}

// howFar says how far a run is, in whole units: "132 h of 720 h".
func howFar(now, of time.Duration) string {
	for _, unit := range []time.Duration{time.Hour, time.Minute} {
		if of >= 10*unit && now >= unit {
			now = now.Truncate(unit)
		}
	}
	return words.Length(now.Truncate(time.Second)) + " of " + words.Length(of)
}
