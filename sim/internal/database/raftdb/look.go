package raftdb

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"statefulsim/raftnode"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// look compares the peer's status with the previous one, and records the changes.
func (r *Peer) look() {
	was, is := &r.status, r.peer.Status()
	if is.State == was.State && is.Term == was.Term && is.LeaderID == was.LeaderID && is.Serving == was.Serving &&
		is.LastIndex == was.LastIndex && is.Commit == was.Commit && is.Applied == was.Applied && is.CaughtUp == was.CaughtUp {
		return
	}
	if is.State == "" {
		r.letGo()
		return
	}
	r.stands(*was, is)
}

// stands handles a changed status of the peer. (It is a separate function so that the statuses in look stay off the heap.)
func (r *Peer) stands(was, is raftnode.Status) {
	wasReady := r.Ready() == nil
	r.status = is
	if is.State == "Candidate" {
		r.stopHesitating()
	}
	if is.State == "Follower" {
		r.round = round{}
	}
	r.peers.changed()
	cause, spoilt := r.disk.Spoilt()
	if !spoilt || cause == 0 {
		cause = r.touched
	}
	if cause == 0 {
		cause = r.host.Silence(r.lastEvent)
	}
	r.host.Because(cause, r.name, func() {
		r.tellChange(&was, &is)
		r.stand(&was, &is)
		r.relabel()
	})
	if wasReady != (r.Ready() == nil) {
		r.host.Health(r.lastEvent)
	}
}

// tellChange records the most important change.
func (r *Peer) tellChange(was, is *raftnode.Status) {
	e := trace.Event{Kind: trace.KindPeer, Name: r.ID, Level: trace.Normal}
	switch {
	case is.State != was.State || is.State == "Candidate" && is.Term != was.Term:
		e.Verb, e.Reason, e.Data = trace.VerbBecome, is.State, trace.Term(is.Term)
		if was.State != "" || is.State != "Follower" {
			e.Level = trace.Headline
		}
	case is.LeaderID != was.LeaderID && is.LeaderID != "":
		e.Verb, e.Reason, e.Data = trace.VerbFollow, trace.ReasonLeader, trace.Leader{Pod: is.LeaderID, Term: is.Term}
	case is.Serving && !was.Serving:
		e.Verb, e.Reason, e.Data = trace.VerbServe, trace.ReasonPrimary, trace.Term(is.Term)
	case is.CaughtUp && !was.CaughtUp:
		e.Verb, e.Data = trace.VerbCatchUp, trace.Applied(is.Applied)
	default:
		return
	}
	r.lastEvent = r.host.Tell(e)
}

// stand reports the peer's state as a member of its set.
func (r *Peer) stand(was, is *raftnode.Status) {
	if was.Serving && !is.Serving {
		r.host.Lost(workload.Whole, trace.LostToStepDown)
	}
	if is.State == "Candidate" {
		r.host.Missed(workload.Whole, r.lastEvent)
	}
	if is.Serving {
		r.host.Serves(workload.Whole, r.lastEvent)
	}
	r.host.TakesWrites(workload.Whole, is.Serving, r.lastEvent)
}

// letGo removes a peer from the list that has stopped as requested. If a peer stopped unexpectedly, the reason follows when it has exited.
func (r *Peer) letGo() {
	r.stopped = true
	r.status.LeaderID, r.status.Serving, r.status.CaughtUp = "", false, false
	r.peers.remove(r)
	if r.ended == nil {
		return
	}
	r.because(r.touched, func() {
		r.lastEvent = r.host.Tell(trace.Event{Verb: trace.VerbStop, Kind: trace.KindPeer, Name: r.ID, Level: trace.Normal})
		r.host.Lost(workload.Whole, trace.LostToShutdown)
		r.host.TakesWrites(workload.Whole, false, r.lastEvent)
	})
	r.host.Health(r.lastEvent)
}

// exited is called when raft has closed the peer's directory.
func (r *Peer) exited(err error) {
	if lost := r.disk.Close(); lost != nil {
		panic(fmt.Errorf("disk of raft peer %s: %w", r.ID, lost))
	}
	switch {
	case err != nil && !errors.Is(err, raftnode.ErrLocked) && !volume.IsFault(err):
		panic(fmt.Errorf("raft peer %s: %w", r.ID, err))
	case r.host.Ended():
	case r.ended != nil:
		r.ended()
	case volume.IsFault(err):
		r.panicked(err)
	case err != nil:
		r.host.Exit(trace.ReasonLogLocked, 1, trace.Headline)
	}
}

// panicked ends the process of a peer after a disk error, like a Go program that panics.
func (r *Peer) panicked(err error) {
	fault, _ := r.disk.Spoilt()
	failed := trace.Failed{Err: err}
	if errors.Is(err, volume.ErrCorrupt) {
		failed.Brief = "file corrupt"
	}
	r.host.Because(cmp.Or(fault, r.host.Causing()), r.name, func() {
		seq := r.host.Tell(trace.Event{Verb: trace.VerbPanic, Kind: trace.KindPeer, Name: r.ID, Reason: trace.ReasonDiskFailed,
			Detail: err.Error(), Data: failed, Level: trace.Headline})
		r.host.Because(seq, r.name, func() { r.host.Exit(trace.ReasonPanicked, 2, trace.Headline) })
	})
}

// answer passes the result of a request to its caller.
func (r *Peer) answer(a raftnode.Answer) {
	reply := r.waiting[a.ID]
	delete(r.waiting, a.ID)
	if r.host.Ended() || reply == nil {
		return
	}
	var err error
	switch {
	case a.Err == nil:
	case a.Maybe:
		err = workload.ErrMaybe
	case errors.Is(a.Err, raft.ErrNotLeader), errors.Is(a.Err, raft.ErrLeadershipLost), errors.Is(a.Err, raft.ErrLeadershipTransferInProgress),
		errors.Is(a.Err, raftnode.ErrNotServing):
		err = workload.ErrNotPrimary
	default:
		err = a.Err
	}
	reply(workload.Value{Value: a.Value, Found: a.Found}, err)
}
