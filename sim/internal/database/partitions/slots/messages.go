package slots

import (
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/single"
)

// stamp orders what a node sends, as its connections would.
type stamp struct{ birth, count int }

func (a stamp) before(b stamp) bool {
	return a.birth < b.birth || a.birth == b.birth && a.count < b.count
}

// claim says that a node owns the ranges that have its ID.
type claim struct {
	owner  string
	epoch  uint64
	owners []string
}

// header begins each message on the cluster bus. The claim of a replica is that of its primary.
type header struct {
	id, pod, ip string
	stamp       stamp
	claim       claim
	epoch       uint64 // currentEpoch
	offset      int
	copies      int
}

type signed interface{ sender() *header }

func (h *header) sender() *header { return h }

// rumour is what the sender knows about a third node.
type rumour struct {
	id, pod, ip string
	failing     bool
}

// gossip is the body of a ping and of a pong.
type gossip struct {
	*header
	rumours   []rumour
	forgotten []string
	meets     bool // it is CLUSTER MEET or the answer, so the receiver trusts a sender that it does not know
}

func (gossip) Routine() {}

// The messages of the cluster bus.
type (
	ping struct{ gossip }
	pong struct{ gossip }
	fail struct {
		*header
		node string
	}
	// update corrects a node whose claim is out of date.
	update struct {
		*header
		newer claim
	}
	voteRequest struct {
		*header
		manual bool // the primary need not have failed
	}
	vote struct{ *header }
	// pauseRequest begins a manual failover. The header of the answer has the last offset of the primary.
	pauseRequest struct{ *header }
	paused       struct{ *header }
)

func (voteRequest) Cast(_, _ string) member.Cast { return member.Asks }
func (vote) Cast(_, _ string) member.Cast        { return member.Grants } // who refuses stays silent

// connection is one connection of a replica to its primary.
type connection struct {
	replica, primary string
	stamp            stamp
}

// The messages of replication.
type (
	psync struct {
		connection
		id     string
		offset int
	}
	// resync answers psync with what the replica lacks, or with all data.
	resync struct {
		connection
		id      string
		full    bool
		entries []single.Entry
	}
	changes struct {
		connection
		from    int
		entries []single.Entry
	}
	ack struct {
		connection
		offset int
	}
	disconnect struct{ connection }
)

func (connection) Routine() {}
