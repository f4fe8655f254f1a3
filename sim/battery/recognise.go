package battery

import (
	"io/fs"

	"statefulsim/scenarios"
)

// Recognise finds out what runs in the sets of some manifests, files of the directory fsys, as a card assumes it: in lines of what a scenario has under runs. There is
// none for a set that runs no database. It also returns the warnings that a card comes with. The error is of type scenarios.Problems if the manifests are at fault.
func Recognise(fsys fs.FS, manifests []string) (lines []string, warnings []scenarios.Problem, err error) {
	base, err := newBaseScenario(fsys, "check", manifests, Options{restores: true})
	if err != nil {
		return nil, nil, err
	}
	return base.runs, base.warnings, nil
}
