package paxos

import (
	"fmt"

	"statefulsim/sim/internal/database/member"
)

// ballot numbers an attempt to lead. Each member has numbers of its own; 0 is none.
type ballot uint64

// command is what a slot of the log decides.
type command struct{ Key, Value string }

// noOp fills a slot for which nothing can have been chosen.
var noOp command

// The messages of a proposer.
type (
	// prepare is phase 1, for all slots from the first that the proposer does not know to be chosen.
	prepare struct {
		ballot ballot
		first  int
	}
	// accept is phase 2, for consecutive slots.
	accept struct {
		ballot   ballot
		first    int
		commands []command
	}
	// chosen says how many slots are decided.
	chosen struct {
		ballot ballot
		count  int
	}
	// heartbeat also asks whether the ballot is still the highest.
	heartbeat struct {
		chosen
		round int
		due   int // so many slots were proposed a tick ago or earlier
	}
)

// answer is a message of an acceptor that agrees with a ballot.
type answer interface{ to() ballot }

func (b ballot) to() ballot { return b }

// The messages of an acceptor.
type (
	promise struct {
		ballot
		slots slots // what it has accepted, from the first slot of the prepare on
	}
	accepted struct {
		ballot
		first, count int
	}
	alive struct {
		ballot
		round, chosen, due int
	}
	// reject names the higher ballot that it has promised.
	reject struct{ ballot ballot }
)

func (heartbeat) Routine() {}
func (alive) Routine()     {}

func (prepare) Cast(_, _ string) member.Cast { return member.Asks }
func (promise) Cast(_, _ string) member.Cast { return member.Grants }
func (reject) Cast(_, _ string) member.Cast  { return member.Refuses }

// commandBytes is the assumed size of a command in a message.
const commandBytes = 200

func (a accept) Size() int  { return (1 + len(a.commands)) * commandBytes }
func (p promise) Size() int { return (1 + len(p.slots)) * commandBytes }

func (p prepare) String() string { return fmt.Sprintf("ballot %d, from slot %d", p.ballot, p.first) }
func (r reject) String() string  { return fmt.Sprintf("it has promised ballot %d", r.ballot) }

func (a accept) String() string {
	return fmt.Sprintf("ballot %d, %d from slot %d", a.ballot, len(a.commands), a.first)
}
