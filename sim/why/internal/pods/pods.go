// Package pods explains why a pod is not created, does not start, is not Ready or does not end: admission and quotas, images, probes,
// crash loops and grace periods; and why its StatefulSet, Job or kro instance does not go on.
package pods

import "statefulsim/sim/why/internal/stuck"

// What rules take and return.
type (
	Snapshot = stuck.Snapshot
	Earlier  = stuck.Earlier
	Finding  = stuck.Finding
	Cure     = stuck.Cure
)
