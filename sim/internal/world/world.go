package world

import (
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/core"
	"statefulsim/sim/trace"
	"statefulsim/sim/whatif/workloads"
	"statefulsim/volume"
)

// world has the complete state of a run. Only the loop's goroutine uses it.
type world struct {
	*core.Run // the present
	Scenario  *scenarios.Scenario
	network   *network.Network
	clusters  []*watched
	links     []link

	databases []*database // those with several sets

	clients []*client    // of all clusters
	steps   []*stepState // the scenario's steps
	faults  []fault      // active faults of steps, oldest first
	errands []*errand    // running operations of steps that end by themselves
	healed  int          // the event that last healed a fault
	broken  bool         // an invariant or an expectation has failed

	named     map[string]*stepState // the first step of each name
	disrupted bool                  // a step has begun
	end       time.Duration         // when the run ends
	held      bool                  // by a Live

	sequel    *Sequel       // nil: the run ends with its scenario
	askedRest time.Duration // when its AtRest was last called

	judge     *judge
	liveness  *liveness // nil: not checked
	rec       *Recording
	logs      *logs         // nil without Options.Logs
	volumes   *volume.Disks // nil: there are no pods
	tape      *trace.Tape   // the whole trace
	retention retention     // how much of it the recording keeps
}

// usualEvents is the capacity for the events of a run of two minutes.
const usualEvents = 1 << 14

// newWorld returns a world, and its first cluster. The only content of each cluster is a running control plane.
func newWorld(s *scenarios.Scenario, seed uint64, disks *volume.Disks, out io.Writer) (*world, *watched) {
	s = recognised(s)
	alone := !s.Served && !slices.ContainsFunc(s.ClusterNames(), func(name string) bool {
		return slices.ContainsFunc(slices.Collect(maps.Values(s.In(name).Runs)), func(p scenarios.Process) bool { return p.Kind == scenarios.Raft })
	})
	s = unannotated(s)
	w := &world{
		Scenario: s,
		rec:      &Recording{Scenario: s, Seed: seed, Events: make([]Event, 0, usualEvents), Frames: make([]Frame, 0, usualEvents/8)},
		volumes:  disks, tape: trace.NewTape(out), retention: retentionFor(s), named: map[string]*stepState{}, end: s.For,
	}
	w.Run = core.New(s, seed, w.record)
	w.Loop.Alone = alone
	w.network = network.New(func(purpose string, n uint64) uint64 { return w.Dice.At("network", purpose, n) }, w.Draw)
	w.judge = &judge{w: w, watches: map[*scenarios.Expr]*scenarios.Watch{}}
	w.addClusters(disks)
	w.addDatabases()
	w.judge.expectAll()
	w.liveness = newLiveness(w)
	return w, w.clusters[0]
}

// record adds an event to the recording and to the trace, and returns its number. It removes the directory of the volumes from errors, since
// that differs between runs.
func (w *world) record(e Event) int {
	if w.volumes != nil {
		e.Detail = strings.ReplaceAll(e.Detail, w.volumes.Root(), "")
	}
	e.Seq = w.rec.Total() + 1
	if events := w.rec.Events; len(events) == cap(events) {
		w.rec.Events = slices.Grow(events, len(events)/2) // append would copy a long list more often
	}
	w.rec.Events = append(w.rec.Events, e)
	w.tape.Add(&w.rec.Events[len(w.rec.Events)-1])
	return e.Seq
}

// recognised returns a scenario in which each set of its real cluster runs what its profile says, unless the scenario says otherwise. It
// has its own Runs, since a run changes those of databases that do not form.
func recognised(s *scenarios.Scenario) *scenarios.Scenario {
	if s.From == nil {
		return s
	}
	s = keepingRuns(s, func(scenarios.Process) bool { return true })
	if !workloads.Assigned(s) {
		all, _ := workloads.Of(s.From).Databases(workloads.Options{}) // only Options.Runs can be wrong
		workloads.Assign(s, all, nil)
	}
	return s
}
