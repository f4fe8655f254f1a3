// Package network explains why clients and pods do not reach each other: Services and their selectors and ports, DNS, NetworkPolicies,
// links between clusters, lost clusters, and objects that a hub does not propagate.
package network

import "statefulsim/sim/why/internal/stuck"

// What rules take and return.
type (
	Snapshot = stuck.Snapshot
	Earlier  = stuck.Earlier
	Finding  = stuck.Finding
	Cure     = stuck.Cure
)
