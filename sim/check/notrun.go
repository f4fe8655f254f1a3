package check

import (
	"slices"
	"strings"
)

// NotRun is a drill that was wanted, and that hits nothing in these manifests.
type NotRun struct {
	Drill string `json:"drill"`
	Why   string `json:"why"` // as a clause
}

// notRun names the drills that the table lacks, and if the card is detailed why each does.
func (p page) notRun(c *Card) {
	told := slices.DeleteFunc(slices.Clone(c.NotRun), func(n NotRun) bool { return n.Drill == restoring && !c.chosen }) // that is below Copies of the data
	if len(told) == 0 {
		return
	}
	all := make([]string, len(told))
	for i, n := range told {
		all[i] = n.Drill
		if c.Detailed {
			all[i] += " (" + n.Why + ")"
		}
	}
	end := ""
	if !c.Detailed {
		end = "; " + p.verbose() + " says why"
	}
	p.prose("  ", "not run: "+strings.Join(all, ", ")+end)
}
