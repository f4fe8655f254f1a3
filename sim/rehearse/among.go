package rehearse

import (
	"errors"
	"slices"

	"statefulsim/scenarios"
)

// Among returns those runs of a file that are rehearsals, or an error if none is.
func Among(file string, runs []*scenarios.Scenario) ([]*scenarios.Scenario, error) {
	rehearsals := slices.DeleteFunc(slices.Clone(runs), func(s *scenarios.Scenario) bool { return s.Drill == nil })
	if len(rehearsals) == 0 {
		return nil, errors.New(file + ` has nothing to rehearse; name a disaster under the key "drill", such as:
  drill:
    disaster: {at: 30m, disk: {target: mysql-0, fault: lost}}
    runbook:
      provision: kubectl delete pvc data-mysql-0`)
	}
	return rehearsals, nil
}
