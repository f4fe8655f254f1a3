package zab

import (
	"fmt"

	"statefulsim/sim/trace"
)

// phase is how far a leader is, or one of its learners.
type phase int

const (
	connecting      phase = iota // the new epoch is not known
	discovery                    // the leader learns whether anybody is ahead of it
	synchronisation              // it brings the learners to its history
	broadcast                    // clients are served
)

// The packets between a leader and a learner, in the order in which they are first sent.
type (
	followerInfo struct {
		header
		accepted uint64
	}
	leaderInfo struct {
		header
		epoch uint64
	}
	ackEpoch struct {
		header
		current uint64
		last    zxid
		again   bool // it had accepted this epoch before, perhaps from another leader, so it does not count
	}
	// snap announces a snapshot.
	snap struct{ header }
	// newLeader is NEWLEADER with the DIFF, TRUNC or SNAP before it.
	newLeader struct {
		header
		how   string
		after zxid // the learner keeps its log up to here
		txns  []txn
		bytes int64
	}
	ackNewLeader struct {
		header
		last zxid
	}
	upToDate struct {
		header
		committed zxid
	}
	request struct {
		header
		key, value string
		creates    bool
	}
	proposal struct {
		header
		txn
	}
	ack struct {
		header
		zxid
	}
	commit struct {
		header
		zxid
	}
	// inform is a proposal and its commit in one, for an observer.
	inform struct {
		header
		txn
	}
)

func (p *leaderInfo) String() string { return "epoch " + trace.Number(p.epoch) }
func (p *proposal) String() string   { return p.Zxid.String() }
func (p *newLeader) Size() int       { return int(p.bytes) }

func (p *newLeader) String() string {
	return fmt.Sprintf("%s: %v after zxid %v", p.how, trace.Entries(len(p.txns)), p.after)
}
