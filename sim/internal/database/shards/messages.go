package shards

import (
	"time"

	"statefulsim/sim/internal/database/partitions/quorum"
)

// Between any member and the store.
type (
	renewal struct {
		session
		sent time.Duration
	}
	grant struct {
		renewal
		atlas *atlas
	}
	// proposal replaces the map, if that still has the version before this one.
	proposal struct{ atlas *atlas }
	news     struct{ atlas *atlas }
)

// Within the store.
type (
	raft      struct{ quorum.Message[atlas] }
	heartbeat struct{ quorum.Message[atlas] }
)

// Between an owner and the other copies.
type (
	// changes has all rows of a tenure that the receiver has not confirmed.
	changes struct {
		received // the answer
		atlas    *atlas
		rows     []row
	}
	received struct {
		from   int
		tenure time.Duration
		by     holder
		count  int
	}
)

// Between the source of a move and the manager.
type (
	// progress says that the target follows the changes or, if sealed, that it has all and the source holds its requests.
	progress struct {
		from, move int
		epoch      uint64
		sealed     bool
		birth      time.Duration // the seal holds as long as the source's session has this birth and turn
		turn       int
	}
	seal struct{ from, move int }
)

func (renewal) Routine()   {}
func (grant) Routine()     {}
func (heartbeat) Routine() {}
