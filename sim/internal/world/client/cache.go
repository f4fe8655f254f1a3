package client

import (
	"statefulsim/controller/store"
	"statefulsim/raftnode"
	"statefulsim/sim/internal/cluster"
)

// cache is what a client keeps that watches a database. Like a controller's, it is filled once, and then only with what
// changes.
type cache struct {
	revision uint64 // up to where it has the changes; 0: it has to read everything
	values   map[string]string
	set      store.Key // the set that it watches
}

// take takes in an answer of a watch.
func (k *cache) take(c raftnode.Changes, from *cluster.Sandbox) {
	if from != nil {
		k.set = from.Set
	}
	if c.Compacted {
		k.revision = 0
		return
	}
	if k.revision == 0 {
		k.values = map[string]string{}
	}
	for key, value := range c.Values {
		k.values[key] = value
	}
	k.revision = c.Revision
}

// Outdated returns of how many registers the client keeps another value than the leader of the database has, or a value
// although there is none, or none. Without a leader, it is compared with the peer that has applied the most.
func (c *Client) Outdated() (n int64) {
	if !c.Spec.Watches {
		return 0
	}
	var newest map[string]string
	most := uint64(0)
	for _, p := range c.in.Raft.Live() {
		if s := p.Status(); p.Set == c.cache.set && (s.Serving || s.Applied > most) {
			newest, most = p.Changes(0).Values, s.Applied
			if s.Serving {
				break
			}
		}
	}
	if newest == nil {
		return 0 // there is nothing to compare with
	}
	for key, value := range newest {
		if c.cache.values[key] != value {
			n++
		}
	}
	for key := range c.cache.values {
		if _, there := newest[key]; !there {
			n++
		}
	}
	return n
}
