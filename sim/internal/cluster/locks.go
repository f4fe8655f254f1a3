package cluster

import (
	"slices"

	"statefulsim/controller/store"
	"statefulsim/network"
)

// locks has what databases need that keep a lock in a store: the watches of their members, and the store outside the cluster.
type locks struct {
	watches []leaseWatch
	outside *store.Store // nil until it is used
	stopped int          // the event that last stopped the API server
}

// leaseWatch is a process's watch of one Lease.
type leaseWatch struct {
	seat    *seat
	lease   store.Key
	changed func(store.Object)
}

// outsideStore is the place of the store outside the cluster.
var outsideStore = network.Place{Client: "lock store"}

func (s *seat) CallOutside(kind string, apply func(api *store.Client) (answered func())) {
	c := s.p.cluster()
	if s.locksOutside = true; !s.p.mayLock() {
		return
	}
	if c.locks.outside == nil {
		c.locks.outside = store.New()
		c.locks.outside.OnChange = func(change store.Change) { c.locks.notify(outsideStore, change, c.Cause) }
	}
	c.send(s.place(), outsideStore, kind, func() {
		if answered := apply(c.locks.outside.At(c.Time(), nil)); answered != nil {
			c.send(outsideStore, s.place(), kind+" answer", answered)
		}
	})
}

func (s *seat) WatchLease(name string, changed func(store.Object)) {
	l := &s.p.cluster().locks
	l.watches = slices.DeleteFunc(l.watches, func(w leaseWatch) bool { return w.seat.Ended() })
	l.watches = append(l.watches, leaseWatch{s, store.Key{Kind: store.Lease, Namespace: s.self.Pod.Namespace, Name: name}, changed})
}

// notify sends a change in the store at a place to those who watch its object.
func (l *locks) notify(from network.Place, change store.Change, cause int) {
	for _, w := range l.watches {
		if change.Kind == store.Lease && change.Key() == w.lease {
			w.seat.Because(cause, w.seat.Actor, func() { w.send(from, change.Object()) })
		}
	}
}

// hangUp tells all who watch that the API server has stopped.
func (l *locks) hangUp(from network.Place, cause int) {
	l.stopped = cause
	for _, w := range l.watches {
		w.send(from, nil)
	}
}

// LockAwayBy returns the event that has stopped the API server, if that is still down and the process keeps a lock there, or else 0.
func (p *Process) LockAwayBy() int {
	c := p.cluster()
	if c.stopped(APIServer) && slices.ContainsFunc(c.locks.watches, func(w leaseWatch) bool { return w.seat.p == p && !w.seat.locksOutside }) {
		return c.locks.stopped
	}
	return 0
}

func (w leaseWatch) send(from network.Place, lease store.Object) {
	if !w.seat.Ended() && w.seat.mayWatch() {
		w.seat.p.cluster().send(from, w.seat.place(), "watch", func() { w.changed(lease) })
	}
}
