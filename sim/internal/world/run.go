package world

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/invariants"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// Options are the options of a run.
type Options struct {
	Seed    uint64
	DataDir string // the directory for the volumes, which is kept; "" means a temporary one that is removed at the end

	// StopWhenDecided ends a run as soon as something fails. If the scenario has recovers, the run also ends once everything is healthy and
	// there are no more steps.
	StopWhenDecided bool

	// StopAtStandstill lets StopWhenDecided also end a run that cannot recover before a person acts, as with a sealed Vault. The violation of
	// recovers then has the time of its deadline, which is after the end of the recording.
	StopAtStandstill bool

	// Enough is called after each step of the loop with the time and the latest frame. If it returns true, the run ends as if its time were
	// over. It may be nil.
	Enough func(now time.Duration, newest *Frame) bool

	// EnoughIn makes Enough get the latest state of this cluster, as a frame with the time and the number of the run's latest one.
	EnoughIn string

	// Sought are writes about which the recording's Holders tell. Without any they tell about those that are missing at the end.
	Sought []LostWrite

	// Logs records which writes each member has at each time, for pictures. The trace is the same, and the run takes longer.
	Logs bool

	Sequel *Sequel // nil: the run ends with its scenario

	// Asleep are Ready nodes of a real cluster that do nothing until one of their objects changes, which saves most of the time in a large one.
	// Until then nothing can reach their pods, and no fault may hit them.
	Asleep []string

	Bug string // the deliberate bug to add to the simulator; "" means none

	// Trace receives the whole trace during the run, one JSON object per line. It may be nil. After a write error it gets nothing more, but
	// the run continues.
	Trace io.Writer
}

// Run runs a scenario in virtual time and returns its recording. If ctx is cancelled, the run stops after the present step of the loop, and
// the recording has everything up to then.
//
// The error is scenarios.Problems if the scenario is invalid, *engine.Panic for a bug in the simulator, engine.ErrAbandoned if the run did
// not stop although ctx was cancelled, and *HostError if the directory for volumes cannot be used.
func Run(ctx context.Context, s *scenarios.Scenario, o Options) (*Recording, error) {
	plant, err := plantBug(o.Bug)
	if err != nil {
		return nil, err
	}
	return runWith(ctx, s, o, plant)
}

// mostTries is how often a run is attempted if the host disturbs it: see engine.ErrDisturbed.
const mostTries = 3

// runWith is Run with a function that can change the cluster before it begins, which tests use to add faults.
func runWith(ctx context.Context, s *scenarios.Scenario, o Options, prepare func(*watched)) (rec *Recording, err error) {
	s = s.In("")
	err = withDisks(s, o.DataDir, func(disks *volume.Disks) (err error) {
		began, tries := time.Now(), 1
		rec, err = runOnce(ctx, s, o, disks, prepare)
		for ; tries < mostTries && err == nil && rec.Disturbed && !rec.Interrupted && trace.Rewind(o.Trace); tries++ {
			if err = disks.Clear(); err == nil {
				rec, err = runOnce(ctx, s, o, disks, prepare)
			}
		}
		if err != nil {
			return failure(s, o.Seed, disks, err)
		}
		rec.Wall, rec.Tries = time.Since(began), tries
		return nil
	})
	if err != nil {
		return nil, err
	}
	return rec, nil
}

// withDisks validates a scenario, and calls run with the directory for its volumes.
func withDisks(s *scenarios.Scenario, dir string, run func(*volume.Disks) error) (err error) {
	if problems := Validate(s); len(problems) > 0 {
		return problems
	}
	disks, err := volume.Open(dir, dir != "")
	if err != nil {
		return err
	}
	defer func() {
		if closed := disks.Close(); err == nil {
			err = closed
		}
	}()
	return run(disks)
}

// failure returns the error of a run that has stopped with err.
func failure(s *scenarios.Scenario, seed uint64, disks *volume.Disks, err error) error {
	if fault := hostsFault(disks, err); fault != nil {
		return fault
	}
	return fmt.Errorf("scenario %s, seed %d: %w", s.Name, seed, err)
}

// reserveChance keeps raft's timeouts apart from whatever else draws from math/rand in a served cluster, so that they are the same with its
// clients and in a replay without them.
func reserveChance(s *scenarios.Scenario, seed uint64) (release func()) {
	if !s.Served {
		return func() {}
	}
	release, _ = engine.Reserve("github.com/hashicorp/raft", seed) // without it a replay may differ, which its hash shows
	return release
}

func runOnce(ctx context.Context, s *scenarios.Scenario, o Options, disks *volume.Disks, prepare func(*watched)) (*Recording, error) {
	var rec *Recording
	var tape *trace.Tape
	err := engine.Bubble(ctx, o.Seed, func() {
		defer reserveChance(s, o.Seed)()
		w, c := newWorld(s, o.Seed, disks, o.Trace)
		tape = w.tape
		if w.sequel = o.Sequel; w.sequel != nil {
			w.Beyond, w.end = max(w.Beyond, w.sequel.Until), w.sequel.Until
		}
		if o.Logs {
			w.recordLogs()
		}
		c.LetSleep(o.Asleep)
		w.setUp()
		prepare(c)
		w.run(ctx, o)
		w.catchUpLogs()
		w.finish()
		if w.rec.Holders = w.holders(w.rec.Lost); len(o.Sought) > 0 {
			w.rec.Holders = w.holders(o.Sought)
		}
		rec = w.rec
		w.shutDown()
	})
	disturbed := errors.Is(err, engine.ErrDisturbed)
	if err != nil && !disturbed {
		return nil, err
	}
	rec.Disturbed = disturbed
	rec.Hash = tape.End()
	return rec, nil
}

func (w *world) recordLogs() { w.logs = &logs{rec: w.rec, numbers: map[string]int32{}} }

func (w *world) catchUpLogs() {
	w.logs.hurry()
	w.logs.look(w.Now(), true)
}

// run takes steps until the scenario's time is over, or until an option ends it.
func (w *world) run(ctx context.Context, o Options) {
	stopWhenDecided := o.StopWhenDecided
	if w.liveness != nil {
		w.liveness.stopsAtStandstill = stopWhenDecided && o.StopAtStandstill
	}
	for {
		w.settle()
		at, ok := w.Loop.Head()
		end := w.end
		switch {
		case ctx.Err() != nil:
			w.rec.Interrupted = true
			return
		case stopWhenDecided && w.broken:
			w.rec.Stopped = true
			return
		case stopWhenDecided && w.liveness.lost():
			w.liveness.end()
			w.rec.Stopped = true
			return
		case stopWhenDecided && w.liveness.mayStop(), w.rests(), o.Enough != nil && len(w.rec.Frames) > 0 && o.Enough(w.Now(), w.newest(o.EnoughIn)):
			return
		case ok && at <= w.Now() && at <= end:
			w.Loop.Apply()
		case w.Now() >= end:
			return
		case ok && at <= end:
			w.Loop.Sleep(at)
		default:
			w.Loop.Sleep(end)
		}
	}
}

// settle lets the peers run until all are blocked, collects their messages, and checks the invariants and expectations.
func (w *world) settle() {
	w.Loop.Settle()
	w.Loop.Collect()
	for _, c := range w.clusters {
		for _, k := range c.Kinds {
			k.Collect()
		}
		c.NoteCredits(c.Disks.Changed())
	}
	w.judge.after()
	w.tape.Write()
	w.retention.limit(w.rec)
}

// finish sets the remaining verdicts and records the final state.
func (w *world) finish() { w.conclude(w.Now(), w.judgeEnd) }

// conclude completes the recording, with the verdicts of judge.
func (w *world) conclude(end time.Duration, judge func()) {
	w.rec.Virtual = end
	var histories [][]invariants.Operation
	for _, c := range w.clients {
		histories = append(histories, c.history, c.unanswered())
	}
	w.rec.History = slices.Concat(histories...)
	if !w.rec.Stopped && w.sequel == nil {
		judge()
	}
	for _, c := range w.clusters {
		c.closeFailovers()
	}
	w.closeCutovers()
	for _, s := range w.steps {
		w.rec.Steps = append(w.rec.Steps, s.result)
	}
	w.describeEnd(w.rec)
}

// describeEnd adds the present state to the recording.
func (w *world) describeEnd(rec *Recording) {
	closeProcesses(rec)
	for _, c := range w.clients {
		rec.Clients = append(rec.Clients, c.result)
	}
	for _, l := range w.links {
		rec.Links = append(rec.Links, w.carried(l))
	}
	for _, c := range w.clusters {
		rec.Draws += c.Draws
		c.closeDoubles(rec)
		c.closePrimacies(rec)
		c.closeLives(rec)
		for _, fact := range (facts{c}).Pods() {
			rec.Pods = append(rec.Pods, PodState{Cluster: c.ClusterName, Namespace: fact.Namespace, Name: fact.Name, Node: fact.Node, Zone: fact.Zone, Phase: fact.Phase,
				Revision: fact.Revision, Volume: fact.Volume, Role: fact.Role, Ready: fact.Ready && !c.Powerless(), Restarts: int32(fact.Restarts)})
		}
	}
}

func (w *world) judgeData() {
	for _, c := range w.clusters {
		c.judgeData()
	}
}

// judgeEnd sets the remaining verdicts.
func (w *world) judgeEnd() {
	w.judgeData()
	if w.rec.Interrupted {
		w.judge.leave()
		return
	}
	w.judge.end()
	w.liveness.end()
	w.judgeBreaks()
}

// survivors returns the values written to the registers of all sets, oldest first, as the kind of each adds them up. It asks only members
// that count: with Kept, those of which only the volume is left do too.
func (c *watched) survivors(counts func(*cluster.Process) bool) map[string][]string {
	counted := map[store.Key][]workload.Member{}
	for _, p := range c.allMembers() {
		if counts(p) && c.sideOf(p.Sandbox.Set) == nil && !p.Sandbox.Runs.Watches() {
			set := c.databaseOf(p.Sandbox.Set)
			counted[set] = append(counted[set], p.Program.(workload.Member))
		}
	}
	applied := map[string][]string{}
	for set, members := range counted {
		var primary workload.Member
		if p := c.primaryOf(set); p != nil && counts(p) {
			primary = p.Program.(workload.Member)
		}
		for key, values := range members[0].Survivors(members, primary) {
			applied[registerOf(set, key)] = values
		}
	}
	for _, s := range c.followed {
		s.db.survivors(counts, applied)
	}
	return applied
}

// shutDown ends everything that is still running, and waits for its goroutines, since a bubble cannot close before.
func (w *world) shutDown() {
	for _, c := range w.clusters {
		for _, k := range c.Kinds {
			if err := k.Close(); err != nil {
				c.Fail("end of the run", err)
			}
		}
		for _, p := range c.members.live {
			if files, has := p.Program.(interface{ Close() }); has {
				files.Close()
			}
		}
	}
}
