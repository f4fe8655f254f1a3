package world

import (
	"slices"
	"sort"
	"time"

	"statefulsim/sim/internal/cluster"
)

// noteStart records the start of a process. They stay in the order of their births, even if one of a dump is adopted late.
func noteStart(r *Recording, p *cluster.Process) {
	at := sort.Search(len(r.Processes), func(i int) bool { return r.Processes[i].Began > p.Birth })
	r.Processes = slices.Insert(r.Processes, at, Process{Cluster: p.Sandbox.Place.Cluster, Pod: p.Sandbox.Name(), Container: p.Container, UID: p.Sandbox.Pod.UID, Node: p.Sandbox.Place.Node,
		From: p.Started, Began: p.Birth, Outlasts: p.Outlasts()})
}

// noteEnd records the end of a process, with the event that ended it.
func noteEnd(r *Recording, p *cluster.Process, at time.Duration, seq int) {
	i := sort.Search(len(r.Processes), func(i int) bool { return r.Processes[i].Began >= p.Birth })
	if p.Birth == 0 { // it is one of those that ran in a dump
		i = slices.IndexFunc(r.Processes, func(other Process) bool { return other.UID == p.Sandbox.Pod.UID && other.Container == p.Container })
	}
	r.Processes[i].Until, r.Processes[i].Ended = at, seq
}

// closeProcesses sets the end of processes that are still running.
func closeProcesses(r *Recording) {
	for i := range r.Processes {
		if r.Processes[i].Ended == 0 {
			r.Processes[i].Until = r.Virtual
		}
	}
}
