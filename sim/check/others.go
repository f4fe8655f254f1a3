package check

import (
	"slices"
	"strings"

	"statefulsim/scenarios"
	"statefulsim/sim/trace"
)

// assumeOthers says what programs that are not simulated are taken to do with the objects of the manifests.
func (b *baseScenario) assumeOthers() {
	copies := slices.Clone(b.Objects)
	for i := range copies {
		copies[i].Object = copies[i].Object.DeepCopyObject().(scenarios.Object)
	}
	if filled := scenarios.FillSecrets(copies); filled != nil {
		b.assume("something in the cluster fills in the objects that have no data in the manifests: %s", strings.Join(filled, ", "))
	}
	for _, name := range ungate(copies) {
		b.assume("something in the cluster sets the conditions in the readinessGates of %s", name)
	}
}

// ungate takes the readinessGates out of the pods, and returns whose pods had any. Their conditions are set by programs that are not simulated
// (https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-readiness-gate).
func ungate(objects []scenarios.Manifest) (names []string) {
	for _, m := range objects {
		template, _ := scaled(m.Object)
		if template != nil && template.Spec.ReadinessGates != nil {
			template.Spec.ReadinessGates = nil
			names = append(names, trace.Name(m.Object.GetNamespace(), m.Object.GetName()))
		}
	}
	return names
}
