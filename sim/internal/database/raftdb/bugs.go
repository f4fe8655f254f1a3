package raftdb

import (
	"io"
	"strings"

	"github.com/hashicorp/raft"

	"statefulsim/raftnode"
	"statefulsim/sim/internal/workload"
)

// Bug is a deliberate bug of raft peers, as wrappers around their stores and requests.
type Bug struct {
	// Stores returns a wrapper for the stores of a starting peer.
	Stores func(*Peer) func(raftnode.Stores) raftnode.Stores
	// Serve is called for each request to a peer, and may change the request and the reply.
	Serve func(r *Peer, request any, answer workload.Reply) (any, workload.Reply)
}

// The deliberate bugs.
var (
	ForgetsVotes      = Bug{Stores: forgettingVotes}
	EmptySnapshots    = Bug{Stores: emptySnapshots}
	AcknowledgesAlone = Bug{Serve: acknowledgeAlone}
	ReadsAnywhere     = Bug{Serve: readAnywhere}
)

// forgettingVotes wraps a peer's stable store so that it does not store votes.
func forgettingVotes(*Peer) func(raftnode.Stores) raftnode.Stores {
	return func(s raftnode.Stores) raftnode.Stores {
		s.Stable = voteless{s.Stable}
		return s
	}
}

// voteless is a raft.StableStore that drops the keys of votes (hashicorp/raft raft.go:keyLastVoteTerm, keyLastVoteCand).
type voteless struct{ raft.StableStore }

func (v voteless) Set(key, value []byte) error {
	if string(key) == "LastVoteCand" {
		return nil
	}
	return v.StableStore.Set(key, value)
}

func (v voteless) SetUint64(key []byte, value uint64) error {
	if string(key) == "LastVoteTerm" {
		return nil
	}
	return v.StableStore.SetUint64(key, value)
}

// Unflushed returns the bug of peers that confirm an entry before it is on their disk.
func Unflushed() Bug {
	flushed := map[string]*uint64{} // by directory: the index of the last entry that is safe
	return Bug{Stores: func(r *Peer) func(raftnode.Stores) raftnode.Stores {
		safe := flushed[r.host.Disk().Dir()]
		if safe == nil {
			safe = new(uint64)
			flushed[r.host.Disk().Dir()] = safe
		}
		return func(s raftnode.Stores) raftnode.Stores {
			b := &buffered{LogStore: s.Log, safe: safe}
			b.lose()
			s.Log = b
			return s
		}
	}}
}

// buffered is a raft.LogStore that flushes at every eighth write.
type buffered struct {
	raft.LogStore
	safe   *uint64
	writes int
}

// lose removes the entries that were not flushed when the previous process ended.
func (b *buffered) lose() {
	last, err := b.LastIndex()
	if err == nil && *b.safe > 0 && last > *b.safe {
		_ = b.DeleteRange(*b.safe+1, last) // a failing disk loses nothing more
	}
}

func (b *buffered) StoreLog(entry *raft.Log) error { return b.StoreLogs([]*raft.Log{entry}) }

func (b *buffered) StoreLogs(entries []*raft.Log) error {
	err := b.LogStore.StoreLogs(entries)
	if b.writes++; err == nil && (b.writes%8 == 0 || *b.safe == 0) {
		*b.safe = entries[len(entries)-1].Index
	}
	return err
}

// emptySnapshots makes raft read empty snapshots.
func emptySnapshots(*Peer) func(raftnode.Stores) raftnode.Stores {
	return func(s raftnode.Stores) raftnode.Stores {
		s.Snapshots = hollow{s.Snapshots}
		return s
	}
}

type hollow struct{ raft.SnapshotStore }

func (h hollow) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	meta, state, err := h.SnapshotStore.Open(id)
	if err != nil {
		return nil, nil, err
	}
	const digest = "\x00\x00\x00\x00\x00\x00\x00\x00" // that of no writes
	meta.Size = int64(len(digest))
	return meta, io.NopCloser(strings.NewReader(digest)), state.Close()
}

// acknowledgeAlone makes a leader acknowledge a write as soon as its own disk may have it.
func acknowledgeAlone(r *Peer, request any, answer workload.Reply) (any, workload.Reply) {
	if _, ok := request.(workload.Write); !ok || r.status.State != "Leader" {
		return request, answer
	}
	r.host.After(r.host.Latency("disk", r.Container), func() { answer(workload.Value{}, nil) })
	return request, func(any, error) {}
}

// readAnywhere makes a peer answer every read from its own state.
func readAnywhere(_ *Peer, request any, answer workload.Reply) (any, workload.Reply) {
	if question, ok := request.(workload.Read); ok {
		question.Stale = true
		return question, answer
	}
	return request, answer
}
