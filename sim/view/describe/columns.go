package describe

import (
	"slices"
	"strings"
)

// rareColumns are the columns of get pods -o wide that are nearly always empty.
var rareColumns = []string{"NOMINATED NODE", "READINESS GATES"}

// Narrowed returns a table of pods without those of rareColumns that are empty in every row.
func (o Output) Narrowed() Output {
	if len(o.Rows) == 0 {
		return o
	}
	o.Lines = slices.Clone(o.Lines)
	for _, title := range rareColumns {
		before, after, found := strings.Cut(o.Lines[0], title)
		from, to := len(before), len(o.Lines[0])-len(strings.TrimLeft(after, " "))
		hasValue := func(row string) bool {
			return !strings.HasPrefix(row[min(from, len(row)):], "<none>")
		}
		if !found || slices.ContainsFunc(o.Lines[1:], hasValue) {
			continue
		}
		for i, line := range o.Lines {
			o.Lines[i] = strings.TrimRight(line[:from]+line[min(to, len(line)):], " ")
		}
	}
	return o
}
