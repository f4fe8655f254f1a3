package try

import (
	"statefulsim/scenarios"
	"statefulsim/sim/internal/fix"
)

// Files returns manifests with the patches of a fix applied to their objects. It is for trials that derive the whole
// scenario from the manifests again. New objects go into the file named beside.
func Files(manifests *scenarios.Given, f fix.Fix, beside string) (*scenarios.Given, error) {
	return manifests.Overlaid(scenarios.Amendment{YAML: f.Patches(), Beside: beside})
}
