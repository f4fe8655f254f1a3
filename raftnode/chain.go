package raftnode

import (
	"errors"
	"sync"

	"github.com/hashicorp/raft"
)

// chainSpan is how many of a log's latest entries can be compared with another log.
const chainSpan = 512

// Chain allows the logs of two peers to be compared: it holds the terms of the latest entries, and running sums over their
// content. Each chain starts its sums at a different point. The difference between two indices is the same in two chains if the
// entries between are the same and, for all practical purposes, only then. A chain follows the log on disk, not raft's memory
// of it.
type Chain struct {
	mu          sync.Mutex // never held across a wait
	links       [chainSpan]link
	begin, last uint64 // it has the entries after begin up to last
	writes      uint64

	entries entries // the whole log, with its writes
}

// link is an entry's term, and the sum of all entries up to it.
type link struct{ term, sum uint64 }

// Span returns the indices of the oldest and the latest entry that At knows. There are none if last < first.
func (c *Chain) Span() (first, last uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.begin + 1, c.last
}

// At returns the term of an entry within Span, and the sum up to and including that entry.
func (c *Chain) At(index uint64) (term, sum uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	l := c.links[index%chainSpan]
	return l.term, l.sum
}

// Writes returns how often the log has changed.
func (c *Chain) Writes() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.writes
}

// store adds entries that were appended to the log. After a gap, which a snapshot has filled, the chain begins again.
func (c *Chain) store(entries []*raft.Log) {
	c.entries.store(entries)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.writes++
	for _, e := range entries {
		if e.Index != c.last+1 {
			c.begin = e.Index - 1
		}
		var before uint64
		if c.begin < e.Index-1 {
			before = c.links[(e.Index-1)%chainSpan].sum
		}
		c.last = e.Index
		c.begin = max(c.begin, c.last-min(c.last, chainSpan))
		c.links[e.Index%chainSpan] = link{e.Term, before + digest(e)}
	}
}

// remove drops the entries from first to last, which the log has removed: its oldest or its latest.
func (c *Chain) remove(first, last uint64) {
	c.entries.remove(first, last)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.writes++
	if last >= c.last {
		c.last = min(c.last, first-1)
		c.begin = min(c.begin, c.last)
		return
	}
	c.begin = max(c.begin, last)
}

// read loads the entries of a log that is opened again.
func (c *Chain) read(log raft.LogStore) error {
	first, err := log.FirstIndex()
	if err != nil {
		return err
	}
	last, err := log.LastIndex()
	if err != nil {
		return err
	}
	if last == 0 {
		return nil
	}
	for i := first; i <= last; i++ {
		e := new(raft.Log)
		switch err := log.GetLog(i, e); {
		case err == nil:
			c.store([]*raft.Log{e})
		case !errors.Is(err, raft.ErrLogNotFound): // raft leaves a gap where a snapshot from the leader takes over
			return err
		}
	}
	return nil
}

// digest returns a hash of an entry: FNV-1a of its data, mixed with the rest, so that sums of digests distinguish entries and
// their places.
func digest(e *raft.Log) uint64 {
	const prime = 1099511628211
	h := uint64(14695981039346656037)
	for _, c := range e.Data {
		h = (h ^ uint64(c)) * prime
	}
	for _, n := range []uint64{uint64(e.Type), e.Term, e.Index} {
		h = (h ^ n) * prime
		h ^= h >> 32
		h *= 0x9e3779b97f4a7c15
	}
	return h ^ h>>29
}
