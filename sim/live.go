//go:build !slim

package sim

import (
	"context"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/world/live"
)

// Start runs a world in the background, paced by real time, until End is called or ctx is cancelled. The scenario's
// length does not count. Unless the scenario says when it begins, the world's date is today's. The errors are those of
// Run. No other run can begin in this process before the world has ended.
func Start(ctx context.Context, s *scenarios.Scenario, o LiveOptions) (*Live, error) {
	return live.Start(ctx, s, o)
}

// Hold runs a world, and f as a goroutine in its bubble of virtual time. The world runs whenever f and the goroutines
// that it starts are blocked, so time.Sleep lets an hour pass, and it ends when f returns. time.Now is the world's
// date, 2000-01-01 unless the scenario has another.
//
// No goroutine of the bubble may wait for something outside, or for a sync.Mutex whose holder waits for the world: time
// could not pass. Those that remain after f has returned never run again. If f panics, the error is an *engine.Panic,
// and there is a recording too.
func Hold(ctx context.Context, s *scenarios.Scenario, o LiveOptions, f func(*Live)) (*Recording, error) {
	return live.Hold(ctx, s, o, f)
}

// Live is the hold on a running world.
//
// To see its methods: go doc statefulsim/sim/internal/world/live.Live
type Live = live.Live

// LiveOptions are the options of a world that is held.
//
// To see its fields: go doc statefulsim/sim/internal/world/live.Options
type LiveOptions = live.Options

// Journal is told the scenario of a world piece by piece, each before it happens.
//
// To see its methods: go doc statefulsim/sim/internal/world/live.Journal
type Journal = live.Journal

// Served is the API server of a cluster at one instant.
//
// To see its fields: go doc statefulsim/sim/internal/world/live.Served
type Served = live.Served

// Sandbox is a pod as its machine has it, which the API server may not know yet.
//
// To see its fields: go doc statefulsim/sim/internal/world/live.Sandbox
type Sandbox = live.Sandbox

// Standing is what a pod is to Kubernetes and to its simulated database.
//
// To see its fields: go doc statefulsim/sim/internal/world/live.Standing
type Standing = live.Standing

// FullSpeed is the speed of a world that runs as fast as it can.
var FullSpeed = live.FullSpeed

// ErrEnded is the error of an order to a world that has ended.
var ErrEnded = live.ErrEnded

const (
	// UsualPatience is the patience of a world that is faster than real time.
	UsualPatience = live.UsualPatience
	// NoPatience turns patience off, except at full speed.
	NoPatience = live.NoPatience
	// LongestSession is the virtual time after which a world ends by itself.
	LongestSession = live.LongestSession
)

// How much a world remembers for its readers, at least. It drops the older half when it has twice as much.
const (
	KeptChanges = live.KeptChanges // of each cluster
	KeptEvents  = live.KeptEvents
)
