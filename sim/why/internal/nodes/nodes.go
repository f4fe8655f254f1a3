// Package nodes explains why a pod gets no node, or cannot leave one: resources, taints, affinity, spread, priority and resizes; nodes
// that do not report; drains, and the PodDisruptionBudgets that hold them up.
package nodes

import "statefulsim/sim/why/internal/stuck"

// What rules take and return.
type (
	Snapshot = stuck.Snapshot
	Earlier  = stuck.Earlier
	Finding  = stuck.Finding
	Cure     = stuck.Cure
)
