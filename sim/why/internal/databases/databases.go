// Package databases explains why a database does not serve although its pods may run: no quorum, no primary or two of them, partitions
// without copies, stale reads, replication between sets, and what an operator has been asked for and has not done.
package databases

import "statefulsim/sim/why/internal/stuck"

// What rules take and return.
type (
	Snapshot = stuck.Snapshot
	Earlier  = stuck.Earlier
	Finding  = stuck.Finding
	Cure     = stuck.Cure
)
