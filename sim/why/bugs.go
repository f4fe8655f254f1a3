package why

import "statefulsim/sim/engine/defect"

// Finder has the functions that find what is stuck, with an option.
type Finder struct {
	// Bugs gets a bug in a rule, and the other rules go on. If it is nil, the panic reaches the caller.
	Bugs *defect.List
}

// BugsOf returns the bugs in the trials of all cures.
func BugsOf(findings []Finding) (all defect.List) {
	for i := range findings {
		all.Add(findings[i].Bugs...)
	}
	return all
}
