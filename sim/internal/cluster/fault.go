package cluster

import (
	"slices"
)

// inForce has the active faults of one kind, oldest first.
type inForce[T any] []*T

// Begin adds a fault. end removes it.
func (s *inForce[T]) Begin(f T) (end func()) {
	added := &f
	*s = append(*s, added)
	return func() { *s = slices.DeleteFunc(*s, func(other *T) bool { return other == added }) }
}

// Faults has the active faults that affect later operations, such as starts of processes, probes and DNS queries.
type Faults struct {
	CrashLoops inForce[Containers]
	SlowStarts inForce[SlowStart]
	probes     inForce[ProbeFault]
	Pulls      inForce[PullFault]
	Names      inForce[DNSFault]
	components inForce[componentFault]
	Storage    inForce[StorageFault]
}
