package raftdb

import (
	"slices"
	"strings"

	"statefulsim/raftnode"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// recovery restarts a peer with its log as documented for a cluster without a leader. The peer asks those in DNS to add it. If every peer of
// the set is in DNS and none of them leads, it writes a new configuration with all of them, as with a file peers.json, and starts with that.
type recovery struct {
	*Peer
	asking  int // peers that have not answered, plus one while there are still requests to send
	unknown int // peers that are not in DNS
	peers   []raftnode.Server
}

// recover begins a recovery.
func (r *Peer) recover() {
	if r.leaving() {
		return
	}
	y := &recovery{Peer: r, asking: 1}
	for _, pod := range r.podNames() {
		if pod == r.Pod.Name {
			y.peers = append(y.peers, raftnode.Server{ID: r.ID, Address: r.address})
		} else {
			y.askPeer(pod)
		}
	}
	y.answered()
}

// leaving reports whether the peer's process has ended or is stopping.
func (r *Peer) leaving() bool { return r.host.Ended() || r.host.Stopping() }

// askPeer asks another peer to add this one.
func (y *recovery) askPeer(pod string) {
	y.asking++
	name := pod + "." + y.service
	y.host.Resolve(name, func(ips []string, err error) {
		if err != nil {
			y.unknown++
			y.answered()
			return
		}
		address := name
		if y.Options.Addresses == scenarios.AddressesIP {
			address = ips[0]
		}
		y.peers = append(y.peers, raftnode.Server{ID: trace.Name(y.Pod.Namespace, pod), Address: address})
		y.ask(ips[0], join{y.ID, y.address}, func(_ any, err error) {
			if err == nil && y.peer == nil && !y.leaving() {
				y.open(false) // there is a leader, which has added it
				y.seek()
			}
			y.answered()
		})
	})
}

// answered starts the recovery when all peers have answered and none has added this one.
func (y *recovery) answered() {
	if y.asking--; y.asking > 0 || y.leaving() || y.peer != nil {
		return
	}
	if y.unknown > 0 {
		y.host.After(workload.Retry, y.recover)
		return
	}
	slices.SortFunc(y.peers, func(a, b raftnode.Server) int { return strings.Compare(a.ID, b.ID) })
	y.recovers = y.peers
	y.open(false)
	y.seek()
}
