package cluster

import (
	"statefulsim/controller/store"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// Observer is notified of events in a cluster.
type Observer interface {
	// Changed is called for each change in the API server, with its event.
	Changed(c store.Change, seq int)
	// Announced is called when the API server sends the change to its watches.
	Announced(c store.Change, seq int)
	// Noted is called for each Kubernetes Event.
	Noted()
	// Reconciles is called when a component starts a reconcile.
	Reconciles(component string)
	// MachineChanged is called when a machine goes down or is back.
	MachineChanged()
	// DiskMoved is called when a disk was attached or detached.
	DiskMoved(disk string)
	// DiskPaced is called when a disk has slowed down because its I/O credits are used up, or has some again.
	DiskPaced(disk string)
	// Started and Ended are called for each process, Ended with the event that ended it.
	Started(p *Process)
	Ended(p *Process, seq int)
	// Serving is called for each request to a process, and may wrap the reply.
	Serving(p *Process, request any, answer workload.Reply) workload.Reply
	// Connected returns how many clients are connected to a process.
	Connected(p *Process) int
	// Kept is called when a file has got copies of databases, or has lost them. Its volume is given by the disk.
	Kept(k trace.Kept)
	// Acted is called when a member may have changed what it stores.
	Acted(p *Process)
	// AsksVote and GotVote are called for each vote that a member asks for, and each answer. Those of raft peers are in the trace instead.
	AsksVote(p *Process, voter string)
	GotVote(p *Process, voter string, granted bool)
	// PeersChanged is called when the state of any raft peer has changed.
	PeersChanged()

	// Reports of database members about themselves: see workload.Standing.
	Opened(p *Process)
	Unresolved(p *Process, name string, answered bool)
	MembersChanged()
	Serves(p *Process, part string, cause int)
	TakesWrites(p *Process, part string, takes bool, cause int)
	Lost(p *Process, part string, why trace.Lost)
	Died(p *Process, why string)
	Missed(part workload.Part, cause int)
	GaveUp(set store.Key, pod, why string)
	Silence(p *Process, own int) int
}
