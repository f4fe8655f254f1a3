package raftnode

import (
	"slices"
	"sync"

	"github.com/hashicorp/raft"
)

// Write is a value of a register. Its key is "" for the entries that raft makes itself.
type Write struct{ Key, Value string }

// Entry is an entry of a peer's log.
type Entry struct {
	Term uint64
	Write
}

// entries mirrors the log on disk since its last gap, so that it can be read after each step, and after the peer has
// ended. It never overwrites an entry, because callers keep slices of them.
type entries struct {
	mu     sync.Mutex // never held across a wait
	before uint64     // the index before the first entry
	all    []Entry
}

func (l *entries) last() uint64 { return l.before + uint64(len(l.all)) }

// upTo returns how many entries have at most this index.
func (l *entries) upTo(index uint64) uint64 { return min(max(index, l.before), l.last()) - l.before }

func (l *entries) store(stored []*raft.Log) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, e := range stored {
		if e.Index <= l.last() {
			l.all = slices.Clip(l.all[:l.upTo(e.Index-1)])
		}
		if e.Index != l.last()+1 {
			l.before, l.all = e.Index-1, nil
		}
		entry := Entry{Term: e.Term}
		if e.Type == raft.LogCommand {
			entry.Key, entry.Value, _ = decodeWrite(e.Data) // what cannot be decoded writes nothing
		}
		l.all = append(l.all, entry)
	}
}

// remove drops the oldest or the latest entries.
func (l *entries) remove(first, last uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if last >= l.last() {
		l.all = slices.Clip(l.all[:l.upTo(max(first, 1)-1)])
		return
	}
	n := l.upTo(last)
	l.before, l.all = l.before+n, l.all[n:]
}

// StoredAfter returns the entries after an index that are in the peer's log. They must not be modified.
func (p *Peer) StoredAfter(index uint64) []Entry {
	l := &p.chain.entries
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.all[l.upTo(index):]
}

// TermAt returns the term of an entry, or 0 if the peer's log does not have it.
func (p *Peer) TermAt(index uint64) uint64 {
	l := &p.chain.entries
	l.mu.Lock()
	defer l.mu.Unlock()
	if index <= l.before || index > l.last() {
		return 0
	}
	return l.all[index-l.before-1].Term
}

// Applied returns the writes of History without copying them. They must not be modified.
func (p *Peer) Applied() []Write {
	p.registers.mu.Lock()
	defer p.registers.mu.Unlock()
	return p.registers.applied
}
