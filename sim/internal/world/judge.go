package world

import (
	"statefulsim/controller/store"
	"statefulsim/scenarios"
)

// judge checks the scenario's expectations after every step of the loop.
type judge struct {
	w       *world
	dirty   variables // variables that may have changed since the previous step
	watches map[*scenarios.Expr]*scenarios.Watch
	pending []*pending
	waiting []*waiting
}

// waiting is a function to call when a condition holds.
type waiting struct {
	when  *scenarios.Expr
	reads variables
	begin func()
}

// readBy maps kinds of objects to the variables that they can affect.
var readBy = map[store.Kind]variables{
	store.Pod: pods | claims, store.StatefulSet: sets, store.Node: nodes, store.PersistentVolumeClaim: claims | pods,
	store.VolumeAttachment: claims,
	store.VolumeSnapshot:   snapshots,
	store.EndpointSlice:    services, store.Service: services, store.CronJob: cronJobs, store.Job: jobs,
}

// variables is a set of the variables of expressions.
type variables uint32

const (
	pods variables = 1 << iota
	sets
	nodes
	claims
	snapshots
	services
	clients
	peers
	memberships
	events
	cronJobs
	jobs
	failures
	wholeClusters
	instant
)

var variablesByName = map[string]variables{
	"pods": pods, "sets": sets, "nodes": nodes, "claims": claims, "snapshots": snapshots, "services": services, "clients": clients, "peers": peers, "members": memberships, "events": events, "failovers": failures,
	"cronjobs": cronJobs, "jobs": jobs, "now": instant, "clusters": wholeClusters, "links": instant,
}

// readsOf returns what an expression reads.
func readsOf(e *scenarios.Expr) (reads variables) {
	for _, name := range e.Uses() {
		reads |= variablesByName[name]
	}
	return reads
}

// facts returns what an expression reads.
func (j *judge) facts(e *scenarios.Expr) facts { return facts{j.w.in(e.Cluster)} }

// touch marks variables of expressions as changed.
func (j *judge) touch(v variables) { j.dirty |= v }

// after checks the latest step of the loop.
func (j *judge) after() {
	for _, c := range j.w.clusters {
		c.judge()
	}
	j.judgeExpectations()
	var refused *scenarios.Expr // several steps may wait for the same condition
	for i := 0; i < len(j.waiting); i++ {
		wait := j.waiting[i]
		if j.dirty&wait.reads == 0 || wait.when == refused {
			continue
		}
		if refused = wait.when; j.holds(wait.when) {
			refused = nil
			j.waiting = append(j.waiting[:i], j.waiting[i+1:]...)
			i--
			wait.begin()
		}
	}
	j.w.liveness.look(j.dirty)
	j.dirty = instant
}

// end sets the remaining verdicts at the end of the run.
func (j *judge) end() {
	j.endExpectations()
	j.w.judgeSteps()
}
