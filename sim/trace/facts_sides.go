package trace

import "errors"

// KindSide is a set as one of several that hold the same database. The name of such an event is that of the set.
const KindSide = "Side"

// The reasons of events about such a set. Their verb is VerbBecome, and their detail is a whole clause.
const (
	ReasonFollowing = "Following" // it gets the writes of its source
	ReasonCopying   = "Copying"   // it fetches a full copy
	ReasonCutOff    = "CutOff"    // it does not reach its source
	ReasonDiverged  = "Diverged"  // it has writes that its source lacks, and does not follow
	ReasonCloned    = "Cloned"    // a full copy has replaced such writes
	ReasonDemoted   = "Demoted"   // it takes no more writes
	ReasonInCharge  = "InCharge"  // it takes writes after a promotion
	ReasonSwitched  = "Switched"  // a Service leads to it now
	ReasonClosed    = "Closed"    // it has ended the connections of its clients
	ReasonUndone    = "Undone"    // a move to it took too long
)

// The typed data of such events.
type (
	// Source is the set that a head follows.
	Source struct {
		Set     string
		Cluster string // "" in a run with only one
		By      string // how the writes get from there
	}
	// Switched is the Service that leads to the set now.
	Switched string
)

// ErrMoveUndone is in the error of an operator's move that took too long.
var ErrMoveUndone = errors.New("the move was undone")
