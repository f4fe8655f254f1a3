package workload

import "time"

// Voter is a member that elects its leader and keeps its log as Raft does. Only pictures use these methods.
type Voter interface {
	// Campaign is called after each event of the member, so it must be cheap.
	Campaign() Campaign
	// TermAt returns the term of an entry in its log, counted from 1. It is 0 if only a snapshot has the entry.
	TermAt(index uint64) uint64
}

// Campaign is how far a Voter is from leading.
type Campaign struct {
	Silent  time.Duration // for how long its election timer has run
	Timeout time.Duration // 0 unless it is a follower
	PreVote bool          // it only asks whether it would win
	Votes   []string      // of a candidate or leader: the pods that have voted for it. The caller may keep the slice.
	Stored  uint64        // the index of its last entry; after the process has ended, of the last one on its disk
}

// Auditor is a Host that follows what its member stores.
type Auditor interface {
	// Acted reports that the member has handled an event.
	Acted()
}
