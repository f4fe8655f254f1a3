package sim

import (
	"sort"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"statefulsim/sim/internal/cluster"
)

// Process is a container's process, from its start to its end. It may outlive its pod, since a kubelet that is cut off does not know that the
// pod was deleted.
type Process struct {
	Cluster        string // "" in a run with only one
	Pod, Container string // the pod's name, prefixed by its namespace unless that is "default"
	UID            types.UID
	Node           string
	From, Until    time.Duration // Until is the end of the run if it was still running
	Began, Ended   int           // the events; Ended is 0 if it was still running
}

// noteStart records the start of a process.
func (r *Recording) noteStart(p *cluster.Process) {
	r.Processes = append(r.Processes, Process{Cluster: p.Sandbox.Place.Cluster, Pod: p.Sandbox.Name(), Container: p.Container, UID: p.Sandbox.Pod.UID, Node: p.Sandbox.Place.Node,
		From: p.Started, Began: p.Birth})
}

// noteEnd records the end of a process, with the event that ended it.
func (r *Recording) noteEnd(p *cluster.Process, at time.Duration, seq int) {
	i := sort.Search(len(r.Processes), func(i int) bool { return r.Processes[i].Began >= p.Birth })
	r.Processes[i].Until, r.Processes[i].Ended = at, seq
}

// closeProcesses sets the end of processes that are still running.
func (r *Recording) closeProcesses() {
	for i := range r.Processes {
		if r.Processes[i].Ended == 0 {
			r.Processes[i].Until = r.Virtual
		}
	}
}
