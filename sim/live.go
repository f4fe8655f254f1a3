//go:build !slim

package sim

import (
	"context"

	"statefulsim/scenarios"
	"statefulsim/sim/internal/world"
)

// Live: go doc statefulsim/sim/internal/world.Live
type Live = world.Live

// LiveOptions: go doc statefulsim/sim/internal/world.LiveOptions
type LiveOptions = world.LiveOptions

// Journal: go doc statefulsim/sim/internal/world.Journal
type Journal = world.Journal

// Served: go doc statefulsim/sim/internal/world.Served
type Served = world.Served

// Sandbox: go doc statefulsim/sim/internal/world.Sandbox
type Sandbox = world.Sandbox

// Standing: go doc statefulsim/sim/internal/world.Standing
type Standing = world.Standing

// Start runs a world in the background, paced by real time, until End is called or ctx is cancelled. The scenario's length does not count.
// Unless the scenario says when it begins, the world's date is today's. The errors are those of Run. No other run can begin in this process
// before the world has ended.
func Start(ctx context.Context, s *scenarios.Scenario, o LiveOptions) (*Live, error) {
	return world.Start(ctx, s, o)
}

// Hold runs a world, and f as a goroutine in its bubble of virtual time. The world runs whenever f and the goroutines that it starts are
// blocked, so time.Sleep lets an hour pass, and it ends when f returns. time.Now is the world's date, 2000-01-01 unless the scenario has another.
//
// No goroutine of the bubble may wait for something outside, or for a sync.Mutex whose holder waits for the world: time could not pass.
// Those that remain after f has returned never run again. If f panics, the error is an *engine.Panic, and there is a recording too.
func Hold(ctx context.Context, s *scenarios.Scenario, o LiveOptions, f func(*Live)) (*Recording, error) {
	return world.Hold(ctx, s, o, f)
}

var FullSpeed = world.FullSpeed
var ErrEnded = world.ErrEnded

const UsualPatience = world.UsualPatience
const NoPatience = world.NoPatience
const LongestSession = world.LongestSession
const KeptChanges = world.KeptChanges
const KeptEvents = world.KeptEvents
