package world

import (
	"context"
	"errors"
	"io"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/world/bugs"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// Options are the options of a run. They are documented in sim.Options, which converts to this type.
type Options struct {
	Seed             uint64
	DataDir          string
	StopWhenDecided  bool
	StopAtStandstill bool
	Enough           func(now time.Duration, newest *record.Frame) bool
	EnoughIn         string
	Sought           []record.LostWrite
	Logs             bool
	Sequel           *Sequel
	SlowClientsFrom  time.Duration
	Asleep           []string
	Bug              string
	Trace            io.Writer
}

// Run runs a scenario from its start to its end. See sim.Run for its errors.
func Run(ctx context.Context, s *scenarios.Scenario, o Options) (*record.Recording, error) {
	plant, err := bugs.Planter(o.Bug)
	if err != nil {
		return nil, err
	}
	return runWith(ctx, s, o, func(c *watched) { plant(c.Cluster) })
}

// MostTries is how often a run is attempted if the host disturbs it: see engine.ErrDisturbed.
const MostTries = 3

// runWith is Run with a function that can change the cluster before it begins, which tests use to add faults.
func runWith(
	ctx context.Context, s *scenarios.Scenario, o Options, prepare func(*watched),
) (rec *record.Recording, err error) {
	s = s.In("")
	err = WithDisks(s, o.DataDir, func(disks *volume.Disks) (err error) {
		began := time.Now()
		var tries engine.Tries
		for {
			if rec, err = runOnce(ctx, s, o, disks, prepare); err != nil {
				return Failure(s, o.Seed, disks, err)
			}
			rec.Disturbed = !tries.Confirm(rec.Hash, rec.Disturbed)
			rec.Wall, rec.Tries = time.Since(began), tries.Count()
			again := rec.Disturbed && !rec.Interrupted && rec.Tries < MostTries
			if !again || !trace.Rewind(o.Trace) {
				return nil
			}
			if err = disks.Clear(); err != nil {
				return Failure(s, o.Seed, disks, err)
			}
		}
	})
	if err != nil {
		return nil, err
	}
	return rec, nil
}

func runOnce(
	ctx context.Context, s *scenarios.Scenario, o Options, disks *volume.Disks, prepare func(*watched),
) (*record.Recording, error) {
	var w *World
	err := engine.Bubble(ctx, o.Seed, func() {
		defer ReserveChance(s, o.Seed)()
		w = New(s, o, disks)
		first := w.clusters[0]
		first.LetSleep(o.Asleep)
		w.SetUp()
		prepare(first)
		w.Play(ctx)
		w.logs.CatchUp(w.Now())
		w.Finish()
		w.ShutDown()
	})
	disturbed := errors.Is(err, engine.ErrDisturbed)
	if err != nil && !disturbed {
		return nil, err
	}
	w.rec.Disturbed, w.rec.Hash = disturbed, w.recorder.Hash()
	return w.rec, nil
}

// ReserveChance keeps raft's timeouts apart from whatever else draws from math/rand in a served cluster, so that they
// are the same with its clients and in a replay without them.
func ReserveChance(s *scenarios.Scenario, seed uint64) (release func()) {
	if !s.Served {
		return func() {}
	}
	// If this fails, a replay may differ, which its hash shows.
	release, _ = engine.Reserve("github.com/hashicorp/raft", seed)
	return release
}
