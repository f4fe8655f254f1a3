package raftdb

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"statefulsim/raftnode"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// Peer is a program: a raft peer in a pod, with an agent that joins the cluster and labels the pod.
type Peer struct {
	workload.Self
	peers             *Peers
	host              workload.Host
	name              string // its actor in the trace: "raft/mysql-0"
	address           string // its address for the others: its DNS name or its IP address
	service           string // the DNS name of the Service through which the peers find each other
	peer              *raftnode.Peer
	status            raftnode.Status
	inbound, outbound map[string]string         // the IPs at the other ends of its connections, by the peer's DNS name
	links             map[string]*link          // by the pod at the other end
	waiting           map[uint64]workload.Reply // pending requests to raft
	asked             uint64
	round             round
	opened            time.Duration // when raft was started

	sealed   bool // it waits to be unsealed: see startsSealed
	unsealed bool // somebody has done that, perhaps before it booted
	unjoined bool // it also waits to be joined to the cluster
	invited  bool // somebody has done that
	hesitant bool // it still has the longer timeouts of its start: see hesitate

	named     bool // DNS has resolved its name: see awaitName
	hopes     bool // it is running although it may not belong to a cluster yet: see askToJoin
	touched   int  // the event that reached it since the last look, or 0
	lastEvent int  // the last event that it caused itself
	labelling bool
	recovers  []raftnode.Server // the configuration for the recovery of its log; nil if there is none
	disk      workload.Disk     // the disk with its log
	ended     func()            // the function to call when raft has stopped as requested
	stopped   bool              // raft has ended, and the process is about to
}

// Program returns a peer that has not booted.
func (ps *Peers) Program(host workload.Host) workload.Program {
	self := host.Self()
	service := self.Service + "." + self.Pod.Namespace + ".svc.cluster.local"
	r := &Peer{Self: self, peers: ps, host: host, name: "raft/" + self.ID, address: self.Pod.Spec.Hostname + "." + service, service: service,
		inbound: map[string]string{}, outbound: map[string]string{}, links: map[string]*link{}, waiting: map[uint64]workload.Reply{}}
	if self.Options.Addresses == scenarios.AddressesIP || r.isVault() && r.advertisesIP() {
		r.Options.Addresses, r.address = scenarios.AddressesIP, self.IP
	}
	return r
}

// Actor returns the actor of the peer's events.
func (r *Peer) Actor() string { return r.name }

// Status returns the peer's status after its last step.
func (r *Peer) Status() *raftnode.Status { return &r.status }

// Chain returns the peer's log in the form that the invariants compare.
func (r *Peer) Chain() *raftnode.Chain { return r.peer.Chain() }

// Boot begins to work, unless the peer is sealed.
func (r *Peer) Boot() {
	if !r.startsSealed() {
		r.begin()
	}
}

// begin opens the log. If it is empty, the peer looks for a cluster to join. The first ordinal founds one if there is none.
func (r *Peer) begin() {
	if dir := r.host.Disk().Dir(); raftnode.Exists(dir) {
		if raftnode.Restored(dir) {
			r.host.Replaced()
		}
		if r.Options.PeersJSON {
			r.recover()
			return
		}
		r.open(false)
		r.seek()
		return
	}
	r.findCluster(r.first() && !(r.isVault() && r.holder() != nil)) // only a person initialises Vault
}

// Found opens the log without looking for other peers: either as the first of a new cluster, or to wait until it is added to one.
func (r *Peer) Found(first bool) { r.open(first) }

// open starts the peer.
func (r *Peer) open(found bool) {
	run, mail, life, timing := r.peers.run, r.peers.mail, uint64(len(r.peers.started)), r.Options
	if r.peers.long {
		timing = timing.Unhurried()
	}
	r.disk = r.host.Disk()
	r.disk.Open()
	config := raftnode.Config{
		ID: r.ID, Address: r.address, Dir: r.disk.Dir(), Bootstrap: found, Recover: r.recovers,
		Timing: raftnode.Timing{
			HeartbeatTimeout: timing.HeartbeatTimeout, ElectionTimeout: timing.ElectionTimeout,
			CommitTimeout: timing.CommitTimeout, LeaderLeaseTimeout: timing.LeaderLeaseTimeout,
			SnapshotThreshold: timing.SnapshotThreshold, SnapshotInterval: timing.SnapshotInterval, TrailingLogs: timing.TrailingLogs,
		},
		DiskLatency: func(n uint64) time.Duration {
			return run.Draw("disk", run.Dice.At("disk", r.Container, life<<32+n)) + r.disk.Delay()
		},
		DiskError: func(use raftnode.DiskUse) error {
			run.Loop.Woken()
			if use == raftnode.OpenLog {
				return r.disk.OpenFault()
			}
			return r.disk.Fault(use != raftnode.ReadSnapshot)
		},
		Refused: func(err error) {
			if r.peers.refused(err) != nil {
				mail.Put(outgoing{peer: r, refused: err})
			}
		},
		Send:   func(m *raftnode.Message) { mail.Put(outgoing{peer: r, message: m}) },
		Answer: func(a raftnode.Answer) { mail.Put(outgoing{peer: r, answer: &a}) },
		Exited: func(err error) { mail.Put(outgoing{peer: r, exited: true, err: err}) },
	}
	if r.isVault() && raftnode.Exists(config.Dir) && len(r.podNames()) > 1 {
		config.Hesitant = r.hesitate()
	}
	if r.peers.Bug.Stores != nil {
		config.Stores = r.peers.Bug.Stores(r)
	}
	peer, err := raftnode.Start(config)
	if err != nil {
		panic(fmt.Errorf("raft peer %s: %w", r.ID, err))
	}
	r.peer, r.opened = peer, r.host.Now()
	r.touched = r.Birth
	r.peers.add(r)
	r.host.Opened()
	verb := trace.VerbOpen
	if found {
		verb = trace.VerbBootstrap
		r.begins()
	}
	r.lastEvent = r.host.Tell(trace.Event{Verb: verb, Kind: trace.KindPeer, Name: r.ID, Data: trace.Address(r.address), Level: trace.Normal})
	r.relabel()
}

// Ready returns nil for a peer that has a leader and has caught up with it, or for any running peer if its probe checks only that.
func (r *Peer) Ready() error {
	switch {
	case r.Listens:
		return nil
	case r.sealed:
		return trace.Unready{Trouble: r.whySealed()}
	case r.peer == nil:
		return errors.New("does not belong to a cluster yet")
	case r.status.LeaderID == "":
		return errors.New("no leader")
	case !r.status.CaughtUp:
		return fmt.Errorf("applied %d, %w", r.status.Applied, trace.ErrBehind)
	}
	return nil
}

// joined reports whether the peer belongs to a cluster, as far as it knows.
func (r *Peer) joined() bool { return r.peer != nil && (!r.hopes || r.status.LastIndex > 0) }

// Lacks returns the problem of a peer whose pod may still be Ready.
func (r *Peer) Lacks() string {
	if r.joined() {
		return ""
	}
	if r.sealed {
		return "is sealed"
	}
	return "does not belong to a cluster"
}

// Serve answers clients, and peers that want to join or leave the cluster.
func (r *Peer) Serve(request any, answer workload.Reply) {
	if w, watches := request.(workload.Watch); watches {
		r.watch(w.After, answer)
		return
	}
	switch request.(type) {
	case workload.Write, workload.Read, join, leave:
	default:
		answer(nil, workload.ErrForeign)
		return
	}
	switch {
	case r.sealed:
		answer(nil, errSealed)
		return
	case !r.joined():
		answer(nil, errNoCluster)
		return
	case r.stopped:
		answer(nil, workload.ErrRefused)
		return
	case r.isSealed(request):
		answer(nil, errSealed)
		return
	}
	if r.peers.Bug.Serve != nil {
		request, answer = r.peers.Bug.Serve(r, request, answer)
	}
	r.asked++
	id := r.asked
	r.waiting[id] = answer
	r.touch()
	switch request := request.(type) {
	case workload.Write:
		r.peer.Write(id, request.Key, request.Value)
	case workload.Read:
		r.peer.Read(id, request.Key, !request.Stale)
	case join:
		r.peer.Join(id, request.id, request.address)
	case leave:
		r.peer.Leave(id, request.id)
	}
}

// touch records that the present event reached the peer.
func (r *Peer) touch() { r.touched = r.host.Causing() }

// Stop shuts the peer down in order: a leader hands over its leadership, and a peer whose ordinal is no longer in the set's range leaves the
// cluster first, as with a preStop hook that reads spec.replicas.
func (r *Peer) Stop(ended func()) {
	r.ended = func() { r.host.After(r.host.Latency("processStop", r.Container), ended) }
	switch {
	case r.peer == nil:
		r.ended()
	case r.wanted() || r.Options.Stays && !(r.isVault() && r.host.Settings().PreStop(r.Spec()).Sends("raft remove-peer")):
		r.touch()
		r.peer.Stop()
	default:
		r.leave()
	}
}

// Kill ends the peer at once.
func (r *Peer) Kill() {
	if r.peer == nil {
		return
	}
	r.peer.Kill()
	r.peers.remove(r)
	if r.host.Died() {
		for _, other := range r.peers.live {
			delete(other.outbound, r.address)
		}
	}
}

// Running reports whether raft is running.
func (r *Peer) Running() bool { return r.peer != nil && !r.stopped && !r.host.Ended() }

// State returns the peer's state after its last step.
func (r *Peer) State() workload.MemberState {
	s := &r.status
	return workload.MemberState{Role: s.State, Leads: s.State == "Leader", Seeks: s.State == "Candidate", Leader: s.LeaderID, Term: s.Term,
		LastIndex: s.LastIndex, Commit: s.Commit, Applied: s.Applied, Digest: s.Digest, Voters: s.Voters, Needs: len(s.Voters)/2 + 1}
}

// History returns all values that the peer has applied to each register.
func (r *Peer) History() map[string][]string { return r.peer.History() }

// Survivors returns what the leader has applied or, without one, the peer that has applied the most.
func (r *Peer) Survivors(members []workload.Member, primary workload.Member) map[string][]string {
	return workload.Furthest(members, primary, func(a, b workload.Member) bool { return a.State().Applied > b.State().Applied })
}

// TakeOver makes the leader hand over its leadership to the peer.
func (r *Peer) TakeOver(primary workload.Member) error {
	if r.peer == nil {
		return errors.New("pod " + r.ID + " does not belong to a cluster yet")
	}
	leader, is := primary.(*Peer)
	if !is {
		return errors.New("the set " + r.Set.Name + " has no primary at present: its members elect one")
	}
	leader.touch()
	leader.peer.TransferLeadershipTo(r.ID, r.address)
	return nil
}

// because runs f as an action of the peer, caused by this event, or by the peer's last event if cause is 0.
func (r *Peer) because(cause int, f func()) { r.host.Because(cmp.Or(cause, r.lastEvent), r.name, f) }
