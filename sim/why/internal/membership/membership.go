// Package membership knows the members of the database in a StatefulSet: which of them vote, run and lead, and the
// fixes and runbooks that bring a missing member back. It has no rules; those of several subjects use it.
package membership

import "statefulsim/sim/why/internal/stuck"

// What rules take and return.
type (
	Snapshot = stuck.Snapshot
	Finding  = stuck.Finding
	Cure     = stuck.Cure
)
