package raftdb

import (
	"errors"

	"statefulsim/raftnode"
	"statefulsim/sim/internal/workload"
)

// Copy implements workload.Copier: it asks the leader for everything that is committed, as `consul snapshot save` and `vault operator raft
// snapshot save` do.
func (r *Peer) Copy(answer workload.Reply) {
	held := func() any {
		return workload.Copy{Founded: r.peers.founded[r.Set], Rows: r.peer.History(), Raised: r.peer.Changes(0).Raised, Position: workload.Position{Term: r.status.Term, Index: r.status.Applied, Until: r.host.Now()}}
	}
	r.request(func(taken any, err error) {
		if errors.Is(err, workload.ErrNotPrimary) && !r.stopped { // etcd's maintenance service and mongodump read from the member that they reach
			c := held().(workload.Copy)
			c.Standby = true
			answer(c, nil)
			return
		}
		answer(taken, err)
	}, func(id uint64) { r.peer.Read(id, "", true) }, held)
}

// Load implements workload.Copier: the leader replaces the data of the whole cluster and keeps its members (hashicorp/raft api.go:Restore).
func (r *Peer) Load(c workload.Copy, answer workload.Reply) {
	r.request(func(done any, err error) {
		if err == nil {
			delete(r.peers.sealed, r.Set)
		}
		answer(done, err)
	}, func(id uint64) { r.peer.Restore(id, c.Position.Index, c.Rows) }, func() any { return c })
}

// watch answers with what has changed. All registers come from the leader, and later changes from the peer's own state.
func (r *Peer) watch(after uint64, answer workload.Reply) {
	r.request(answer, func(id uint64) { r.peer.Read(id, "", after == 0) }, func() any { return r.peer.Changes(after) })
}

// Changes returns what the peer would answer to a watch.
func (r *Peer) Changes(after uint64) raftnode.Changes { return r.peer.Changes(after) }

// request sends a request to raft, and answers with the result if it succeeds.
func (r *Peer) request(answer workload.Reply, send func(id uint64), result func() any) {
	switch {
	case !r.joined():
		answer(nil, errNoCluster)
		return
	case r.stopped:
		answer(nil, workload.ErrRefused)
		return
	}
	r.asked++
	r.waiting[r.asked] = func(_ any, err error) {
		if err != nil {
			answer(nil, err)
			return
		}
		answer(result(), nil)
	}
	r.touch()
	send(r.asked)
}

var _ workload.Copier = (*Peer)(nil)
