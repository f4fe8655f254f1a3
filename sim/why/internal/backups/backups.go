// Package backups explains why a copy is not taken or does not come back: Jobs that dump and restore, Velero, and archives of a
// database's log. It also says where missing writes went, and which copies still have them.
package backups

import "statefulsim/sim/why/internal/stuck"

// What rules take and return.
type (
	Snapshot = stuck.Snapshot
	Earlier  = stuck.Earlier
	Finding  = stuck.Finding
	Cure     = stuck.Cure
)
