package recorder

import (
	"slices"
	"sort"
	"time"

	"statefulsim/sim/internal/workload"
	"statefulsim/sim/record"
)

// readRaft records a member's election timer, its votes and the terms in its log, if one of them has changed.
func (l *Logs) readRaft(now time.Duration, one *log, voter workload.Voter) {
	log, c := &l.rec.Logs[one.index], voter.Campaign()
	var was record.RaftState
	if n := len(log.Raft); n > 0 {
		was = log.Raft[n-1]
	}
	is := record.RaftState{At: now, Terms: was.Terms}
	switch {
	case one.gone:
		is.Ended = true
	case one.user.Ended && one.user.State().Role == "": // it has never read its log
		is.Ended, is.Kept = true, was.Kept
	case one.user.Ended:
		is.Ended, is.Kept = true, c.Stored
	case was.Ended && one.user.State().Role == "":
		return
	default:
		is.Timeout, is.PreVote, is.Votes = c.Timeout, c.PreVote, c.Votes
		if was.Ended || voter.TermAt(c.Stored) != was.TermAt(c.Stored) {
			is.Terms = termsOf(voter, c.Stored)
		}
	}
	same := is.Ended == was.Ended && is.Kept == was.Kept && is.Timeout == was.Timeout && is.PreVote == was.PreVote &&
		slices.Equal(is.Votes, was.Votes) && slices.Equal(is.Terms, was.Terms)

	if is.Overdue = is.Timeout > 0 && c.Silent > is.Usual(); is.Overdue {
		is.Heard = now - c.Silent
	}
	if same && is.Overdue == was.Overdue {
		return
	}
	if same && is.Overdue { // no event marks the instant at which a heartbeat becomes overdue
		is.At = max(was.At, is.Heard+is.Usual())
	}
	log.Raft = append(log.Raft, is)
}

// mostTerms bounds the terms in a record.RaftState. Pictures show only the end of a log.
const mostTerms = 64

// termsOf finds where the latest terms begin in a log. Terms never fall along a log.
func termsOf(voter workload.Voter, last uint64) (terms []record.TermStart) {
	for len(terms) < mostTerms && voter.TermAt(last) > 0 {
		term := voter.TermAt(last)
		first := uint64(sort.Search(int(last), func(i int) bool { return voter.TermAt(uint64(i)) >= term }))
		terms = append(terms, record.TermStart{Index: first, Term: term})
		last = first - 1
	}
	return terms
}
