// Package storage explains why a volume is stuck: a claim that is not bound, expanded or deleted, a volume that is not attached or
// mounted, or that pins its pod to nodes where that cannot run; snapshots, failing disks, and the finalizers that keep objects.
package storage

import "statefulsim/sim/why/internal/stuck"

// What rules take and return.
type (
	Snapshot = stuck.Snapshot
	Earlier  = stuck.Earlier
	Finding  = stuck.Finding
	Cure     = stuck.Cure
)
