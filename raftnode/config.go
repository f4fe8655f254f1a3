package raftnode

import (
	"cmp"
	"time"

	"github.com/hashicorp/raft"
)

// DefaultTimeout is how long a call waits for its answer: the value that hashicorp/raft's examples and Consul give their
// transports.
const DefaultTimeout = 10 * time.Second

// Config is the identity of a peer and its environment.
type Config struct {
	ID        string   // raft's server ID
	Address   string   // raft's server address; messages carry it
	Dir       string   // holds the log and the snapshots; created if missing
	Bootstrap bool     // start a cluster of this peer alone if the directory is empty
	Recover   []Server // if not empty: the whole log counts as committed, and these peers become the cluster
	Timing    Timing
	Hesitant  int // if not 0: its heartbeat and election timeouts are that many times as long, until SetTimeouts

	// DiskLatency draws how long the n-th use of the disk takes, counted from 0. It is called from raft's goroutines.
	DiskLatency func(n uint64) time.Duration
	// DiskError returns the error with which a use of the disk fails, after its time has passed. If DiskError is nil, no use
	// fails. A peer that cannot open its log or write its term ends, and Exited receives that error. DiskError is called from
	// raft's goroutines: what it reads may change only while all goroutines in the bubble are blocked.
	DiskError func(use DiskUse) error
	// Refused, if not nil, is called whenever the real directory cannot be used: what the peer does after that means nothing.
	// It is called from any goroutine and must not block.
	Refused func(err error)
	// Stores, if not nil, may wrap the stores in which raft keeps its state, for instance to simulate a storage engine that
	// breaks its promises. What it returns is called from raft's goroutines.
	Stores func(Stores) Stores
	// Send sends the peer's messages to others. It is called from raft's goroutines and must not block.
	Send func(*Message)
	// Answer receives the result of a Write, Read, Join or Leave. It is called from any goroutine, even from within that call,
	// and must not block. A killed peer sends no more answers.
	Answer func(Answer)
	// Exited is called once, from a goroutine of the peer, when the directory is free again. err is why the peer ended, unless
	// it was stopped or killed. It must not block.
	Exited func(err error)
}

// Stores is what raft keeps its state in.
type Stores struct {
	Log       raft.LogStore
	Stable    raft.StableStore
	Snapshots raft.SnapshotStore
}

// Server is a peer as other peers know it.
type Server struct{ ID, Address string }

// DiskUse is a kind of access to the disk.
type DiskUse int

// The kinds of access to a disk.
const (
	OpenLog      DiskUse = iota // open an existing log for reading and writing
	WriteLog                    // create the log, write entries, a term or a vote, or remove entries
	ReadSnapshot                // read a snapshot to send or restore it
	WriteSnapshot
)

// Timing holds raft's timeouts and thresholds, by hashicorp/raft's names. Zero means raft's default.
type Timing struct {
	HeartbeatTimeout, ElectionTimeout, CommitTimeout, LeaderLeaseTimeout time.Duration

	SnapshotInterval  time.Duration
	SnapshotThreshold uint64 // entries
	TrailingLogs      uint64 // entries

	CallTimeout time.Duration // for a call to another peer, and for a client's wait for its turn; zero is DefaultTimeout
}

// raftConfig returns the configuration for raft itself. A peer that is removed from the cluster carries on as a follower, as in
// Consul: whether its process ends is not up to raft.
func (c *Config) raftConfig() *raft.Config {
	conf := raft.DefaultConfig()
	t := c.Timing
	conf.LocalID = raft.ServerID(c.ID)
	conf.HeartbeatTimeout = cmp.Or(t.HeartbeatTimeout, conf.HeartbeatTimeout)
	conf.ElectionTimeout = cmp.Or(t.ElectionTimeout, conf.ElectionTimeout)
	conf.CommitTimeout = cmp.Or(t.CommitTimeout, conf.CommitTimeout)
	conf.LeaderLeaseTimeout = cmp.Or(t.LeaderLeaseTimeout, conf.LeaderLeaseTimeout)
	conf.SnapshotInterval = cmp.Or(t.SnapshotInterval, conf.SnapshotInterval)
	conf.SnapshotThreshold = cmp.Or(t.SnapshotThreshold, conf.SnapshotThreshold)
	conf.TrailingLogs = cmp.Or(t.TrailingLogs, conf.TrailingLogs)
	conf.ShutdownOnRemove = false
	conf.NoLegacyTelemetry = true
	return conf
}
