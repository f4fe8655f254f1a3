package raftdb

import (
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/workload"
)

// This file is the agent that runs next to the database: it finds the cluster to join, leaves it when the set is scaled down, and sets the
// pod's role label.

// agentSeek is how long a peer has no leader before it asks to join again.
const agentSeek = 10 * time.Second

// first reports whether the pod has the set's first ordinal.
func (r *Peer) first() bool {
	set, start := r.host.Set(), 0
	if set != nil {
		start = identity.Start(set)
	}
	return identity.Ordinal(r.Pod) == start
}

// wanted reports whether the pod's ordinal is still in the set's range.
func (r *Peer) wanted() bool {
	set := r.host.Set()
	return set == nil || set.DeletionTimestamp != nil || // all peers end at once, so there is no cluster to leave
		identity.Wants(set, identity.Ordinal(r.Pod))
}

// findCluster asks all peers behind the headless Service whether they belong to a cluster, and joins through the leader.
func (r *Peer) findCluster(mayFound bool) {
	if r.host.Ended() {
		return
	}
	r.lookUp(func(ips []string, err error) {
		others := slices.DeleteFunc(slices.Clone(ips), func(ip string) bool { return ip == r.IP })
		switch {
		case r.host.Ended():
		case len(others) == 0 && mayFound && (err == nil || errors.Is(err, workload.ErrNoSuchHost)) && r.expects(1):
			r.open(true)
		case len(others) == 0:
			r.host.Forget(r.service)
			r.host.After(workload.Retry, func() { r.findCluster(mayFound) })
		case r.Listens && r.Options.Addresses != scenarios.AddressesIP && !r.named:
			r.awaitName(mayFound)
		default:
			r.askToJoin(others, mayFound)
		}
	})
}

// awaitName waits until the peer's own name is in DNS before it asks to join. Otherwise the others could not answer it, and the leader would
// count it as an unreachable voter. A peer that becomes Ready without a leader gets its name anyway.
func (r *Peer) awaitName(mayFound bool) {
	r.host.Resolve(r.address, func(_ []string, err error) {
		switch {
		case r.host.Ended():
		case err == nil:
			r.named = true
			r.findCluster(mayFound)
		default:
			r.host.Forget(r.address)
			r.host.After(workload.Retry, func() { r.findCluster(mayFound) })
		}
	})
}

// expects reports whether this many peers that see each other may found a cluster.
func (r *Peer) expects(peers int) bool { return peers >= r.Options.BootstrapExpect }

// seek handles a peer that restarts with its log: if it finds no leader, it asks to join again, because it may have been removed from the
// cluster in the meantime, such as by scaling the set down and up. A Vault that has data never asks (hashicorp/vault: vault/raft.go,
// JoinRaftCluster).
func (r *Peer) seek() {
	if r.isVault() {
		return
	}
	r.host.After(agentSeek, func() {
		switch {
		case r.host.Ended() || r.stopped:
			return
		case r.status.LeaderID == "":
			r.lookUp(func(ips []string, _ error) {
				for _, ip := range ips {
					r.ask(ip, join{r.ID, r.address}, func(any, error) {})
				}
			})
		}
		r.seek()
	})
}

// The requests of a peer to the leader: to join the cluster, or to leave it.
type (
	join  struct{ id, address string }
	leave struct{ id string }
)

// ask asks the peer at an address.
func (r *Peer) ask(ip string, question any, done workload.Reply) {
	kind := "join"
	if _, leaves := question.(leave); leaves {
		kind = "leave"
	}
	r.host.Request(ip, kind, question, workload.Timeout, done)
}

// errNoCluster is the answer of a process that does not belong to a cluster itself.
var errNoCluster = errors.New("belongs to no cluster")

// askToJoin asks all other peers, of which the leader can add this one. If none belongs to a cluster, and mayFound is true, this peer founds
// one.
func (r *Peer) askToJoin(ips []string, mayFound bool) {
	open, lonely := len(ips), 0
	for _, ip := range ips {
		r.ask(ip, join{r.ID, r.address}, func(_ any, err error) {
			open--
			if errors.Is(err, errNoCluster) || errors.Is(err, workload.ErrForeign) {
				lonely++
			}
			switch {
			case r.host.Ended() || r.peer != nil:
			case err == nil:
				r.open(false)
			case mayBeTaken(err) && !mayFound && !r.isVault():
				// The leader may already need its vote, so it listens, and asks again.
				r.hopes = true
				r.open(false)
				r.seek()
			case open == 0 && lonely == len(ips) && mayFound && r.expects(len(ips)+1):
				r.open(true)
			case open == 0:
				r.host.After(workload.Retry, func() { r.findCluster(mayFound) })
			}
		})
	}
}

// mayBeTaken reports whether a peer that asked to join may have been added although it got no confirmation.
func mayBeTaken(err error) bool {
	return errors.Is(err, workload.ErrTimeout) || errors.Is(err, workload.ErrReset) || errors.Is(err, workload.ErrMaybe)
}

// leave asks the leader, over the leader's connection to the peer, to remove the peer from the cluster. It retries until that is done, and
// then stops. A leader hands over its leadership first. The last member just stops.
func (r *Peer) leave() {
	leader, known := r.inbound[r.status.LeaderAddress]
	switch {
	case r.host.Ended():
		return
	case r.status.LeaderID == r.ID && len(r.status.Voters) < 2:
		r.touch()
		r.peer.Stop()
		return
	case r.status.LeaderID == r.ID:
		r.touch()
		r.peer.TransferLeadership()
		r.host.After(workload.Retry, r.leave)
		return
	case !known:
		r.host.After(workload.Retry, r.leave)
		return
	}
	r.ask(leader, leave{r.ID}, func(_ any, err error) {
		switch {
		case r.host.Ended():
		case err == nil:
			r.touch()
			r.peer.Stop()
		default:
			r.host.After(workload.Retry, r.leave)
		}
	})
}

// relabel updates the pod's role label after a delay, like an agent that checks the database regularly and patches its own pod.
func (r *Peer) relabel() {
	if r.labelling || r.role() == "" {
		return
	}
	r.labelling = true
	r.host.Because(r.lastEvent, "agent/"+r.ID, func() {
		r.host.After(r.host.Latency("roleLabel", r.ID), func() { r.patchLabel() })
	})
}

// patchLabel writes the role label to the API server, and checks later whether it was set.
func (r *Peer) patchLabel() {
	r.labelling = false
	role, labels := r.role(), r.host.Labels()
	if r.host.Ended() || role == "" || // it has no leader at present, and is labelled when it has one
		r.Labelling.Shows(labels, role) {
		return
	}
	r.host.Call("label", func(api *store.Client) func() {
		live, ok := store.Get[*corev1.Pod](api.View(), r.Pod.Namespace, r.Pod.Name)
		if !ok || live.UID != r.Pod.UID {
			return nil
		}
		update := live.DeepCopy()
		r.Labelling.Set(update.Labels, role)
		if _, err := api.Update(update); err != nil {
			panic(fmt.Errorf("labelling pod %s: %w", r.ID, err))
		}
		return nil
	})
	r.host.After(workload.Retry, r.relabel) // the patch may have been lost
}

// role returns the value for the peer's role label, or "" while it has no leader.
func (r *Peer) role() string {
	switch {
	case r.status.Serving:
		return workload.PrimaryRole
	case r.status.State == "Follower" && r.status.LeaderID != "":
		return workload.ReplicaRole
	}
	return ""
}
