package recorder

import (
	"slices"
	"sort"
	"time"

	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/world/members"
	"statefulsim/sim/record"
)

// Processes records the processes of a cluster: when each ran, what each member of a database found on its volume, and
// when a container ran twice.
type Processes struct {
	cluster *cluster.Cluster
	members *members.Tracker
	rec     *record.Recording
	logs    *Logs

	live    map[string][]*cluster.Process // by identity: the names of pod and container
	doubles []openDouble                  // those that have not ended
	lives   map[*cluster.Process]int      // the index in the recording of each member that runs
}

// NewProcesses begins to record the processes of a cluster. logs may be nil.
func NewProcesses(c *cluster.Cluster, m *members.Tracker, rec *record.Recording, logs *Logs) *Processes {
	return &Processes{
		cluster: c, members: m, rec: rec, logs: logs, live: map[string][]*cluster.Process{},
		lives: map[*cluster.Process]int{},
	}
}

// Started records the start of a process.
func (r *Processes) Started(p *cluster.Process) {
	noteStart(r.rec, p)
	r.startedBeside(p)
}

// Ended records that a process has ended because of event seq.
func (r *Processes) Ended(p *cluster.Process, seq int) {
	noteEnd(r.rec, p, r.cluster.Now(), seq)
	r.endLife(p, seq)
	r.endedBeside(p, seq)
}

// AnyRunning reports whether a running process passes the test.
func (r *Processes) AnyRunning(test func(*cluster.Process) bool) bool {
	for _, processes := range r.live {
		if slices.ContainsFunc(processes, test) {
			return true
		}
	}
	return false
}

// Finish sets the end of all that lasts until the end of the run.
func (r *Processes) Finish() {
	closeProcesses(r.rec)
	r.closeDoubles(r.rec)
	r.closeLives(r.rec)
}

// noteStart records the start of a process. They stay in the order of their births, even if one of a dump is adopted
// late.
func noteStart(r *record.Recording, p *cluster.Process) {
	at := sort.Search(len(r.Processes), func(i int) bool { return r.Processes[i].Began > p.Birth })
	r.Processes = slices.Insert(r.Processes, at, record.Process{
		Cluster: p.Sandbox.Place.Cluster, Pod: p.Sandbox.Name(), Container: p.Container, UID: p.Sandbox.Pod.UID,
		Node: p.Sandbox.Place.Node, From: p.Started, Began: p.Birth, Outlasts: p.Outlasts(),
	})
}

// noteEnd records the end of a process, with the event that ended it.
func noteEnd(r *record.Recording, p *cluster.Process, at time.Duration, seq int) {
	i := sort.Search(len(r.Processes), func(i int) bool { return r.Processes[i].Began >= p.Birth })
	if p.Birth == 0 { // it is one of those that ran in a dump
		i = slices.IndexFunc(r.Processes, func(other record.Process) bool {
			return other.UID == p.Sandbox.Pod.UID && other.Container == p.Container
		})
	}
	r.Processes[i].Until, r.Processes[i].Ended = at, seq
}

// closeProcesses sets the end of processes that are still running.
func closeProcesses(r *record.Recording) {
	for i := range r.Processes {
		if r.Processes[i].Ended == 0 {
			r.Processes[i].Until = r.Virtual
		}
	}
}
