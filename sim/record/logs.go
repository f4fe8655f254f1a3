package record

import "time"

// Log says which writes were in one data directory, and when. A run has logs only with Options.Logs.
type Log struct {
	Cluster  string // "" in a run with only one
	Set, Pod string // prefixed by their namespace unless that is "default"
	Volume   string // "" if it is on no PersistentVolume
	Lives    []int  // the members that have used it, by their index in the Lives of the whole run
	Changes  []LogChange
}

// LogChange is a write that a log has gained or dropped. At is when that was seen, which is later than it happened if the logs are long.
type LogChange struct {
	At      time.Duration
	Write   int32 // its index in Written
	Dropped bool
}

// Written is a value that has reached a member.
type Written struct {
	Value string
	At    time.Duration
	Log   int  // the first that had it, which is a leader's if several got it at once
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
