package inspect

import (
	"slices"

	"statefulsim/sim/record"
)

// InvariantsOf names the invariants that were broken, each once, in the order of their first breach.
func InvariantsOf(violations []record.Violation) (names []string) {
	for i := range violations {
		if !slices.Contains(names, violations[i].Invariant) {
			names = append(names, violations[i].Invariant)
		}
	}
	return names
}
