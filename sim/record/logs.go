package record

import "time"

// Log says which writes were in one data directory, and when. A run has logs only with Options.Logs.
type Log struct {
	Cluster  string // "" in a run with only one
	Set, Pod string // prefixed by their namespace unless that is "default"
	Volume   string // "" if it is on no PersistentVolume
	Lives    []int  // the members that have used it, by their index in the Lives of the whole run
	Changes  []LogChange
	Raft     []RaftState // in order of time; nil unless its members elect their leader as Raft does
}

// RaftState is what a MemberState leaves out of a member's elections and log, from an instant on.
type RaftState struct {
	At time.Duration

	Timeout time.Duration // the silence after which it may call an election; 0 unless it is a follower
	Overdue bool          // it has been without a heartbeat for longer than Usual
	Heard   time.Duration // if Overdue: when it last heard from a leader, gave its vote, or started

	PreVote bool     // it only asks whether it would win
	Votes   []string // of a candidate or a leader: the pods that have voted for it, including its own

	Terms []TermStart // of the entries at the end of its log, the latest first
	Ended bool        // its process has ended
	Kept  uint64      // if Ended: the index of the last entry on its disk
}

// TermStart is the first entry of a term in a log.
type TermStart struct{ Index, Term uint64 }

// Usual returns the longest silence that is not recorded. Heartbeats come at least five times in a timeout.
func (s *RaftState) Usual() time.Duration { return s.Timeout * 3 / 10 }

// TermAt returns the term of an entry that the log has, or 0 if that is not known, as for an entry in a snapshot.
func (s *RaftState) TermAt(index uint64) uint64 {
	for _, start := range s.Terms {
		if start.Index <= index {
			return start.Term
		}
	}
	return 0
}

// LogChange is a write that a log has gained or dropped. A log has a write once it is stored, committed or not.
type LogChange struct {
	At      time.Duration
	Write   int32 // its index in Written
	Dropped bool
}

// Written is a value that has reached a member.
type Written struct {
	Value string
	At    time.Duration
	Log   int  // the first that had it
	Led   bool // the member of that log was a leader
}

// Ballot is a request for a vote, with its final outcome.
type Ballot struct {
	Cluster  string
	From, To string        // the pods of the candidate and of the voter
	Term     uint64        // of a raft peer
	At       time.Duration // when the request left; that of a raft peer: when it arrived or was lost
	Until    time.Duration // when the answer arrived or was lost; 0 if there was none
	Granted  bool
}
