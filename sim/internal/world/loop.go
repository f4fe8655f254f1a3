package world

import (
	"context"
	"time"

	"statefulsim/sim/engine"
	"statefulsim/sim/internal/world/variable"
	"statefulsim/sim/record"
)

// Loop returns the loop of virtual time.
func (w *World) Loop() *engine.Loop { return w.run.Loop }

// Now returns the time since the start of the run.
func (w *World) Now() time.Duration { return w.run.Now() }

// End returns the time at which Play returns.
func (w *World) End() time.Duration { return w.end }

// SetEnd changes the time at which Play returns.
func (w *World) SetEnd(at time.Duration) { w.end = at }

// Play takes steps of the loop until the time is over, or until an option ends the run.
func (w *World) Play(ctx context.Context) {
	if w.options.StopWhenDecided && w.options.StopAtStandstill {
		w.liveness.StopAtStandstill()
	}
	loop := w.run.Loop
	for {
		w.settle()
		at, queued := loop.Head()
		inTime := queued && at <= w.end
		switch {
		case w.stopsEarly(ctx):
			return
		case inTime && at <= w.Now():
			loop.Apply()
		case w.Now() >= w.end:
			return
		case inTime:
			loop.Sleep(at)
		default:
			loop.Sleep(w.end)
		}
	}
}

// stopsEarly reports whether the run ends before its time, and notes in the recording why.
func (w *World) stopsEarly(ctx context.Context) bool {
	o := &w.options
	switch {
	case ctx.Err() != nil:
		w.rec.Interrupted = true
	case o.StopWhenDecided && (len(w.rec.Violations) > 0 || w.conditions.Failed()):
		w.rec.Stopped = true
	case o.StopWhenDecided && w.liveness.Failed():
		w.liveness.Finish()
		w.rec.Stopped = true
	case o.StopWhenDecided && w.liveness.MayStop(), w.rests():
	default:
		return o.Enough != nil && len(w.rec.Frames) > 0 && o.Enough(w.Now(), w.newest(o.EnoughIn))
	}
	return true
}

// settle lets the peers run until all are blocked, collects their messages, and checks the invariants and expectations.
func (w *World) settle() {
	w.run.Loop.Settle()
	w.run.Loop.Collect()
	for _, c := range w.clusters {
		for _, k := range c.Kinds {
			k.Collect()
		}
		c.NoteCredits(c.Disks.Changed())
	}
	for _, c := range w.clusters {
		c.check()
	}
	w.conditions.Check()
	w.liveness.Check(w.dirty)
	w.dirty = variable.Now
	w.recorder.Flush()
}

// check checks the cluster's invariants and adds a frame, if the last step of the loop has changed anything in it.
func (c *watched) check() {
	membersChanged := c.Membership.Stale()
	if membersChanged {
		c.refreshMembers()
	}
	c.world.logs.Look(c.Now(), c.invariants.ObjectsChanged())
	if changed := c.invariants.Check(); changed || membersChanged {
		c.addFrame()
	}
}

func (c *watched) refreshMembers() {
	if recheck := c.Membership.Refresh(); recheck {
		c.invariants.PeersChanged()
	}
}

func (c *watched) addFrame() {
	rec := c.world.rec
	rec.Frames = append(rec.Frames, c.frame(c.Now(), rec.Total()))
}

// frame returns the present state of the cluster.
func (c *watched) frame(at time.Duration, seq int) record.Frame {
	return record.Frame{
		Cluster: c.ClusterName, At: at, Seq: seq, Store: c.Store.View(), Members: c.Membership.States(),
		Raft: c.Membership.RaftStates(),
	}
}

// newest returns the latest frame, or if a cluster is named, the state of that cluster then.
func (w *World) newest(cluster string) *record.Frame {
	last := &w.rec.Frames[len(w.rec.Frames)-1]
	if cluster == "" || last.Cluster == cluster {
		return last
	}
	return new(w.in(cluster).frame(last.At, last.Seq))
}
