package raftdb

import (
	"time"

	"statefulsim/raftnode"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// noRoute is how long Linux tries to resolve an address before it reports that there is no route to the host: three probes, one second apart
// (mcast_solicit and retrans_time_ms, arp(7)).
const noRoute = 3 * time.Second

// route sends a message of the peer to its target over the network. An answer uses the connection of its request. A request uses an existing
// connection, or opens a new one with an address from DNS.
func (r *Peer) route(m *raftnode.Message) {
	if ip, ok := r.inbound[m.To]; m.Answer && ok {
		r.transmit(ip, m)
		return
	}
	if ip, ok := r.outbound[m.To]; ok {
		r.transmit(ip, m)
		return
	}
	if r.Options.Addresses == scenarios.AddressesIP {
		r.transmit(m.To, m)
		return
	}
	r.host.Resolve(m.To, func(ips []string, err error) {
		switch {
		case r.host.Ended():
		case err != nil:
			r.failed(m, err)
		default:
			r.outbound[m.To] = ips[0]
			r.transmit(ips[0], m)
		}
	})
}

// transmit sends a message to an address.
func (r *Peer) transmit(ip string, m *raftnode.Message) {
	target := r.host.Find(ip)
	if target == nil {
		r.tell(trace.VerbLose, m.To, m, "no pod has the address "+ip)
		r.host.After(noRoute, func() { r.failed(m, workload.ErrNoRoute) })
		return
	}
	if lost := r.host.Send(target, string(m.Kind), m.Size(), func() { r.deliver(target, m) }); lost != "" {
		r.tell(trace.VerbLose, target.Name(), m, lost)
	}
}

// failed tells raft that a message could not be delivered.
func (r *Peer) failed(m *raftnode.Message, err error) {
	delete(r.outbound, m.To)
	if !r.host.Ended() {
		r.touch()
		r.peer.Fail(m, err)
	}
}

// deliver passes a message to the peer at its target, or reports to the sender that the connection was refused.
func (r *Peer) deliver(target workload.Peer, m *raftnode.Message) {
	verb := trace.VerbDeliver
	if m.Answer {
		verb = trace.VerbAnswer
	}
	seq := r.tell(verb, target.Name(), m, m.Summary.String())
	if !target.Up() {
		return
	}
	if !target.Deliver(arrival{m, r.ID, r.IP, seq}) {
		r.host.Because(seq, r.name, func() {
			r.host.Receive(target, "refused", func() { r.failed(m, workload.ErrRefused) })
		})
	}
}

// arrival is a message of a peer that has arrived.
type arrival struct {
	*raftnode.Message
	pod   string // its sender
	from  string // the address of its sender
	cause int    // the event of its arrival
}

// Deliver takes a message of another peer.
func (r *Peer) Deliver(message any) (taken bool) {
	m, is := message.(arrival)
	if !is || r.peer == nil {
		return false
	}
	r.touched = m.cause
	r.inbound[m.From] = m.from
	r.noteAnswer(m.pod, m.Message)
	r.peer.Deliver(m.Message)
	return true
}

// tell records what happened to a message to a pod.
func (r *Peer) tell(verb, pod string, m *raftnode.Message, detail string) (seq int) {
	l := r.links[pod]
	if l == nil {
		l = &link{name: r.ID + "→" + pod}
		r.links[pod] = l
	}
	data := trace.Message{From: r.ID, To: pod, Term: m.Summary.Term(), Granted: m.Summary.Granted(), Answer: m.Answer}
	return r.host.Tell(trace.Event{Verb: verb, Kind: trace.KindMessage, Name: l.name, Reason: string(m.Kind), Detail: detail, Data: l.shared(data), Level: trace.Detail})
}

// link is the connection from a peer to another pod.
type link struct {
	name string      // "mysql-0→mysql-1", the name of its messages
	last [2]struct { // the data of the latest request and of the latest answer
		trace.Message
		data any
	}
}

// shared returns the data of a message for its event. Most messages of a link are equal, so they share it.
func (l *link) shared(m trace.Message) any {
	last := &l.last[0]
	if m.Answer {
		last = &l.last[1]
	}
	if last.data == nil || last.Message != m {
		last.Message, last.data = m, m
	}
	return last.data
}
