// Package variable names the variables of a scenario's conditions, such as pods and clients. The parts of a world add
// what they change to one Set, so that a condition is evaluated only when its value may have changed.
package variable

import (
	"cmp"

	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
)

// Set is a set of the variables of expressions.
type Set uint32

// The variables. Now stands for all that changes with time alone.
const (
	Pods Set = 1 << iota
	Sets
	Nodes
	Claims
	Snapshots
	Services
	Clients
	Peers
	Members
	Events
	CronJobs
	Jobs
	Failovers
	Clusters
	Resources
	Now
)

var byName = map[string]Set{
	"pods": Pods, "sets": Sets, "nodes": Nodes, "claims": Claims, "snapshots": Snapshots, "services": Services,
	"clients": Clients, "peers": Peers, "members": Members, "events": Events, "failovers": Failovers,
	"cronjobs": CronJobs, "jobs": Jobs, "now": Now, "clusters": Clusters, "links": Now, "resources": Resources,
}

// byKind maps kinds of objects to the variables that they can affect.
var byKind = map[store.Kind]Set{
	store.Pod: Pods | Claims, store.StatefulSet: Sets, store.Node: Nodes, store.PersistentVolumeClaim: Claims | Pods,
	store.VolumeAttachment: Claims,
	store.VolumeSnapshot:   Snapshots,
	store.EndpointSlice:    Services, store.Service: Services, store.CronJob: CronJobs, store.Job: Jobs,
}

// ReadBy returns what an expression reads.
func ReadBy(e *scenarios.Expr) (reads Set) {
	for _, name := range e.Uses() {
		reads |= cmp.Or(byName[name], Now) // a variable whose changes nobody reports may change at any time
	}
	return reads
}

// AffectedBy returns the variables that a change of an object of this kind can affect.
func AffectedBy(kind store.Kind) Set {
	if kind.Custom() || kind == kinds.Definitions {
		return byKind[kind] | Resources // a VolumeSnapshot is a custom resource too
	}
	return byKind[kind]
}

// Add adds variables to the set.
func (s *Set) Add(more Set) { *s |= more }

// HasAny reports whether the set has at least one of the variables.
func (s Set) HasAny(of Set) bool { return s&of != 0 }
