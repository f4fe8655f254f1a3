package printer

import (
	"maps"
	"slices"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// writtenWaits returns what containers wait for, by container.
func writtenWaits(all map[string]lang.Wait) string {
	var p source.Pairs
	for _, container := range slices.Sorted(maps.Keys(all)) {
		addresses := make([]string, len(all[container].For))
		for i, a := range all[container].For {
			addresses[i] = a.String()
		}
		if len(addresses) == 1 {
			p.Add(source.Scalar(container), source.Scalar(addresses[0]))
		} else {
			p.Add(source.Scalar(container), source.FlowList(addresses))
		}
	}
	return p.String()
}
